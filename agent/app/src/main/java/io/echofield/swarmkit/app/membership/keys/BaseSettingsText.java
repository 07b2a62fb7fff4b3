package io.echofield.swarmkit.app.membership.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.echofield.swarmkit.security.KeyException;
import java.util.Base64;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The part of a recovery file with the base's own settings and broker accounts. Only a file with a
 * passphrase has it, because settings may contain the secrets of other services.
 *
 * @param writtenMillis when the recovery file was written, by the base's clock
 * @param contentByName the text of each file, by a name without a folder
 */
public record BaseSettingsText(long writtenMillis, SortedMap<String, String> contentByName) {
  private static final String WRITTEN_PREFIX = "#++ written ";
  private static final String FILE_PREFIX = "#++ file ";

  public BaseSettingsText {
    contentByName = Collections.unmodifiableSortedMap(new TreeMap<>(contentByName));
  }

  /** Formats the lines that follow a {@link TakeoverText}. */
  public String text() {
    StringBuilder text = new StringBuilder(WRITTEN_PREFIX + writtenMillis + "\n");
    contentByName.forEach((name, content) ->
        text.append(FILE_PREFIX + name + " ")
            .append(Base64.getEncoder().encodeToString(content.getBytes(UTF_8)))
            .append('\n'));
    return text.toString();
  }

  /**
   * Parses this part of a recovery file; empty if the file has none.
   *
   * @throws KeyException if it is damaged
   */
  public static Optional<BaseSettingsText> parse(String file) throws KeyException {
    SortedMap<String, String> contentByName = new TreeMap<>();
    try {
      for (String line : TakeoverText.linesWithPrefix(file, FILE_PREFIX).toList()) {
        String[] words = line.split(" ", 2);
        if (words.length < 2 || !words[0].matches("[a-z]+\\.[a-z]+")) {
          throw new KeyException("recovery file: damaged: copy it again");
        }
        contentByName.put(words[0], new String(Base64.getDecoder().decode(words[1]), UTF_8));
      }
      return TakeoverText.linesWithPrefix(file, WRITTEN_PREFIX)
          .findFirst()
          .map(millis -> new BaseSettingsText(Long.parseLong(millis), contentByName));
    } catch (IllegalArgumentException e) {
      throw new KeyException("recovery file: damaged: copy it again", e);
    }
  }

  /** Omits the secrets, because the result may be logged. */
  @Override
  public String toString() {
    return "settings " + contentByName.keySet();
  }
}
