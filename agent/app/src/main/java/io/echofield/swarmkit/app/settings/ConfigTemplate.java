package io.echofield.swarmkit.app.settings;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.value.Layer;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.store.FolderSync;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The commented sample of a configuration file, which gives each setting its default. */
public final class ConfigTemplate {
  private static final String RESOURCE = ConfigFile.NAME;

  private ConfigTemplate() {}

  public static String text() {
    try (InputStream stream = ConfigTemplate.class.getResourceAsStream(RESOURCE)) {
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new IllegalStateException("cannot read bundled resource " + RESOURCE, e);
    }
  }

  /**
   * Returns the sample with its example node ID and data folder replaced by those in the options.
   *
   * @throws IllegalArgumentException if either value is invalid; the message is meant for the user
   */
  public static String text(AgentFlags flags, Surroundings surroundings) {
    Faults faults = new Faults();
    Layer options = FlagReader.read(flags, surroundings, faults);
    if (!faults.isEmpty()) {
      throw new IllegalArgumentException(faults.inOrder().getFirst().line());
    }
    String text = text();
    Optional<String> node = options.get(SettingKey.NODE_ID).map(given -> given.value().text());
    Optional<String> folder =
        options.get(SettingKey.DATA_DIR).map(given -> given.value().toString());
    text = node.isEmpty() ? text : withValue(text, SettingKey.NODE_ID, node.get());
    return folder.isEmpty() ? text : withValue(text, SettingKey.DATA_DIR, folder.get());
  }

  private static String withValue(String text, SettingKey<?> key, String value) {
    try {
      // A JSON string is also a valid YAML string.
      String line = key.name() + ": " + JSON.std.asString(value);
      return Pattern.compile("^#" + key.name() + ": .*$", Pattern.MULTILINE)
          .matcher(text)
          .replaceFirst(Matcher.quoteReplacement(line));
    } catch (IOException e) {
      throw new IllegalStateException("cannot encode a string as JSON", e);
    }
  }

  /**
   * Writes the sample to a new file.
   *
   * @throws FileAlreadyExistsException if the file exists, in which case it is left unchanged; the
   *     message is meant for the user
   * @throws IOException if the file cannot be written
   */
  public static void write(Path file, String text) throws IOException {
    try {
      Files.writeString(file, text, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
      FolderSync.force(file.toAbsolutePath().getParent());
    } catch (FileAlreadyExistsException e) {
      FileAlreadyExistsException explained =
          new FileAlreadyExistsException(
              file.toString(),
              null,
              "already exists and was not changed; name another file, or move it away");
      explained.initCause(e);
      throw explained;
    }
  }
}
