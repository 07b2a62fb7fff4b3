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
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The machines that a call selects with the arguments {@code all}, {@code on} and {@code labels}.
 *
 * @param names names, keys and patterns with {@code *} or {@code ?}; a leading {@code !} excludes
 *     the matching machines
 * @param labels the labels that each machine must have
 */
public record MachineChoice(boolean all, List<String> names, SortedMap<String, String> labels) {
  private static final String EXCLUDE_PREFIX = "!";
  private static final String LABEL_SEPARATOR = " with ";
  private static final Pattern LIST_OR_GLOB = Pattern.compile("[,*?!]");

  public MachineChoice {
    names = List.copyOf(names);
    labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
  }

  /**
   * Parses the machine selection of a call. Accepts {@code node} as an alias of {@code on}, for
   * compatibility.
   */
  public static MachineChoice of(Arguments arguments) {
    List<String> names =
        Stream.of("on", "node")
            .flatMap(name -> arguments.optionalText(name).stream())
            .flatMap(text -> Stream.of(text.split(",", -1)))
            .map(name -> name.strip().toLowerCase(Locale.ROOT))
            .toList();
    return new MachineChoice(arguments.flag("all"), names, arguments.stringMap("labels"));
  }

  /** Whether a value of {@code on} is a list or a pattern. */
  public static boolean isSeveral(String on) {
    return LIST_OR_GLOB.matcher(on).find();
  }

  /**
   * Returns whether this selection uses {@code all}, a list or a pattern, however many machines
   * match.
   */
  public boolean isSeveral() {
    return all || isSeveral(String.join(",", names));
  }

  /** Returns whether this selection consists of a single name. */
  public boolean isSingleName() {
    return !isSeveral() && names.size() == 1 && labels.isEmpty();
  }

  public boolean isEmpty() {
    return !all && names.isEmpty() && labels.isEmpty();
  }

  /**
   * The selected machines, in the order given by the user. The matches of a pattern are sorted by
   * name.
   *
   * @param skipped the names of the machines that are skipped because they have not reported their
   *     labels
   */
  public record Matched(List<Author> machines, List<String> skipped) {
    /** Returns a notice that lists the skipped machines, if any. */
    public Optional<String> notice() {
      return skipped.isEmpty()
          ? Optional.empty()
          : Optional.of(
              "left out, because no labels were reported: " + MessageCatalog.joinNames(skipped));
    }
  }

  /**
   * Resolves this selection to machines. Must be called on the driver thread.
   *
   * @throws CallRefusal if a name or pattern, or the whole choice, matches no machine
   */
  public Matched resolve(SwarmNode node) {
    List<String> wanted = names.stream().filter(name -> !name.startsWith(EXCLUDE_PREFIX)).toList();
    if (isEmpty() || (all && !wanted.isEmpty())) {
      throw new CallRefusal(
          Exit.USAGE, "missing or conflicting machine selection", "use either --all or --on");
    }
    SortedMap<Author, String> nameByKey = namesByKey(node);
    Set<Author> found =
        new LinkedHashSet<>(wanted.isEmpty() ? matching("*", nameByKey) : List.of());
    wanted.forEach(name -> found.addAll(matching(name, nameByKey)));
    names.stream()
        .filter(name -> name.startsWith(EXCLUDE_PREFIX))
        .forEach(name ->
            matching(name.substring(EXCLUDE_PREFIX.length()), nameByKey).forEach(found::remove));
    List<Author> machines = new ArrayList<>();
    List<String> skipped = new ArrayList<>();
    for (Author machine : found) {
      if (hasLabels(node, machine)) {
        machines.add(machine);
      } else if (node.profile(machine).isEmpty()) {
        skipped.add(nameByKey.get(machine));
      }
    }
    Matched chosen = new Matched(machines, skipped);
    if (machines.isEmpty()) {
      throw new CallRefusal(
          Exit.USAGE,
          "no machine matches" + chosen.notice().map("; "::concat).orElse(""),
          "see names and labels: echofield node list");
    }
    return chosen;
  }

