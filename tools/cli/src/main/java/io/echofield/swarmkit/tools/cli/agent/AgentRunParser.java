package io.echofield.swarmkit.tools.cli.agent;

import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.Globals;
import java.io.IOException;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Parses the usual forms of {@code agent run} without picocli: a node runs for months, and would
 * keep 5 MB of that library in memory. Picocli handles every other form and all usage errors.
 */
public final class AgentRunParser {
  private static final Set<Flag> WITHOUT_VALUE = EnumSet.of(Flag.INSECURE, Flag.UNPROTECTED_DATA);

  AgentFlags flags = AgentFlags.none();
  private boolean verbose;
  private boolean quiet;
  private boolean untilStdinCloses;

  /** Runs a node and returns its exit code; empty if picocli must parse the command. */
  public static Optional<Integer> tryRun(Consumer<Agent> onStart, String... arguments)
      throws IOException, InterruptedException {
    List<String> words = List.of(arguments);
    if (words.size() < 2 || !words.get(0).equals("agent") || !words.get(1).equals("run")) {
      return Optional.empty();
    }
    AgentRunParser parser = new AgentRunParser();
    return parser.parse(words.subList(2, words.size()))
        ? Optional.of(parser.run(onStart, arguments))
        : Optional.empty();
  }

  private int run(Consumer<Agent> onStart, String... arguments)
      throws IOException, InterruptedException {
    Globals globals = Globals.ofNode(flags, verbose, quiet);
    try {
      return new AgentProcess(globals, flags).run(untilStdinCloses, onStart);
    } catch (RuntimeException e) {
      return AnswerPrinter.handleException(globals, arguments, e);
    }
  }

  /** Parses the arguments, and returns whether this parser supports all of them. */
  boolean parse(List<String> words) {
    int next = 0;
    while (next < words.size()) {
      String word = words.get(next++);
      if (applySwitch(word)) {
        continue;
      }
      Optional<Flag> flag = flag(word);
      if (flag.isEmpty()) {
        return false;
      }
      boolean hasValue = next < words.size() && !words.get(next).startsWith("-");
      boolean needsValue = !WITHOUT_VALUE.contains(flag.get()) && flag.get() != Flag.BROKER;
      boolean isRepeated = flag.get() != Flag.LINK && flags.given().containsKey(flag.get());
      if (isRepeated || (needsValue && !hasValue)) {
        return false;
      }
      boolean takesValue = hasValue && !WITHOUT_VALUE.contains(flag.get());
      flags = flags.with(flag.get(), takesValue ? words.get(next++) : "");
    }
    return true;
  }

  private boolean applySwitch(String word) {
    switch (word) {
      case "-v", "--verbose" -> verbose = true;
      case "-q", "--quiet" -> quiet = true;
      case "--until-stdin-closes" -> untilStdinCloses = true;
      default -> {
        return false;
      }
    }
    return true;
  }

  /** Returns the option with this name, if it takes at most one value. */
  private static Optional<Flag> flag(String word) {
    String name =
        switch (word) {
          case "-n" -> "--node-id";
          case "-c" -> "--config";
          default -> word;
        };
    return Arrays.stream(Flag.values())
        .filter(flag -> flag != Flag.PEERS && flag.text().equals(name))
        .findFirst();
  }
}
