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
 * @param set the setup statements; never removed when a failure is shrunk
 * @param acts the events
 * @param ending the final expectations; never removed when a failure is shrunk
 * @param lines for a parsed text: the line number of each event; otherwise empty
 */
public record Scenario(
    String name,
    long seed,
    List<Statement> set,
    List<Statement> acts,
    List<Statement> ending,
    List<Integer> lines) {
  private static final String SEED = "seed";

  public Scenario {
    set = List.copyOf(set);
    acts = List.copyOf(acts);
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
    List<Statement> acts = new ArrayList<>();
    List<Integer> places = new ArrayList<>();
    Set<String> once = new HashSet<>();
    long seed = 1;
    List<String> lines = text.lines().toList();
    for (int line = 1; line <= lines.size(); line++) {
      Optional<Statement> read = Statement.parse(lines.get(line - 1));
      if (read.isPresent()) {
        Statement statement = read.get();
        Optional<String> why = Grammar.fault(statement).or(() -> saidBefore(statement, once));
        if (why.isPresent()) {
          throw new ScenarioException(place(name, line), statement, why.get());
        }
        if (statement.word(0).equals(SEED)) {
          seed = Long.parseLong(statement.word(1));
        } else {
          acts.add(statement);
          places.add(line);
        }
      }
    }
    if (acts.isEmpty()) {
      throw new ScenarioException(name + " has no statements");
    }
    return new Scenario(name, seed, List.of(), acts, List.of(), places);
  }

  /**
   * Returns an error if the statement repeats the seed or a task name. {@code once} collects those
   * defined so far.
   */
  private static Optional<String> saidBefore(Statement statement, Set<String> once) {
    if (statement.word(0).equals(SEED)) {
      return once.add(SEED) ? Optional.empty() : Optional.of("the seed is already set");
    }
    if (!statement.has("adds")) {
      return Optional.empty();
    }
    return statement
        .withoutText()
        .after("as")
        .filter(name -> !once.add("task " + name))
        .map(name -> "another task is called " + name);
  }

  /**
   * Returns the position of a statement as the beginning of a message; empty if it was not parsed
   * from a text.
   */
  String place(int index) {
    return index < lines.size() ? place(name, lines.get(index)) : "";
  }

  private static String place(String name, int line) {
    return name + ":" + line + ": ";
  }

  /** Returns the same scenario with another seed. */
  public Scenario withSeed(long other) {
    return new Scenario(name, other, set, acts, ending, lines);
  }

  Scenario withActs(List<Statement> others) {
    return new Scenario(name, seed, set, others, ending, List.of());
  }

  /** Returns all statements in order. */
  List<Statement> all() {
    List<Statement> all = new ArrayList<>(set);
    all.addAll(acts);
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
