package io.echofield.swarmkit.app.settings.checks;

import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.app.settings.yaml.Section;
import io.echofield.swarmkit.app.settings.yaml.Yaml;
import io.echofield.swarmkit.check.host.ExtraDisk;
import io.echofield.swarmkit.check.host.Limit;
import io.echofield.swarmkit.check.host.LocalService;
import io.echofield.swarmkit.check.host.MqttSensor;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.check.host.Plugin;
import io.echofield.swarmkit.check.host.ReachTargets;
import io.echofield.swarmkit.check.host.Target;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.setting.Wording;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Reads the target of a named check, such as a host, disk, plugin or service. */
final class SubjectForms {
  private static final int TARGETS_MAX = 16;

  private final Function<String, Decoded<Path>> paths;
  private final ServiceForms services;
  private final Limit diskFree;

  /**
   * Creates a reader.
   *
   * @param paths the parser for path values
   * @param diskFree the default free-space limit for disks
   */
  SubjectForms(Function<String, Decoded<Path>> paths, Limit diskFree) {
    this.paths =
        text ->
            text.startsWith("/") || text.startsWith("~")
                ? paths.apply(text)
                : new Decoded.Rejected<>(
                    "must be an absolute path, not "
                        + Wording.quote(text)
                        + "; write it like /srv/video");
    this.services = new ServiceForms(this.paths);
    this.diskFree = diskFree;
  }

  /** Kinds of named checks. */
  enum Kind {
    REACH(ReachTargets.LONGEST_SUFFIX, "write the host to check, like 192.0.2.1"),
    DISK(ExtraDisk.LONGEST_SUFFIX, "write a folder on that disk, like /srv/video"),
    PLUGIN(Plugin.LONGEST_SUFFIX, "write the program's absolute path"),
    SERVICE(LocalService.LONGEST_SUFFIX, "write a liveness probe, or running"),
    MQTT(MqttSensor.LONGEST_SUFFIX, "write a topic, like sensors/tank within 10m");

    private final String longestSuffix;
    private final String missingValueAdvice;

    Kind(String longestSuffix, String missingValueAdvice) {
      this.longestSuffix = longestSuffix;
      this.missingValueAdvice = missingValueAdvice;
    }

    /** Returns the advice for a check of this kind that has a name but no value. */
    String missingValueAdvice() {
      return missingValueAdvice;
    }

    /** Returns this kind's key in the configuration. */
    String key() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the longest suffix that this kind's readings append to the check's name. */
    String longestSuffix() {
      return longestSuffix;
    }
  }

  /** Reads the short form of a target: a single value or, for {@code reach}, a list. */
  Optional<NamedCheck.Subject> readShortForm(Kind kind, Section section, Yaml.Entry entry) {
    String name = section.name(entry.key());
    return switch (kind) {
      case REACH ->
          reach(section.valueList(name, entry.value(), TARGETS_MAX, Target::parse).value());
      case DISK ->
          section
              .value(name, entry.value(), paths)
              .map(path -> new ExtraDisk(path.value(), Optional.empty(), diskFree));
      case PLUGIN -> section.value(name, entry.value(), Plugin::parse).map(SourcedValue::value);
      case SERVICE -> services.readShortForm(section, entry);
      case MQTT ->
          section.value(name, entry.value(), SensorForms::parseShortForm).map(SourcedValue::value);
    };
  }

  /** Reads the long form of a target, which is a mapping. */
  Optional<NamedCheck.Subject> readLongForm(Kind kind, String name, Section keys) {
    return switch (kind) {
      case REACH ->
          require(keys, "any", keys.valueList("any", TARGETS_MAX, Target::parse))
              .flatMap(SubjectForms::reach);
      case DISK -> {
        Limit limit = ChecksReader.limit(keys, diskFree);
        Optional<Boolean> mount = keys.flag("mount").map(SourcedValue::value);
        yield require(keys, "path", keys.value("path", paths))
            .map(path -> new ExtraDisk(path, mount, limit));
      }
      case PLUGIN ->
          require(keys, "command", keys.value("command", Plugin::parse)).map(kept -> kept);
      case SERVICE -> services.readLongForm(name, keys);
      case MQTT -> SensorForms.readLongForm(keys);
    };
  }

  private static Optional<NamedCheck.Subject> reach(List<Target> targets) {
    return targets.isEmpty() ? Optional.empty() : Optional.of(new ReachTargets(targets));
  }

  static <T> Optional<T> require(Section keys, String key, Optional<SourcedValue<T>> value) {
    if (value.isEmpty() && keys.entry(key).isEmpty()) {
      keys.reportError(keys.origin(), keys.name(key) + ": is missing; add it");
    }
    return value.map(SourcedValue::value);
  }
}
