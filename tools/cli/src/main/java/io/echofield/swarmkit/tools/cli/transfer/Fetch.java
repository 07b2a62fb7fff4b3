package io.echofield.swarmkit.tools.cli.transfer;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.MachineChoice;
import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.api.task.TaskAdded;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.core.text.TerminalCodes;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.feature.transfer.answers.FileCheck;
import io.echofield.swarmkit.feature.transfer.answers.FileRead;
import io.echofield.swarmkit.feature.transfer.answers.TaskOutput;
import io.echofield.swarmkit.feature.transfer.answers.TransferRoute;
import io.echofield.swarmkit.feature.transfer.answers.TransferRow;
import io.echofield.swarmkit.feature.transfer.answers.TransferRow.Obstacle;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.feature.transfer.model.TransferTexts;
import io.echofield.swarmkit.feature.transfer.model.TransferTexts.Cause;
import io.echofield.swarmkit.feature.transfer.storage.AcceptedFolders;
import io.echofield.swarmkit.feature.transfer.storage.FolderPack;
import io.echofield.swarmkit.tools.cli.AgentRequirement;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.DryRun;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.HintPrinter;
import io.echofield.swarmkit.tools.cli.ProgressDisplay;
import io.echofield.swarmkit.tools.cli.RestartWait;
import io.echofield.swarmkit.tools.cli.task.SilenceReport;
import io.echofield.swarmkit.tools.cli.task.TaskWait;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.Paragraph;
import io.echofield.swarmkit.tools.show.ProgressLine;
import io.echofield.swarmkit.tools.show.TimeText;
import io.echofield.swarmkit.wire.TransferMessage;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Fetches a file, log or report from one machine and waits for it. The task continues if the
 * command exits; {@code task output} collects the result later.
 */
final class Fetch implements AutoCloseable {

  private static final long POLL_MILLIS_MIN = 100;
  private static final long POLL_MILLIS_MAX = 1_000;
  private static final int SHORT_ID_DIGITS = 8;

  /** Number of polls after which a hint says that the wait can safely be interrupted. */
  private static final int POLLS_BEFORE_HINT = 12;

  private final Globals globals;
  private final TransferOptions options;
  final AgentCalls agent;

  /** Handles the {@code task.output} answer of a completed transfer, and returns the exit code. */
  interface ResultHandler {
    int handle(TaskOutput output);
  }

  /** The local path for the fetched file, as shown in hints. */
  Optional<String> destination = Optional.empty();

  /**
   * Whether the awaited transfer is a step towards a folder's files, so that the command must be
   * repeated.
   */
  boolean awaitsFolder;

  private boolean foundFolder;

  Fetch(Globals globals, TransferOptions options) {
    this.globals = globals;
    this.options = options;
    this.agent = globals.agent(AgentRequirement.RUNNING);
  }

  /** Normalises a remote path by removing repeated slashes, "." segments and a trailing slash. */
  static String normalisePath(String typed) {
    return typed.replaceAll("/(\\.?/)+", "/").replaceFirst("(?<=.)/\\.?$", "");
  }

  AnswerFields call(String name, Map<String, Object> arguments) {
    return AnswerPrinter.check(agent.call(name, arguments));
  }

  /** Adds the transfer task, or reuses an identical open one, and waits for it. */
  int run(TransferKind kind, String node, Map<String, String> given, ResultHandler handler) {
    if (MachineChoice.isSeveral(node)) {
      throw new Failure(
          Exit.USAGE, "this command works on one machine at a time", "specify a single name");
    }
    FileCheck checked = check(kind, node, given);
    FileCheck.Machine machine = checked.machines().getFirst();
    if (globals.isDryRun()) {
      return DryRun.print(globals, "add a task \"" + kind.action() + "\" for " + machine.node());
    } else if (machine.way() == TransferRoute.METERED && !globals.isYes()) {
      String most = Texts.size(Transfer.UNCONFIRMED_BYTES_MAX);
      hint("The link to " + node + " is metered; without --yes this costs at most " + most + ".");
    }
    return await(add(kind, node, given, checked), true, handler);
  }

