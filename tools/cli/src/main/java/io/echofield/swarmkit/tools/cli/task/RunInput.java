package io.echofield.swarmkit.tools.cli.task;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.order.CommandInput;
import io.echofield.swarmkit.feature.transfer.answers.FileUpload;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.HintPrinter;
import io.echofield.swarmkit.tools.cli.Terminal;
import io.echofield.swarmkit.tools.cli.transfer.FilePutCommand;
import io.echofield.swarmkit.tools.cli.transfer.Uploader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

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
   * Warns if piped or redirected standard input would be ignored, without reading it. Returns
   * whether a warning was printed.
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
      return false; // Standard input is closed.
    }
  }

  boolean isEmpty() {
    return bytes.isEmpty();
  }

  /** Returns a placeholder input parameter, for validating the task before the upload. */
  String placeholderParameter() {
    return new CommandInput(Bytes.ofHex("0".repeat(64)), bytes.size(), false).text();
  }

  /**
   * Uploads the input to the agent and returns the task parameter that refers to it. {@code
   * metered} lists the targets on metered links.
   */
  String upload(AgentCalls agent, List<String> metered) {
    boolean costAccepted =
        bytes.size() > Transfer.UNCONFIRMED_BYTES_MAX
            && FilePutCommand.confirmCost(globals, metered, bytes.size());
    try {
      FileUpload stored =
          Uploader.upload(
              agent, new ByteArrayInputStream(bytes.toArray()), bytes.size(), offset -> {});
      return new CommandInput(Bytes.ofHex(stored.file().orElseThrow()), bytes.size(), costAccepted)
          .text();
    } catch (IOException e) {
      throw new UncheckedIOException(e); // reading an array cannot fail
    }
  }
}
