package io.echofield.swarmkit.tools.cli.task;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.order.CommandInput;
import io.echofield.swarmkit.feature.transfer.Transfer;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.HintPrinter;
import io.echofield.swarmkit.tools.cli.Terminal;
import io.echofield.swarmkit.tools.cli.transfer.FilePutCommand;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Reads the input of {@code echofield run --stdin}, and hands it to the agent. */
final class RunInput {
  private final Globals globals;
  private final Bytes bytes;

  private RunInput(Globals globals, Bytes bytes) {
    this.globals = globals;
    this.bytes = bytes;
  }

  /** Reads standard input to its end; fails if it is too long. */
  static RunInput read(Globals globals) {
    if (globals.terminal().inIsTerminal()) {
      HintPrinter.print(globals, List.of("Type the input, and end it with Ctrl-D."));
    }
    try {
      byte[] bytes = globals.terminal().in().readNBytes(CommandInput.BYTES_MAX + 1);
      if (bytes.length > CommandInput.BYTES_MAX) {
        throw new Failure(
            Exit.USAGE, "--stdin takes at most 1 MB, so nothing ran", "use echofield file put");
      }
      return new RunInput(globals, Bytes.copyOf(bytes));
    } catch (IOException e) {
      throw new Failure(Exit.FAILED, "cannot read the input: " + e.getMessage(), "", e);
    }
  }

  /**
   * Warns if a pipe or file on standard input has data or a writer, without reading any; returns
   * whether it did.
   */
  static boolean warnIfIgnored(Globals globals) {
    try {
      Terminal terminal = globals.terminal();
      boolean hasData =
          !terminal.inIsTerminal() && (terminal.inHasWriter() || terminal.in().available() > 0);
      if (hasData) {
        HintPrinter.warn(
            globals, "the command gets no input; add --stdin to pass it on, or </dev/null");
      }
      return hasData;
    } catch (IOException e) {
      return false; // it is closed
    }
  }

  boolean isEmpty() {
    return bytes.isEmpty();
  }

  /** Returns a parameter with which a task can be checked before the upload. */
  String forCheck() {
    return new CommandInput(Bytes.ofHex("0".repeat(64)), bytes.size(), false).text();
  }

  /** Gives the agent its copy, and returns the task's parameter. {@code metered}: such machines. */
  String upload(AgentCalls agent, List<String> metered) {
    boolean paid =
        bytes.size() > Transfer.UNASKED_BYTES_MAX
            && FilePutCommand.acceptsCost(globals, metered, bytes.size());
    String id = UUID.randomUUID().toString();
    for (int offset = 0; ; offset += FilePutCommand.CALL_BYTES) {
      Bytes piece = bytes.slice(offset, Math.min(bytes.size(), offset + FilePutCommand.CALL_BYTES));
      String text = Base64.getEncoder().encodeToString(piece.toArray());
      AnswerFields stored =
          AnswerPrinter.check(
              agent.call(
                  "file.upload",
                  Map.of("id", id, "size", bytes.size(), "offset", offset, "bytes", text)));
      if (!stored.flag("sends_input")) {
        throw new Failure(
            Exit.USAGE, "this node runs an earlier release without --stdin", "upgrade it first");
      } else if (stored.has("file")) {
        return new CommandInput(Bytes.ofHex(stored.text("file")), bytes.size(), paid).text();
      }
    }
  }
}
