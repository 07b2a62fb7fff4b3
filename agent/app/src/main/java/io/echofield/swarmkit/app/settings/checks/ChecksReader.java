package io.echofield.swarmkit.app.settings.checks;

import io.echofield.swarmkit.app.settings.value.Bounds;
import io.echofield.swarmkit.app.settings.value.Layer;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.app.settings.yaml.Section;
import io.echofield.swarmkit.check.host.HostThresholds;
import io.echofield.swarmkit.check.host.Limit;
import io.echofield.swarmkit.check.host.ResourceUsage;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.setting.ValueReader;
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
  private static final Scale CHARGE = new Scale(0, 100, ValueReader.PER_CENT, -1);

  private static final Scale LOAD = new Scale(0, 1_000, "", 1);
  private static final Scale CELSIUS =
      new Scale(-60, 126, ValueReader.BLANKS + "°?[\\s\\p{Zs}]*+C", 1);
  private static final List<String> OF_OTHER_VERSIONS =
      List.of("clock", "link", "process", "unit", "systemd", "file_age");

  private static final Set<String> HALVES = Set.of("degraded", "critical");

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
   * @param paths reads a path
   */
  public static void read(Section checks, Layer layer, Function<String, Decoded<Path>> paths) {
    HostThresholds usual = HostThresholds.DEFAULT;
    read(checks, SettingKey.CHECK_MEMORY, "memory", usual.memoryPct(), PER_CENT, layer);
    read(checks, SettingKey.CHECK_LOAD, "load", usual.loadPerCore(), LOAD, layer);
    read(checks, SettingKey.CHECK_BATTERY, "battery", usual.batteryPct(), CHARGE, layer);
    checks.section("temperature").ifPresent(check -> temperature(check, layer));
    Limit diskFree = usual.diskFreePct();
    Optional<Section> disk = checks.section("disk");
    if (disk.isPresent()) {
      diskFree = limit(disk.get(), diskFree);
      layer.put(SettingKey.CHECK_DISK, diskFree, disk.get().at());
    }
    NamedChecksReader named = new NamedChecksReader(new SubjectForms(paths, diskFree));
    for (ResourceUsage.Resource resource : ResourceUsage.Resource.values()) {
      checks.section(resource.key()).ifPresent(check -> usage(resource, check, named));
    }
    disk.ifPresent(below -> named.read(SubjectForms.Kind.DISK, below, HALVES));
    for (SubjectForms.Kind kind : SubjectForms.Kind.values()) {
      if (kind != SubjectForms.Kind.DISK) {
        checks.section(kind.key()).ifPresent(below -> named.read(kind, below, Set.of()));
      }
    }
    layer.put(SettingKey.CHECKS_NAMED, named.ordered(checks), checks.at());
    OF_OTHER_VERSIONS.forEach(checks::unsupported);
    checks.finish();
  }

  private static void read(
      Section checks, SettingKey<Limit> key, String name, Limit usual, Scale scale, Layer layer) {
    Optional<Section> section = checks.section(name);
    if (section.isPresent()) {
      layer.put(key, limit(section.get(), usual, scale), section.get().at());
      section.get().finish();
    }
  }

  private static void usage(
      ResourceUsage.Resource resource, Section check, NamedChecksReader named) {
    Limit limit = limit(check, resource.defaultLimit(), PER_CENT);
    named.add(resource.key(), new ResourceUsage(resource, Optional.of(limit)), check.at());
    check.finish();
  }

  private static void temperature(Section check, Layer layer) {
    Limit limit = limit(check, HostThresholds.DEFAULT.temperatureC(), CELSIUS);
    layer.put(SettingKey.CHECK_TEMPERATURE, limit, check.at());
    layer.put(
        SettingKey.CHECK_SENSORS_IGNORED,
        check.texts("ignore", Bounds.SENSORS_MAX, ValueReader::someText));
    check.finish();
  }

  /** Reads the thresholds for a disk's free space. A missing threshold takes its default. */
  static Limit limit(Section disk, Limit usual) {
    return limit(disk, usual, CHARGE);
  }

  private static Limit limit(Section check, Limit usual, Scale scale) {
    long degraded = half(check, "degraded", usual.degradedMilli(), scale);
    long critical = half(check, "critical", usual.criticalMilli(), scale);
    if (Long.compare(critical, degraded) * scale.direction() < 0) {
      check.fault(
          check.at(),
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

  private static long half(Section check, String key, long usual, Scale scale) {
    return check
        .given(key, text -> ValueReader.decimal(text, scale.min(), scale.max(), scale.unit()))
        .orElse(usual);
  }
}
