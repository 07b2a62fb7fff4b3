package io.echofield.swarmkit.tools.sim;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A simulation script: the setup, the events, and the final expectations.
 *
 * @param seed determines all random decisions
 * @param setup the setup statements; never removed when a failure is shrunk
 * @param events the events
 * @param ending the final expectations; never removed when a failure is shrunk
 * @param lines for a parsed text: the line number of each event; otherwise empty
 */
public record Scenario(
    String name,
    long seed,
    List<Statement> setup,
    List<Statement> events,
    List<Statement> ending,
    List<Integer> lines) {
  private static final String SEED = "seed";

  public Scenario {
    setup = List.copyOf(setup);
    events = List.copyOf(events);
    ending = List.copyOf(ending);
    lines = List.copyOf(lines);
  }

  /**
   * Parses a text, in which # begins a comment. It may set the seed; the default is 1.
   *
   * @throws ScenarioException if a line has no form of {@link Grammar} or repeats a statement that
   *     may occur only once, or if there are no statements
   */
  public static Scenario of(String name, String text) {
    List<Statement> events = new ArrayList<>();
    List<Integer> lineNumbers = new ArrayList<>();
    Set<String> defined = new HashSet<>();
    long seed = 1;
    List<String> lines = text.lines().toList();
    for (int line = 1; line <= lines.size(); line++) {
      Optional<Statement> read = Statement.parse(lines.get(line - 1));
      if (read.isPresent()) {
        Statement statement = read.get();
        Optional<String> why =
            Grammar.syntaxError(statement).or(() -> duplicateError(statement, defined));
        if (why.isPresent()) {
          throw new ScenarioException(location(name, line), statement, why.get());
        }
        if (statement.word(0).equals(SEED)) {
          seed = Long.parseLong(statement.word(1));
        } else {
          events.add(statement);
          lineNumbers.add(line);
        }
      }
    }
    if (events.isEmpty()) {
      throw new ScenarioException(name + " has no statements");
    }
    return new Scenario(name, seed, List.of(), events, List.of(), lineNumbers);
  }

  /**
   * Returns an error if the statement repeats the seed or a task name. {@code defined} collects
   * those defined so far.
   */
  private static Optional<String> duplicateError(Statement statement, Set<String> defined) {
    if (statement.word(0).equals(SEED)) {
      return defined.add(SEED) ? Optional.empty() : Optional.of("the seed is already set");
    }
    if (!statement.has("adds")) {
      return Optional.empty();
    }
    return statement
        .withoutText()
        .after("as")
        .filter(name -> !defined.add("task " + name))
        .map(name -> "another task is called " + name);
  }

  /**
   * Returns the position of a statement as the beginning of a message; empty if it was not parsed
   * from a text.
   */
  String location(int index) {
    return index < lines.size() ? location(name, lines.get(index)) : "";
  }

  private static String location(String name, int line) {
    return name + ":" + line + ": ";
  }

  /** Returns the same scenario with another seed. */
  public Scenario withSeed(long other) {
    return new Scenario(name, other, setup, events, ending, lines);
  }

  Scenario withEvents(List<Statement> others) {
    return new Scenario(name, seed, setup, others, ending, List.of());
  }

  /** Returns all statements in order. */
  List<Statement> all() {
    List<Statement> all = new ArrayList<>(setup);
    all.addAll(events);
    all.addAll(ending);
    return all;
  }

  /**
   * Returns the scenario as a text that {@link #of} can parse: the seed, then one statement per
   * line.
   */
  public String text() {
    StringBuilder text = new StringBuilder(SEED + " " + seed + "\n");
    all().forEach(statement -> text.append(statement.text()).append('\n'));
    return text.toString();
  }
}
