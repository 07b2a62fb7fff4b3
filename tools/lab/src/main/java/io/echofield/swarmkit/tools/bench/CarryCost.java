package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.tools.field.Build;
import io.echofield.swarmkit.tools.field.NetworkNamespace;
import io.echofield.swarmkit.tools.field.Syncthing;
import io.echofield.swarmkit.tools.measure.BenchParameter;
import io.echofield.swarmkit.tools.measure.BenchTarget;
import io.echofield.swarmkit.tools.measure.Benchmark;
import io.echofield.swarmkit.tools.measure.Metric;
import io.echofield.swarmkit.tools.measure.Plan;
import io.echofield.swarmkit.tools.measure.Series;
import io.echofield.swarmkit.tools.measure.Trial;
import io.echofield.swarmkit.tools.measure.Values;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Measures the CPU time with which a van or a drive moves files, beside Syncthing. */
final class CarryCost implements Benchmark {
  private static final BenchParameter MEGABYTES =
      new BenchParameter("megabytes", "total size of the files", 1_000, 1, 20_000);
  private static final BenchParameter WAYS =
      new BenchParameter(
          "ways",
          "the sum of 1, 16 and 32 for collect, put and get by van, and 2, 4 and 8 by drive",
          63,
          1,
          63);
  private static final long FILE_BYTES = 4_000_000;
  private static final double GOAL = 4;

  private enum Way {
    VAN(1, "van", true, CarryRun::collectByVan),
    DRIVE(2, "drive", false, CarryRun::collectByDrive),
    PUT(4, "file put by drive", false, CarryRun::putByDrive),
    GET(8, "file get by drive", false, CarryRun::getByDrive),
    PUT_BY_VAN(16, "file put by van", true, CarryRun::putByVan),
    GET_BY_VAN(32, "file get by van", true, CarryRun::getByVan);

    private final int bit;
    private final String text;
    private final boolean hasVan;

    @SuppressWarnings("ImmutableEnumChecker") // A method reference has no state.
    private final CarryRun.Delivery delivery;

    Way(int bit, String text, boolean hasVan, CarryRun.Delivery delivery) {
      this.bit = bit;
      this.text = text;
      this.hasVan = hasVan;
      this.delivery = delivery;
    }
  }

  @Override
  public String name() {
    return "bulk-carry";
  }

  @Override
  public String description() {
    return "CPU time and RAM for pictures that travel by van and by drive, compared with Syncthing."
        + " Needs root.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(MEGABYTES, WAYS, BulkLine.IDLE_SECONDS);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws IOException, InterruptedException {
    NetworkNamespace.check();
    FileBatch files = FileBatch.ofTotal(1_000_000 * values.get(MEGABYTES), FILE_BYTES, ".JPG");
    List<Way> ways =
        Stream.of(Way.values()).filter(way -> (values.getInt(WAYS) & way.bit) != 0).toList();
    int idleSeconds = values.getInt(BulkLine.IDLE_SECONDS);
    List<Trial> trials = new ArrayList<>();
    for (Way way : ways) {
      for (Build build : Build.all()) {
        trials.add(
            new Trial(
                way.text,
                build.side(),
                home -> CarryRun.measure(home, build, files, idleSeconds, way.delivery)));
      }
    }
    if (!Syncthing.isInstalled()) {
      return new Plan(0, trials, List.of(), Map.of(), Syncthing.MISSING, List.of());
    }
    CollectRun.Workload direct = new CollectRun.Workload(ways.getFirst().text, files, 0, false);
    trials.add(
        new Trial(
            direct.name(),
            Syncthing.PROGRAM,
            home -> CollectRun.measure(direct, SyncthingCollector::new, home)));
    List<BenchTarget> targets = new ArrayList<>();
    for (Way way : ways) {
      targets.add(target(way, CollectRun.STATION_CPU, direct, CollectRun.STATION_CPU));
      if (way.hasVan) {
        targets.add(target(way, CarryRun.VAN_LOADS, direct, CollectRun.BASE_CPU));
        targets.add(target(way, CarryRun.VAN_UNLOADS, direct, CollectRun.STATION_CPU));
      }
      targets.add(target(way, CollectRun.BASE_CPU, direct, CollectRun.BASE_CPU));
    }
    return new Plan(0, trials, targets, Map.of(Syncthing.PROGRAM, Syncthing.version()));
  }

  private static BenchTarget target(
      Way way, Metric ours, CollectRun.Workload direct, Metric theirs) {
    return BenchTarget.relative(
        GOAL,
        new Series(way.text, Trial.OURS, ours),
        new Series(direct.name(), Syncthing.PROGRAM, theirs));
  }
}