  private boolean hasLabels(SwarmNode node, Author machine) {
    Map<String, String> own =
        new TreeMap<>(node.profile(machine).orElse(NodeProfile.BLANK).labels());
    own.putIfAbsent("node", node.nameOf(machine));
    return own.entrySet().containsAll(labels.entrySet());
  }

  /** Whether this selection includes a machine. Must be called on the driver thread. */
  public boolean includes(SwarmNode node, Author machine) {
    Predicate<String> matches =
        name -> matches(name, node.nameOf(machine)) || name.equals(machine.toString());
    List<String> excluded =
        names.stream()
            .filter(name -> name.startsWith(EXCLUDE_PREFIX))
            .map(name -> name.substring(EXCLUDE_PREFIX.length()))
            .toList();
    return (excluded.size() == names.size() || names.stream().anyMatch(matches))
        && excluded.stream().noneMatch(matches)
        && hasLabels(node, machine);
  }

  /**
   * Returns a text such as {@code van-* with site=north}; empty if the selection only lists
   * machines by name.
   */
  public String pattern() {
    if (!names.isEmpty() && names.stream().noneMatch(name -> isSeveral(name))) {
      return "";
    }
    StringBuilder text = new StringBuilder(names.isEmpty() ? "*" : String.join(",", names));
    labels.forEach(
        (key, value) -> text.append(LABEL_SEPARATOR).append(key).append('=').append(value));
    return text.toString();
  }

  /** Parses a {@link #pattern}. */
  public static MachineChoice ofPattern(String text) {
    String[] parts = text.split(LABEL_SEPARATOR + "(?=[^ ]+=)", -1);
    SortedMap<String, String> labels = new TreeMap<>();
    Stream.of(parts)
        .skip(1)
        .map(part -> part.split("=", 2))
        .forEach(pair -> labels.put(pair[0], pair[1]));
    return new MachineChoice(false, List.of(parts[0].split(",", -1)), labels);
  }

  /** Returns the names of the members by key; in an open swarm, those of all known nodes. */
  private static SortedMap<Author, String> namesByKey(SwarmNode node) {
    SortedMap<Author, String> nameByKey = new TreeMap<>();
    Stream<Author> others =
        node.roster().isOpen()
            ? node.board().peers().stream().map(Peer::author)
            : node.roster().members().stream().map(Member::author);
    Stream.concat(Stream.of(node.self()), others)
        .forEach(machine -> nameByKey.put(machine, node.nameOf(machine)));
    return nameByKey;
  }

  private static List<Author> matching(String pattern, SortedMap<Author, String> nameByKey) {
    List<Author> found =
        nameByKey.keySet().stream()
            .filter(machine ->
                matches(pattern, nameByKey.get(machine)) || pattern.equals(machine.toString()))
            .sorted(Comparator.comparing(one -> nameByKey.get(one), NaturalOrder.NAMES))
            .toList();
    if (found.isEmpty()) {
      List<String> all = nameByKey.values().stream().sorted(NaturalOrder.NAMES).toList();
      throw new CallRefusal(
          Exit.USAGE,
          "no machine matches \"" + pattern + "\"",
          DidYouMean.of(pattern, all)
              .map(name -> "did you mean \"" + name + "\"?")
              .orElseGet(() -> "known: " + MessageCatalog.joinNames(all)));
    }
    return found;
  }

  /**
   * Matches a name against a shell-style glob. A regular expression could take exponential time on
   * the driver thread.
   */
  static boolean matches(String pattern, String name) {
    int patternIndex = 0;
    int star = -1;
    int backtrackIndex = 0;
    for (int nameIndex = 0; nameIndex < name.length(); ) {
      char wanted = patternIndex < pattern.length() ? pattern.charAt(patternIndex) : 0;
      if (wanted == '*') {
        star = patternIndex++;
        backtrackIndex = nameIndex;
      } else if (wanted == '?' || wanted == name.charAt(nameIndex)) {
        patternIndex++;
        nameIndex++;
      } else if (star >= 0) {
        patternIndex = star + 1;
        nameIndex = ++backtrackIndex;
      } else {
        return false;
      }
    }
    return pattern
        .substring(Math.min(patternIndex, pattern.length()))
        .chars()
        .allMatch(rest -> rest == '*');
  }
}
