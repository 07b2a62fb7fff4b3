package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Author;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares the recipients of the newest swarm key with the members (K-21). They differ if an
 * authority changed the roster while its copy of the roster was incomplete.
 *
 * @param membersWithoutKey members that do not have the key
 * @param consistent whether the newest key is unique and is held by exactly the current members
 */
public record KeyHolders(List<Author> membersWithoutKey, boolean consistent) {
  static final KeyHolders CONSISTENT = new KeyHolders(List.of(), true);

  /** Identifies a roster change by its version and the authority's log epoch. */
  private record Change(int version, long epoch) {}

  /**
   * Compares key recipients and members, given all roster items since the first version with the
   * newest key.
   */
  static KeyHolders of(List<Entry> items, RosterState roster) {
    Comparator<Change> byEpoch = Comparator.comparingLong(Change::epoch);
    TreeMap<Change, Set<Author>> recipientsByChange =
        new TreeMap<>(byEpoch.thenComparingInt(Change::version));
    Set<Change> admissions = new TreeSet<>(recipientsByChange.comparator());
    for (Entry entry : items) {
      Body.RosterItem body = (Body.RosterItem) entry.body();
      Change change = new Change(body.version(), Integer.toUnsignedLong(entry.log().epoch()));
      if (body.item() instanceof Body.RosterItem.Member && body.items() == 2) {
        admissions.add(change); // Admitting a member passes on an existing key.
      } else if (body.item() instanceof Body.RosterItem.WrappedKey key
          && key.keyVersion() == roster.keyVersion()
          && body.version() <= roster.version()
          && !roster.isAuthority(key.member())) {
        recipientsByChange.computeIfAbsent(change, any -> new TreeSet<>()).add(key.member());
      }
    }
    List<Change> rotations =
        recipientsByChange.keySet().stream().filter(one -> !admissions.contains(one)).toList();
    if (rotations.isEmpty()) {
      // The key is the initial one, or the roster version that created it has not arrived.
      return CONSISTENT;
    }
    Set<Author> holders = new TreeSet<>(recipientsByChange.get(rotations.getLast()));
    if (rotations.size() == 1) {
      recipientsByChange.values().forEach(holders::addAll);
    }
    List<Author> members = roster.members().stream().map(Member::author).toList();
    List<Author> membersWithoutKey =
        members.stream().filter(member -> !holders.contains(member)).toList();
    return new KeyHolders(
        membersWithoutKey,
        rotations.size() == 1 && membersWithoutKey.isEmpty() && holders.size() == members.size());
  }
}
