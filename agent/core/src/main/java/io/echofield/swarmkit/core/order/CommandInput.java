package io.echofield.swarmkit.core.order;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.TaskView;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A task's reference to the standard input of its command (Y-8). The content is not stored in the
 * ledger.
 *
 * @param file the ID of the content, as in a file transfer
 * @param meteredAccepted whether the operator has accepted the cost of metered links
 */
public record CommandInput(Bytes file, int size, boolean meteredAccepted) {
  public static final String PARAMETER = "stdin";

  /** The parameter's default value, which means no input. */
  public static final String NONE = "none";

  public static final int BYTES_MAX = 1_000_000;

  private static final Pattern VALUE_PATTERN =
      Pattern.compile("([0-9a-f]{64}):([0-9]{1,7})(:paid)?");

  /** Whether a command with these parameters must not start without input. */
  public static boolean isRequired(Map<String, String> parameters) {
    return !parameters.getOrDefault(PARAMETER, NONE).equals(NONE);
  }

  /** Returns the input of a task; empty unless it is a command with valid input. */
  public static Optional<CommandInput> of(TaskView task) {
    return RemoteCommands.isRemoteCommand(task) ? of(task.spec().parameters()) : Optional.empty();
  }

  /** Parses the input reference in a command's parameters; empty if it is absent or invalid. */
  public static Optional<CommandInput> of(Map<String, String> parameters) {
    return Optional.of(VALUE_PATTERN.matcher(parameters.getOrDefault(PARAMETER, NONE)))
        .filter(Matcher::matches)
        .map(form ->
            new CommandInput(
                Bytes.ofHex(form.group(1)), Integer.parseInt(form.group(2)), form.group(3) != null))
        .filter(input -> input.size <= BYTES_MAX);
  }

  /** Returns the value of the parameter. */
  public String text() {
    return file.hex() + ":" + size + (meteredAccepted ? ":paid" : "");
  }
}
