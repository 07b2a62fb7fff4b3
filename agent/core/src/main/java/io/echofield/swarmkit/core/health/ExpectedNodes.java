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
  private Predicate<Author> hasEntries = author -> false;
  private SortedSet<String> removedNames = new TreeSet<>();

  // State derived from the configuration.
  private final SortedMap<NodeId, Long> expectedSinceByName = new TreeMap<>();

  void expect(Collection<NodeId> names, long nowWallMillis) {
    names.forEach(name -> expectedSinceByName.putIfAbsent(name, nowWallMillis));
  }

  void setMembers(SortedMap<Author, EnrolledMember> others, Predicate<Author> writers) {
    members = new TreeMap<>(others);
    hasEntries = writers;
  }

  void setRemovedNames(SortedSet<String> names) {
    removedNames = new TreeSet<>(names);
  }

  void onClockStep(ClockStep step) {
    expectedSinceByName.replaceAll((name, since) -> step.adjust(since));
  }

  boolean isMember(Author author) {
    return members.containsKey(author);
  }

  /**
   * Returns the expected nodes that have never been seen.
   *
   * @param wasSeen whether anything was received from a member
   * @param wasNameSeen whether anything was received from a node of this name
   */
  List<PeerView> views(
      Predicate<Author> wasSeen, Predicate<String> wasNameSeen, long nowWallMillis) {
    List<PeerView> views = new ArrayList<>();
    SortedSet<String> listed = new TreeSet<>(removedNames);
    for (Author author : members.keySet()) {
      listed.add(members.get(author).name());
      if (!wasSeen.test(author)) {
        view(author, nowWallMillis).ifPresent(views::add);
      }
    }
    expectedSinceByName.forEach((name, since) -> {
      if (!listed.contains(name.text()) && !wasNameSeen.test(name.text())) {
        String reason = "expected, but nothing was ever received from it";
        views.add(silentView(name.text(), reason, since, Optional.empty()));
      }
    });
    return views;
  }

  /** Returns the view of a member that has never been seen; empty if the author is not a member. */
  Optional<PeerView> view(Author author, long nowWallMillis) {
    String reason =
        hasEntries.test(author)
            ? "a member that has sent ledger entries but no health report"
            : "a member, but nothing was ever received from it";
    return Optional.ofNullable(members.get(author))
        .map(member ->
            silentView(
                member.name(),
                reason,
                // Another node's clock may be ahead of this one's.
                Math.min(member.sinceWallMillis(), nowWallMillis),
                Optional.of(author)));
  }

  private static PeerView silentView(
      String name, String reason, long since, Optional<Author> author) {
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