  /**
   * Returns the parameters of a fetch that may name a folder. If each request takes a journey, they
   * ask for all of it at once, unless the plain request is already under way.
   */
  Map<String, String> withPack(String node, Map<String, String> given, List<String> patterns) {
    Map<String, String> packed = new TreeMap<>(given);
    packed.put(Transfer.PACK, FolderPack.parameter(patterns));
    FileCheck plain = check(TransferKind.GET, node, given);
    boolean packs =
        plain.same().isEmpty()
            && (plain.machines().getFirst().needsJourney()
                || check(TransferKind.GET, node, packed).same().isPresent());
    return packs ? packed : given;
  }

  /** Returns the answer of {@code file.check}. */
  FileCheck check(TransferKind kind, String nodes, Map<String, String> given) {
    return call(
            "file.check",
            Map.of("action", kind.action().text(), "on", nodes, "params", parameters(given)))
        .as(FileCheck.class);
  }

  /**
   * Adds a transfer task and returns its ID. May reuse an identical open task found by {@link
   * #check}.
   */
  String add(TransferKind kind, String node, Map<String, String> given, FileCheck checked) {
    return checked.same().isPresent() && options.allowsReuse()
        ? checked.same().get()
        : addNew(kind, node, given);
  }

  String addNew(TransferKind kind, String node, Map<String, String> given) {
    return call("task.add", options.taskArguments(kind, node, parameters(given)))
        .as(TaskAdded.class)
        .id()
        .orElse("");
  }

  private Map<String, String> parameters(Map<String, String> given) {
    Map<String, String> parameters = new TreeMap<>(given);
    if (globals.isYes()) {
      parameters.put(Transfer.PAID, "true");
    }
    return parameters;
  }

  /**
   * Deletes the node's copy of a saved file, but only if the task is done: an open task would fetch
   * it again.
   */
  void deleteNodeCopy(TaskOutput output) {
    if (output.status() == ReportedStatus.DONE) {
      // An error is ignored: the file is saved, and the node deletes old copies itself.
      var _ = agent.call("file.forget", Map.of("id", output.id()));
    }
  }

  /**
   * Waits for a transfer and returns the exit code. If {@code ownsTask} is set, this command
   * requested it and may cancel it.
   */
  int await(String id, boolean ownsTask, ResultHandler handler) {
    TaskOutput output = follow(id);
    if (ownsTask) {
      foundFolder = cancelIfFolder(output);
      output.transfer().filter(one -> one.arrived().isPresent()).ifPresent(this::explainArrival);
    }
    return hasArrived(output, ownsTask)
        ? handler.handle(output)
        : AnswerPrinter.print(
            globals,
            new ApiAnswer(Exit.DEGRADED, Documents.of("task.output", output)),
            "",
            (doc, colours, now) -> List.of());
  }

  private void explainArrival(TransferRow transfer) {
    hint(
        "A van or USB drive brought this for the request of "
            + TimeText.exact(transfer.created())
            + ". To ask again, first run: echofield task cancel "
            + transfer.id().substring(0, SHORT_ID_DIGITS));
  }

  /** Whether the last {@link #run} failed because its path is a folder. */
  boolean foundFolder() {
    return foundFolder;
  }

