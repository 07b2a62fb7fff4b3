package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.tools.measure.Benchmark;
import java.util.List;

/** Lists all benchmarks in their order. */
public final class Benchmarks {
  public static final List<Benchmark> ALL =
      List.of(
          new MergeRate(),
          new StateSize(),
          new PartitionSync(),
          new ReconcileRanges(),
          new HeadsReconcile(),
          new InSync(),
          new RadioFrames(),
          new RadioIdle(),
          new RadioTasks(),
          new EncryptionCost(),
          new SignatureKeys(),
          new HealRounds(),
          new Suppression(),
          new DurableAppend(),
          new Joiner(),
          new NodeTraffic(),
          new PartitionHeal(),
          new OutboxReplay(),
          new FileTransfer(),
          new FileCollection(),
          new VanStop(),
          new CarryCost(),
          BulkLine.cpu(),
          BulkLine.text(),
          BulkLine.cut(),
          BulkLine.longLine(),
          new ManyStations(),
          new SensorOutage(),
          new DetectKill(),
          new JoinTime(),
          new Cluster(),
          new LedgerOpen(),
          new TaskListCost(),
          new FirstAnswer(),
          new LargeLedger(),
          new ForgettingLedger(),
          new Footprint(),
          new CommandCost(),
          new BusyNode(),
          new HealthCycle(),
          new Correctness());

  private Benchmarks() {}
}
