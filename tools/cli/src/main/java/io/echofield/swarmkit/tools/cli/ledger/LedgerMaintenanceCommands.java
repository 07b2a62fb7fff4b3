package io.echofield.swarmkit.tools.cli.ledger;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.app.RunningAgent;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.ledger.LedgerCopies;
import io.echofield.swarmkit.app.ledger.LedgerMaintenance;
import io.echofield.swarmkit.store.NodeStore;
import io.echofield.swarmkit.store.mapdb.verify.StoreCheck;
import io.echofield.swarmkit.tools.cli.AgentChoice;
import io.echofield.swarmkit.tools.cli.DryRun;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.LedgerFormatter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that check, save, repair and compact a ledger. */
public final class LedgerMaintenanceCommands {
  /** Timeout for compaction: one hour, because a large ledger is slow to compact. */
  private static final int COMPACT_TIMEOUT_MILLIS = 3_600_000;

  private LedgerMaintenanceCommands() {}

  @Command(
      customSynopsis = "echofield ledger verify [-o json|jsonl]",
      description = {
        "Checks that everything in the ledger is intact and consistent.",
        "It compares checksums, entries and their IDs, indexes, logs and their chains, and the",
        "lists behind the task states. It changes nothing, may run while the agent runs, and",
        "reports each error with its location. On the base it also reads the archive."
      },
      footerHeading = "%nExit code 0 if the ledger is intact, 1 if not.%n%nExamples%n",
      footer = "  echofield ledger verify -n node-a")
  public static final class Verify extends Subcommand {

    @Override
    public Integer call() {
      StoreCheck.Report report =
          LedgerOpener.read(globals, (maintenance, line) -> maintenance.verify(line::update));
      Map<String, Object> document = Documents.of("ledger.verify");
      document.putAll(toDocument(report));
      List<String> archive =
          LedgerOpener.read(
              globals, (maintenance, line) -> maintenance.verifyArchive(line::update));
      if (!archive.isEmpty()) {
        document.put("archive_faults", archive);
      }
      ApiAnswer answer =
          new ApiAnswer(report.isClean() && archive.isEmpty() ? Exit.OK : Exit.FAILED, document);
      return print(
          answer,
          "faults",
          (doc, colours, now) -> LedgerFormatter.formatVerification(doc, colours));
    }
  }

  @Command(
      customSynopsis = "echofield ledger snapshot FILE [-o json]",
      description = {
        "Writes the whole ledger to one file.",
        "The file contains every entry, a checksum and this node's signature. It appears only",
        "when it is complete. The agent may keep running. The file contains no keys: it can",
        "repair a ledger, but not restore a node."
      },
      footer = {
        "  echofield ledger snapshot /media/usb/node-a.bundle",
        "  echofield ledger repair --snapshot /media/usb/node-a.bundle"
      })
  public static final class Snapshot extends Subcommand {

    @Parameters(paramLabel = "FILE", description = "file to write; replaces an older snapshot")
    private Path file;

    @Override
    public Integer call() {
      if (globals.isDryRun()) {
        return DryRun.print(globals, "write the ledger to " + file);
      }
      LedgerCopies.Snapshot written =
          LedgerOpener.read(
              globals,
              (maintenance, line) ->
                  maintenance.copies(line::update).snapshot(file, globals.isYes()));
      Row document =
          Documents.of("ledger.snapshot")
              .with("file", written.file().toString())
              .with("entries", written.entries())
              .with("bytes", written.bytes());
      return print(document.ok(), (doc, colours, now) -> LedgerFormatter.snapshot(doc));
    }
  }

  @Command(
      customSynopsis = "echofield ledger repair [--snapshot FILE] [-o json]",
      description = {
        "Repairs a damaged ledger; stop the agent first.",
        "Recovers data from the ledger's intact files, the journal, intact entries in damaged",
        "files and a snapshot. Quarantines damaged files, keeps the newest, and reports every",
        "step. Peers then supply what is still missing."
      },
      footerHeading =
          "%nExit code 0 if the repaired ledger and the snapshot are intact, else 1.%n%nExamples%n",
      footer = {
        "  echofield ledger repair -n node-a",
        "  echofield ledger repair --snapshot /media/usb/node-a.bundle"
      })
  public static final class Repair extends Subcommand {

    @Option(
        names = "--snapshot",
        paramLabel = "FILE",
        description = "a file from ledger snapshot that may supply missing entries")
    private Path snapshot;

    @Override
    public Integer call() {
      Settings settings = LedgerOpener.requireStopped(globals);
      if (globals.isDryRun()) {
        return DryRun.print(globals, "repair the ledger in " + settings.dataDir());
      }

      LedgerMaintenance.RepairResult repaired =
          LedgerOpener.runOffline(
              globals,
              settings,
              (maintenance, line) ->
                  maintenance.repair(settings, Optional.ofNullable(snapshot), line::update));
      Map<String, Object> document = Documents.of("ledger.repair");
      document.put("done", repaired.steps());
      if (repaired.entriesBefore() >= 0) {
        document.put("entries_before", repaired.entriesBefore());
      }
      document.put("missing", repaired.finalCheck().missing());
      document.put("snapshot_whole", repaired.snapshotIntact());
      document.put("after", toDocument(repaired.finalCheck()));
      boolean good = repaired.finalCheck().isClean() && repaired.snapshotIntact();
      ApiAnswer answer = new ApiAnswer(good ? Exit.OK : Exit.FAILED, document);
      return print(
          answer, "done", (doc, colours, now) -> LedgerFormatter.formatRepair(doc, colours));
    }
  }

  @Command(
      customSynopsis = "echofield ledger compact [-o json]",
      description = {
        "Merges the ledger's files into one and frees disk space.",
        "It removes values that were overwritten later, but no entry: the history stays complete.",
        "The agent may keep running. The command needs as much free space as the ledger occupies."
      },
      footer = "  echofield ledger compact -n node-a")
  public static final class Compact extends Subcommand {

    @Override
    public Integer call() {
      if (globals.isDryRun()) {
        return DryRun.print(globals, "compact the ledger");
      }
      Optional<RunningAgent> running = AgentChoice.findRunning(globals);
      ApiAnswer answer = running.isPresent() ? compactViaAgent(running.get()) : compactOffline();
      return print(answer, (doc, colours, now) -> LedgerFormatter.formatCompaction(doc));
    }

    private static ApiAnswer compactViaAgent(RunningAgent agent) {
      try (AgentCalls calls = AgentChoice.calls(agent, COMPACT_TIMEOUT_MILLIS)) {
        return calls.call("ledger.compact", Map.of());
      }
    }

    private ApiAnswer compactOffline() {
      Settings settings = AgentChoice.settingsToWrite(globals);

      NodeStore.CompactionResult compacted =
          LedgerOpener.runOffline(
              globals, settings, (maintenance, line) -> maintenance.compact(line::update));
      return Documents.of("ledger.compact").with(compacted).ok();
    }
  }

  private static Map<String, Object> toDocument(StoreCheck.Report report) {
    return new Row()
        .with("good", report.isClean())
        .with("compared", report.compared())
        .with("entries", report.entries())
        .with("tasks", report.tasks())
        .with("logs", report.logs())
        .with("batches", report.batches())
        .with("runs", report.runs())
        .with("missing", report.missing())
        .with("fault_count", report.faultCount())
        .with("faults", report.faults().stream().map(JsonRecords::write).toList());
  }
}