  /** Waits while a transfer is under way, and returns the last answer of {@code task.output}. */
  TaskOutput follow(String id) {
    TaskWait task = new TaskWait(globals, agent, id);
    TaskOutput output = AnswerFields.of(task.query("task.output")).as(TaskOutput.class);
    try (ProgressLine line = ProgressDisplay.line(globals)) {
      SilenceReport silence = new SilenceReport(globals, line::close);
      // An agent that has restarted reports no bytes until the machine is back.
      boolean hasBegun = false;
      for (int polls = 1; output.transfer().isPresent() && !hasAllData(output); polls++) {
        TransferRow transfer = output.transfer().get();
        hasBegun |= transfer.bytes().isPresent();
        if (!isUnderWay(transfer, hasBegun)) {
          break;
        }
        silence.update(transfer.node(), !transfer.isHeldBy(Obstacle.AWAY));
        if (polls == POLLS_BEFORE_HINT && transfer.bytes().orElse(0L) == 0) {
          explain(task, transfer, line);
        }
        line.update(
            transfer.node(), transfer.bytes().orElse(0L), Math.max(1, transfer.size().orElse(0L)));
        task.sleep(Math.min(POLL_MILLIS_MAX, polls * POLL_MILLIS_MIN));
        output = AnswerFields.of(task.query("task.output")).as(TaskOutput.class);
      }
      output
          .transfer()
          .filter(transfer -> transfer.status().isDoneOrFailed() && transfer.arrived().isEmpty())
          .ifPresent(transfer -> silence.update(transfer.node(), true));
    }
    return output;
  }

  /**
   * Cancels the task if its path turned out to be a folder, so that it is not listed as failed.
   * Returns whether it did.
   */
  boolean cancelIfFolder(TaskOutput output) {
    boolean isFolder =
        output
            .transfer()
            .filter(TransferRow::fetchesFile)
            .flatMap(TransferRow::reason)
            .filter(reason -> TransferTexts.cause(reason) == Cause.FOLDER)
            .isPresent();
    if (isFolder) {
      var _ =
          call(
              "task.cancel",
              Map.of("id", output.id(), "reason", TransferTexts.CANCELLED_AS_FOLDER));
    }
    return isFolder;
  }

  /**
   * Whether the transfer is complete. Prints a hint if it is still waiting, and throws if it
   * failed.
   */
  boolean hasArrived(TaskOutput output, boolean ownsTask) {
    if (hasAllData(output)) {
      return true;
    }
    TransferRow transfer =
        output
            .transfer()
            .orElseThrow(() -> new Failure(Exit.FAILED, "the task is not a transfer", ""));
    if (transfer.status().isUnfinished()) {
      explainWait(transfer, ownsTask);
      return false;
    } else if (transfer.status() != ReportedStatus.DONE) {
      throw failure(transfer);
    }
    return true;
  }

  /**
   * Whether all data has arrived, although the machine disconnected before it could finish the
   * task.
   */
  private static boolean hasAllData(TaskOutput output) {
    return (output.hasFile() || output.stored())
        && output.transfer().map(Fetch::hasStalled).orElse(true);
  }

  private static boolean hasStalled(TransferRow transfer) {
    return transfer.waits().isPresent()
        || transfer.status() == ReportedStatus.FAILED
        || transfer.status() == ReportedStatus.EXPIRED;
  }

  private void explain(TaskWait task, TransferRow transfer, ProgressLine line) {
    line.close();
    hint(task.currentState().row().why());
    hint("The task continues if you press Ctrl-C. Later: " + collectCommand(transfer));
  }

  /**
   * Whether to keep waiting. A link that drops mid-transfer is usually back soon, so that does not
   * end the wait.
   */
  private boolean isUnderWay(TransferRow transfer, boolean hasBegun) {
    if (transfer.waits().isEmpty()) {
      return transfer.status().isUnfinished();
    }
    return switch (transfer.waits().get()) {
      case METERED -> false;
      case BUDGET -> options.shouldWait();
      case AWAY, NARROW, GONE, FULL, UNKNOWN -> options.shouldWait() || hasBegun;
    };
  }

