package io.echofield.swarmkit.core.health;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.time.ClockStep;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The nodes that belong to this swarm, by its roster or by the configuration, whether or not
 * anything was received from them.
 */
final class ExpectedNodes {
  // State derived from the roster.
  private SortedMap<Author, EnrolledMember> members = new TreeMap<>();
  private Predicate<Author> writes = author -> false;
  private SortedSet<String> removedNames = new TreeSet<>();

  // State derived from the configuration.
  private final SortedMap<NodeId, Long> expectedSince = new TreeMap<>();

  void expect(Collection<NodeId> names, long nowWallMillis) {
    names.forEach(name -> expectedSince.putIfAbsent(name, nowWallMillis));
  }

  void members(SortedMap<Author, EnrolledMember> others, Predicate<Author> writers) {
    members = new TreeMap<>(others);
    writes = writers;
  }

  void removed(SortedSet<String> names) {
    removedNames = new TreeSet<>(names);
  }

  void clockSet(ClockStep step) {
    expectedSince.replaceAll((name, since) -> step.moved(since));
  }

  boolean isMember(Author author) {
    return members.containsKey(author);
  }

  /**
   * Returns the expected nodes that have never been seen.
   *
   * @param heard whether anything was received from a member
   * @param heardName whether anything was received from a node of this name
   */
  List<PeerView> views(Predicate<Author> heard, Predicate<String> heardName, long nowWallMillis) {
    List<PeerView> views = new ArrayList<>();
    SortedSet<String> listed = new TreeSet<>(removedNames);
    for (Author author : members.keySet()) {
      listed.add(members.get(author).name());
      if (!heard.test(author)) {
        view(author, nowWallMillis).ifPresent(views::add);
      }
    }
    expectedSince.forEach(
        (name, since) -> {
          if (!listed.contains(name.text()) && !heardName.test(name.text())) {
            String reason = "expected, but nothing was ever received from it";
            views.add(silent(name.text(), reason, since, Optional.empty()));
          }
        });
    return views;
  }

  /** Returns the view of a member that has never been seen; empty if the author is not a member. */
  Optional<PeerView> view(Author author, long nowWallMillis) {
    String reason =
        writes.test(author)
            ? "a member whose entries arrive, but no health report"
            : "a member, but nothing was ever received from it";
    return Optional.ofNullable(members.get(author))
        .map(
            member ->
                silent(
                    member.name(),
                    reason,
                    // Another node's clock may be ahead of this one's.
                    Math.min(member.sinceWallMillis(), nowWallMillis),
                    Optional.of(author)));
  }

  private static PeerView silent(String name, String reason, long since, Optional<Author> author) {
    return new PeerView(
        name,
        PeerState.SILENT,
        reason,
        since,
        author,
        Optional.empty(),
        Optional.empty(),
        false,
        0L);
  }
}
