package io.echofield.swarmkit.tools.cli.tree;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.machine.MachineZone;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Runs one command inside the agent, with the code that a separate process would use.
 *
 * <p>It declines if the command writes to standard error, as it does for every exception. The
 * launcher then repeats the command in Java, which is safe because it only reads.
 */
final class QuickCommand {
  /** Maximum size of the output. Java prints longer lists, page by page. */
  static final int OUTPUT_BYTES_MAX = 262_144;

  /** After this time no further call begins, because the launcher has stopped waiting. */
  private static final long RUN_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

  /** Shows the launcher that a reply is complete. */
  private static final String END = "\4";

  private static final Set<String> CALLS =
      Set.of("status", "overview", "health.show", "outbox.list", "node.list", "task.list");

  private final QuickRequest request;
  private final AgentCalls agent;
  private final long startNanos = System.nanoTime();
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  QuickCommand(QuickRequest request, AgentCalls agent) {
    this.request = request;
    this.agent = agent;
  }

  /** Returns a line with the exit code, followed by the output; empty to decline. */
  Optional<String> run() {
    // The machine's time zone may have changed since the agent started.
    var _ = MachineZone.current();
    Terminal terminal =
        new Terminal(
            InputStream.nullInputStream(),
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8),
            false,
            request.columns() > 0,
            false);
    Globals globals =
        new Globals(terminal, request.colourWanted(), request.columns(), this::connect);
    int exit = CommandLineRun.run(request.arguments().toArray(String[]::new), globals);
    return err.size() == 0 && out.size() <= OUTPUT_BYTES_MAX
        ? Optional.of(exit + "\n" + out.toString(UTF_8) + END)
        : Optional.empty();
  }

  private AgentCalls connect(Globals parsed) {
    require(
        parsed.config().isEmpty()
            && parsed.nodeId().equals(ifGiven(request.node()))
            && parsed.dataDir().equals(ifGiven(request.dataDir())),
        "the options may select another agent");
    return new ReadingCalls();
  }

  private static Optional<String> ifGiven(String value) {
    return value.isEmpty() ? Optional.empty() : Optional.of(value);
  }

  private static void require(boolean condition, String reasonToDecline) {
    if (!condition) {
      throw new IllegalStateException(reasonToDecline);
    }
  }

  /** Returns a copy whose values have the types that they would have after an HTTP call. */
  private static Map<String, Object> throughJson(Map<String, Object> document) {
    try {
      return JSON.std.mapFrom(JSON.std.asBytes(document));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private final class ReadingCalls implements AgentCalls {
    @Override
    public ApiAnswer call(String name, Map<String, Object> arguments) {
      require(CALLS.contains(name), "the call may change something");
      require(out.size() <= OUTPUT_BYTES_MAX, "the output is too long");
      require(System.nanoTime() - startNanos < RUN_NANOS_MAX, "the command takes too long");
      ApiAnswer answer = agent.call(name, throughJson(arguments));
      require(!answer.isError(), "the call failed");
      return new ApiAnswer(answer.exit(), throughJson(answer.document()));
    }

    @Override
    public void close() {
      // The agent keeps running.
    }
  }
}
