package io.echofield.swarmkit.feature.collect.setting;

import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.setting.SettingItem;
import io.echofield.swarmkit.setting.ValueReader;
import io.echofield.swarmkit.setting.Wording;
import java.util.List;
import java.util.Optional;

/** Reads the settings {@code collect} and {@code collected}. */
public final class SourceSettingReader {
  private static final long SECOND_MILLIS = 1_000;
  private static final long DAY_MILLIS = 86_400_000;
  private static final long YEAR_MILLIS = 366 * DAY_MILLIS;
  private static final long SETTLE_MILLIS_DEFAULT = 30_000;
  private static final int GLOBS_MAX = 16;

  /** The default quota: half of the disk. */
  public static final String HALF = "half";

  /** The default of {@code collected.broker}. */
  public static final String EMBEDDED = "embedded";

  private SourceSettingReader() {}

  public static Optional<SourceSetting> read(SettingItem item, List<SourceSetting> earlier) {
    return item.has("topics") ? TopicSettingReader.read(item) : readFolder(item);
  }

  private static Optional<SourceSetting> readFolder(SettingItem item) {
    Optional<String> folder =
        item.required(
            "folder",
            SourceSettingReader::folder,
            "write it like folder: /srv/echofield/camera, or topics: [sensors/#]");
    Optional<String> name = item.value("name", SourceSettingReader::name);
    if (!item.has("name") && folder.isPresent()) {
      name = folder.map(TreePaths::name).filter(SourceKey::isLegalName);
      if (name.isEmpty()) {
        item.reportError("name", "is missing; write it like name: camera");
      }
    }
    List<String> only = item.values("only", GLOBS_MAX, SourceSettingReader::glob);
    List<String> except = item.values("except", GLOBS_MAX, SourceSettingReader::glob);
    long settle =
        item.value("settle", text -> ValueReader.duration(text, SECOND_MILLIS, DAY_MILLIS))
            .orElse(SETTLE_MILLIS_DEFAULT);
    Optional<Deletion> delete =
        item.value("delete", SourceSettingReader::deletion).orElse(Optional.empty());
    Optional<Long> maxWait = maxWait(item);
    Optional<Long> expect = item.value("expect", SourceSettingReader::expectedPause);
    boolean metered = item.value("metered", ValueReader::flag).orElse(false);
    if (folder.isEmpty() || name.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new FolderSetting(
            name.get(),
            folder.get(),
            only,
            except,
            settle,
            delete,
            maxWait,
            expect,
            metered,
            false));
  }

  static Optional<Long> maxWait(SettingItem item) {
    return item.value("max_wait", SourceSettingReader::duration);
  }

  /** Reads the name of a link; empty for {@link #EMBEDDED}. */
  public static Decoded<Optional<LinkName>> broker(String text) {
    try {
      return new Decoded.Accepted<>(
          text.equals(EMBEDDED) ? Optional.empty() : Optional.of(new LinkName(text)));
    } catch (IllegalArgumentException e) {
      return ValueReader.refused(
          "embedded or the name of a link", "add the broker under links, and write its name here");
    }
  }

  static Decoded<String> name(String text) {
    return SourceKey.isLegalName(text)
        ? new Decoded.Accepted<>(text)
        : ValueReader.refused(
            "up to "
                + SourceKey.NAME_CHARACTERS_MAX
                + " characters of a-z, 0-9 and -, starting with a letter, not "
                + Wording.quote(text),
            "write it like camera");
  }

  /** Reads an absolute path other than the root. */
  public static Decoded<String> folder(String text) {
    String path = text.replaceAll("/+", "/").replaceFirst("/$", "");
    if (!path.startsWith("/") || path.matches("(?s).*(\\p{Cc}.*|/\\.\\.?(/.*)?)")) {
      return ValueReader.refused(
          "the absolute path of a folder, without . or .., not " + Wording.quote(text),
          "write it like /srv/echofield/data");
    } else if (path.contains("*")) {
      return ValueReader.refused(
          "a folder, not a pattern", "choose its files with only: \"*.jpg\"");
    }
    return new Decoded.Accepted<>(path);
  }

  /** Reads a quota in bytes; empty for {@link #HALF}. */
  public static Decoded<Optional<Long>> quota(String text) {
    return text.equals(HALF)
        ? new Decoded.Accepted<>(Optional.empty())
        : Decoding.map(ValueReader.size(text, 1), Optional::of);
  }

  private static Decoded<String> glob(String text) {
    return NameFilter.isValidGlob(text)
        ? new Decoded.Accepted<>(text)
        : ValueReader.refused(
            "a pattern for file names, without a folder, not " + Wording.quote(text),
            "write it like \"*.jpg\"");
  }

  private static Decoded<Long> expectedPause(String text) {
    return text.contains("*")
        ? ValueReader.refused(
            "a duration, not " + Wording.quote(text), "to leave files out, use the key except")
        : duration(text);
  }

  static Decoded<Long> duration(String text) {
    return ValueReader.duration(text, SECOND_MILLIS, YEAR_MILLIS);
  }

  static Decoded<Optional<Deletion>> deletion(String text) {
    if (text.equalsIgnoreCase(Deletion.WHEN_FULL.text())) {
      return new Decoded.Accepted<>(Optional.of(Deletion.WHEN_FULL));
    }
    if (text.matches("[0-9.]+")) {
      // Elsewhere a bare number means seconds. Here, whoever meant days could lose data.
      return ValueReader.refused(
          "when-full, true, false or a duration with a unit, not " + Wording.quote(text),
          "write it like 7d or 10m");
    }
    if (ValueReader.flag(text) instanceof Decoded.Accepted<Boolean> flag) {
      return new Decoded.Accepted<>(flag.value() ? Optional.of(Deletion.DAILY) : Optional.empty());
    } else if (duration(text) instanceof Decoded.Accepted<Long> delay) {
      return new Decoded.Accepted<>(Optional.of(Deletion.after(delay.value())));
    }
    return ValueReader.refused(
        "when-full, true, false or a duration from 1s to 366d, not " + Wording.quote(text),
        "write it like when-full or 7d");
  }
}
