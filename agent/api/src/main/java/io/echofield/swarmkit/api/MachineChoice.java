package io.echofield.swarmkit.api;

import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.text.DidYouMean;
import io.echofield.swarmkit.core.text.NaturalOrder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The machines that a call selects with the arguments {@code all}, {@code on} and {@code labels}.
 *
 * @param names names, keys and patterns with {@code *} or {@code ?}; a leading {@code !} excludes
 *     the matching machines
 * @param labels that each machine must have
 */
public record MachineChoice(boolean all, List<String> names, SortedMap<String, String> labels) {
  private static final String NOT = "!";
  private static final Pattern SEVERAL = Pattern.compile("[,*?!]");

  public MachineChoice {
    names = List.copyOf(names);
    labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
  }

  /** Reads the arguments of a call. Released calls have {@code node} in place of {@code on}. */
  public static MachineChoice of(Arguments arguments) {
    List<String> names =
        Stream.of("on", "node")
            .flatMap(name -> arguments.optionalText(name).stream())
            .flatMap(text -> Stream.of(text.split(",", -1)))
            .map(name -> name.strip().toLowerCase(Locale.ROOT))
            .toList();
    return new MachineChoice(arguments.flag("all"), names, arguments.texts("labels"));
  }

  /** Whether a value of {@code on} is a list or a pattern. */
  public static boolean isSeveral(String on) {
    return SEVERAL.matcher(on).find();
  }

  /**
   * Returns whether this selection uses {@code all}, a list or a pattern, however many machines
   * match.
   */
  public boolean isSeveral() {
    return all || isSeveral(String.join(",", names));
  }

  /** Returns whether this selection consists of a single name. */
  public boolean isOne() {
    return !isSeveral() && names.size() == 1 && labels.isEmpty();
  }

  public boolean isEmpty() {
    return !all && names.isEmpty() && labels.isEmpty();
  }

  /**
   * The selected machines, in the order given by the user. The matches of a pattern are sorted by
   * name.
   *
   * @param unknown the names of the machines that are skipped because they have not reported their
   *     labels
   */
  public record Matched(List<Author> machines, List<String> unknown) {
    /** Returns a notice that lists the skipped machines, if any. */
    public Optional<String> notice() {
      return unknown.isEmpty()
          ? Optional.empty()
          : Optional.of(
              "left out, because no labels were reported: " + MessageCatalog.names(unknown));
    }
  }

  /**
   * Resolves this selection to machines. Must be called on the driver thread.
   *
   * @throws CallRefusal if a name or pattern, or the whole choice, matches none
   */
  public Matched among(SwarmNode node) {
    List<String> wanted = names.stream().filter(name -> !name.startsWith(NOT)).toList();
    if (isEmpty() || (all && !wanted.isEmpty())) {
      throw new CallRefusal(
          Exit.USAGE, "missing or conflicting machine selection", "use either --all or --on");
    }
    SortedMap<Author, String> known = known(node);
    Set<Author> found = new LinkedHashSet<>(wanted.isEmpty() ? matching("*", known) : List.of());
    wanted.forEach(name -> found.addAll(matching(name, known)));
    names.stream()
        .filter(name -> name.startsWith(NOT))
        .forEach(name -> matching(name.substring(NOT.length()), known).forEach(found::remove));
    List<Author> machines = new ArrayList<>();
    List<String> unknown = new ArrayList<>();
    for (Author machine : found) {
      Optional<NodeProfile> profile = node.profile(machine);
      Map<String, String> has = new TreeMap<>(profile.orElse(NodeProfile.BLANK).labels());
      has.putIfAbsent("node", known.get(machine));
      if (has.entrySet().containsAll(labels.entrySet())) {
        machines.add(machine);
      } else if (profile.isEmpty()) {
        unknown.add(known.get(machine));
      }
    }
    Matched chosen = new Matched(machines, unknown);
    if (machines.isEmpty()) {
      throw new CallRefusal(
          Exit.USAGE,
          "no machine matches" + chosen.notice().map("; "::concat).orElse(""),
          "see names and labels: echofield node list");
    }
    return chosen;
  }

  /** Returns the names of the members by key; in an open swarm, those of all known nodes. */
  private static SortedMap<Author, String> known(SwarmNode node) {
    SortedMap<Author, String> known = new TreeMap<>();
    Stream<Author> others =
        node.roster().open()
            ? node.board().peers().stream().map(Peer::author)
            : node.roster().members().stream().map(Member::author);
    Stream.concat(Stream.of(node.self()), others)
        .forEach(machine -> known.put(machine, node.nameOf(machine)));
    return known;
  }

  private static List<Author> matching(String pattern, SortedMap<Author, String> known) {
    List<Author> found =
        known.keySet().stream()
            .filter(
                machine ->
                    matches(pattern, known.get(machine)) || pattern.equals(machine.toString()))
            .sorted(Comparator.comparing(one -> known.get(one), NaturalOrder.NAMES))
            .toList();
    if (found.isEmpty()) {
      List<String> all = known.values().stream().sorted(NaturalOrder.NAMES).toList();
      throw new CallRefusal(
          Exit.USAGE,
          "no machine matches \"" + pattern + "\"",
          DidYouMean.of(pattern, all)
              .map(name -> "did you mean \"" + name + "\"?")
              .orElseGet(() -> "known: " + MessageCatalog.names(all)));
    }
    return found;
  }

  /**
   * Matches a name against a shell-style glob. A regular expression could take exponential time on
   * the driver thread.
   */
  static boolean matches(String pattern, String name) {
    int at = 0;
    int star = -1;
    int starred = 0;
    for (int letter = 0; letter < name.length(); ) {
      char wanted = at < pattern.length() ? pattern.charAt(at) : 0;
      if (wanted == '*') {
        star = at++;
        starred = letter;
      } else if (wanted == '?' || wanted == name.charAt(letter)) {
        at++;
        letter++;
      } else if (star >= 0) {
        at = star + 1;
        letter = ++starred;
      } else {
        return false;
      }
    }
    return pattern.substring(Math.min(at, pattern.length())).chars().allMatch(rest -> rest == '*');
  }
}
