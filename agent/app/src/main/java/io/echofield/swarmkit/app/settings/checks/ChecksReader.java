package io.echofield.swarmkit.app.settings.checks;

import io.echofield.swarmkit.app.settings.value.Bounds;
import io.echofield.swarmkit.app.settings.value.Layer;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.app.settings.yaml.Section;
import io.echofield.swarmkit.check.host.HostThresholds;
import io.echofield.swarmkit.check.host.Limit;
import io.echofield.swarmkit.check.host.ResourceUsage;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.setting.ValueReader;
import io.echofield.swarmkit.setting.Wording;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Reads the checks and the limits of their readings. */
public final class ChecksReader {
  private static final Scale PER_CENT = new Scale(0, 100, ValueReader.PER_CENT, 1);

  /**
   * The scale of a remaining capacity, such as battery charge or free space. Low values are bad.
   */
  private static final Scale PER_CENT_REMAINING = new Scale(0, 100, ValueReader.PER_CENT, -1);

  private static final Scale LOAD = new Scale(0, 1_000, "", 1);
  private static final Scale CELSIUS =
      new Scale(-60, 126, ValueReader.SPACES + "°?[\\s\\p{Zs}]*+C", 1);
  private static final List<String> UNSUPPORTED_CHECKS =
      List.of("clock", "link", "process", "unit", "systemd", "file_age");

  private static final Set<String> THRESHOLD_KEYS = Set.of("degraded", "critical");

  private ChecksReader() {}

  /**
   * The range, unit and direction of a reading.
   *
   * @param unit a regular expression for the unit that may follow a number
   * @param direction 1: bad when high, -1: bad when low
   */
  private record Scale(long min, long max, String unit, int direction) {}

  /**
   * Reads all checks.
   *
   * @param paths the parser for path values
   */
  public static void read(Section checks, Layer layer, Function<String, Decoded<Path>> paths) {
    HostThresholds defaults = HostThresholds.DEFAULT;
    read(checks, SettingKey.CHECK_MEMORY, "memory", defaults.memoryPct(), PER_CENT, layer);
    read(checks, SettingKey.CHECK_LOAD, "load", defaults.loadPerCore(), LOAD, layer);
    read(
        checks,
        SettingKey.CHECK_BATTERY,
        "battery",
        defaults.batteryPct(),
        PER_CENT_REMAINING,
        layer);
    checks.section("temperature").ifPresent(check -> readTemperature(check, layer));
    Limit diskFree = defaults.diskFreePct();
    Optional<Section> disk = checks.section("disk");
    if (disk.isPresent()) {
      diskFree = limit(disk.get(), diskFree);
      layer.put(SettingKey.CHECK_DISK, diskFree, disk.get().origin());
    }
    NamedChecksReader named = new NamedChecksReader(new SubjectForms(paths, diskFree));
    for (ResourceUsage.Resource resource : ResourceUsage.Resource.values()) {
      checks.section(resource.key()).ifPresent(check -> readUsage(resource, check, named));
    }
    disk.ifPresent(section -> named.read(SubjectForms.Kind.DISK, section, THRESHOLD_KEYS));
    for (SubjectForms.Kind kind : SubjectForms.Kind.values()) {
      if (kind != SubjectForms.Kind.DISK) {
        checks.section(kind.key()).ifPresent(section -> named.read(kind, section, Set.of()));
      }
    }
    layer.put(SettingKey.CHECKS_NAMED, named.sortByDependency(checks), checks.origin());
    UNSUPPORTED_CHECKS.forEach(checks::rejectUnsupported);
    checks.finish();
  }

  private static void read(
      Section checks,
      SettingKey<Limit> key,
      String name,
      Limit defaults,
      Scale scale,
      Layer layer) {
    Optional<Section> section = checks.section(name);
    if (section.isPresent()) {
      layer.put(key, limit(section.get(), defaults, scale), section.get().origin());
      section.get().finish();
    }
  }

  /** Reads {@code health.readings}. */
  public static void readNamedReadings(Section health, Layer layer) {
    layer.put(
        SettingKey.HEALTH_READINGS,
        health.valueList("readings", HealthReport.NAMED_MAX, ChecksReader::readingName));
  }

  private static Decoded<String> readingName(String text) {
    String name = text.replace('-', '_').replace('.', '_');
    return Reading.isLegalName(name)
        ? new Decoded.Accepted<>(name)
        : ValueReader.refused(
            "the name of a reading, not " + Wording.quote(text),
            "echofield health show lists them");
  }

  private static void readUsage(
      ResourceUsage.Resource resource, Section check, NamedChecksReader named) {
    Limit limit = limit(check, resource.defaultLimit(), PER_CENT);
    named.add(resource.key(), new ResourceUsage(resource, Optional.of(limit)), check.origin());
    check.finish();
  }

  private static void readTemperature(Section check, Layer layer) {
    Limit limit = limit(check, HostThresholds.DEFAULT.temperatureC(), CELSIUS);
    layer.put(SettingKey.CHECK_TEMPERATURE, limit, check.origin());
    layer.put(
        SettingKey.CHECK_SENSORS_IGNORED,
        check.valueList("ignore", Bounds.SENSORS_MAX, ValueReader::nonBlank));
    check.finish();
  }

  /** Reads the thresholds for a disk's free space. A missing threshold takes its default. */
  static Limit limit(Section disk, Limit defaults) {
    return limit(disk, defaults, PER_CENT_REMAINING);
  }

  private static Limit limit(Section check, Limit defaults, Scale scale) {
    long degraded = readThreshold(check, "degraded", defaults.degradedMilli(), scale);
    long critical = readThreshold(check, "critical", defaults.criticalMilli(), scale);
    if (Integer.signum(Long.compare(critical, degraded)) * scale.direction() < 0) {
      check.reportError(
          check.origin(),
          check.name("critical")
              + ": must not be "
              + (scale.direction() > 0 ? "below" : "above")
              + " degraded, but they are "
              + Reading.decimal(critical)
              + " and "
              + Reading.decimal(degraded)
              + "; give both");
    }
    return new Limit(degraded, critical);
  }

  private static long readThreshold(Section check, String key, long defaults, Scale scale) {
    return check
        .parse(key, text -> ValueReader.decimal(text, scale.min(), scale.max(), scale.unit()))
        .orElse(defaults);
  }
}