  private void explainWait(TransferRow transfer, boolean ownsTask) {
    String node = transfer.node();
    if (transfer.isHeldBy(Obstacle.METERED) && ownsTask) {
      var _ = call("task.cancel", Map.of("id", transfer.id(), "reason", "the link is metered"));
      throw new Failure(
          Exit.DENIED,
          "this costs " + Texts.size(transfer.size().orElse(0L)) + " on a metered link",
          "to fetch it anyway, add --yes");
    }
    if (awaitsFolder) {
      hint(
          node
              + " has not sent the "
              + (transfer.fetchesFile() ? "folder " : "")
              + transfer.subject()
              + " yet.");
      return;
    }
    String byCarrier = ", or with the next van or USB drive.";
    hint(
        switch (transfer.waits().orElse(Obstacle.UNKNOWN)) {
          case AWAY -> node + " is away; it will send this when it returns" + byCarrier;
          case NARROW ->
              node
                  + " is reachable only by radio, folder or USB drive; it will send this over a broker or HTTP link"
                  + byCarrier;
          default -> "The transfer " + transfer.text() + ".";
        });
    hint("Later: " + collectCommand(transfer));
    if (ownsTask && transfer.fetchesFile() && transfer.size().orElse(0L) == 0) {
      hint("If it is a folder, repeat this command instead, or add --wait.");
    }
  }

  private String collectCommand(TransferRow transfer) {
    return "echofield task output "
        + transfer.id().substring(0, SHORT_ID_DIGITS)
        + (transfer.fetchesFile()
            ? " --to "
                + ShellWord.of(
                    destination.orElse("./" + AcceptedFolders.nameOf(transfer.subject())))
            : "");
  }

  private static Failure failure(TransferRow transfer) {
    String node = transfer.node();
    String reason = transfer.reason().orElse(transfer.status().word());
    Cause cause = TransferTexts.cause(reason);
    if (cause == Cause.FOLDER || cause == Cause.CANCELLED_AS_FOLDER) {
      return new Failure(
          Exit.FAILED,
          node + ": " + reason,
          "to fetch the folder: echofield file get "
              + ShellWord.of(node)
              + " "
              + ShellWord.of(transfer.subject() + "/"));
    }
    return new Failure(Exit.FAILED, node + ": " + reason, "");
  }

  private void hint(String text) {
    HintPrinter.print(globals, Paragraph.lines(text));
  }

  /**
   * Prints the text of an answer of {@code task.output}. Strips escape codes if the output is a
   * terminal.
   */
  int print(TaskOutput output) {
    if (output.transfer().isPresent() && !output.stored()) {
      throw new Failure(
          Exit.FAILED,
          "this node does not have that output; it was sent to "
              + output.transfer().get().creator()
              + ", or was deleted since",
          "fetch it again");
    } else if (output.text().isEmpty()) {
      hint("(no output)");
    }
    return AnswerPrinter.print(
        globals,
        new ApiAnswer(Exit.OK, Documents.of("task.output", output)),
        "",
        (doc, colours, now) -> lines(output.text()));
  }

  private List<String> lines(String text) {
    String shown = globals.terminal().outIsTerminal() ? TerminalCodes.strip(text) : text;
    return shown.isEmpty() ? List.of() : List.of(shown.replaceFirst("\n\\z", ""));
  }

  /** Reads at most {@code length} bytes of a fetched file. */
  FileRead read(String id, long offset, long length) {
    Map<String, Object> arguments =
        Map.of("id", id, "offset", offset, "length", length, FileRead.BINARY, true);
    ApiAnswer answer =
        RestartWait.repeat(globals, RestartWait.TIMEOUT, () -> agent.call("file.read", arguments));
    return AnswerPrinter.check(answer).as(FileRead.class);
  }

  /** Copies a fetched file out of the node, and returns its size. */
  long copy(String id, OutputStream out) throws IOException {
    long offset = 0;
    while (true) {
      FileRead piece = read(id, offset, TransferMessage.FILE_BYTES_MAX);
      byte[] bytes = piece.piece();
      out.write(bytes);
      offset += bytes.length;
      if (offset >= piece.size()) {
        out.flush();
        return offset;
      }
    }
  }

  @Override
  public void close() {
    agent.close();
  }
}
