package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.LinkName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Groups missing machines by cause: a broken link, or going silent at about the same time. */
public final class Absences {
  /** Machines that go silent within this time of each other are assumed to share a cause. */
  public static final long SAME_CAUSE_MILLIS = 60_000;

  /**
   * {@link #SAME_CAUSE_MILLIS} for radio links, where machines report every 15 minutes and a report
   * may be lost.
   */
  static final long SAME_CAUSE_RADIO_MILLIS = 30 * 60_000;

  private final LastLinks links;
  private final Predicate<LinkName> isLinkDown;

  /**
   * Creates an instance.
   *
   * @param isLinkDown whether a link has been down for longer than a brief interruption
   */
  public Absences(LastLinks links, Predicate<LinkName> isLinkDown) {
    this.links = links;
    this.isLinkDown = isLinkDown;
  }

  /**
   * Machines that are unreachable for the same reason.
   *
   * @param link the broken link that cuts them off; empty if no link explains it
   * @param machines ordered by the time at which they went silent
   */
  public record Group(Optional<LinkName> link, List<PeerView> machines) {
    public Group {
      machines = List.copyOf(machines);
    }
  }

  /**
   * Groups the missing machines. Groups behind a broken link come first, by link name; the others
   * follow by time.
   */
  public List<Group> groupByCause(List<PeerView> missing) {
    SortedMap<LinkName, List<PeerView>> cutOff = new TreeMap<>();
    List<PeerView> gone = new ArrayList<>();
    for (PeerView view : sortByTime(missing)) {
      links
          .of(view)
          .filter(isLinkDown)
          .map(link -> cutOff.computeIfAbsent(link, name -> new ArrayList<>()))
          .orElse(gone)
          .add(view);
    }
    List<Group> groups = new ArrayList<>();
    cutOff.forEach((link, views) -> groups.add(new Group(Optional.of(link), views)));
    groupByTime(gone).forEach(views -> groups.add(new Group(Optional.empty(), views)));
    return groups;
  }

  /** Whether two machines fell silent at about the same time. */
  boolean wentSilentTogether(PeerView one, PeerView other) {
    long apart = Math.abs(one.sinceWallMillis() - other.sinceWallMillis());
    boolean radio = links.isOnRadio(one) && links.isOnRadio(other);
    return apart <= (radio ? SAME_CAUSE_RADIO_MILLIS : SAME_CAUSE_MILLIS);
  }

  private List<List<PeerView>> groupByTime(List<PeerView> byTime) {
    List<List<PeerView>> groups = new ArrayList<>();
    for (PeerView view : byTime) {
      // Search all groups, not just the last, because radio and non-radio machines may be
      // interleaved.
      groups.stream()
          .filter(group -> isSameGroup(group.getLast(), view))
          .findFirst()
          .ifPresentOrElse(
              group -> group.add(view), () -> groups.add(new ArrayList<>(List.of(view))));
    }
    return groups;
  }

  /**
   * Whether two machines belong to one group. Members that have never reported form a separate
   * group, whenever they joined.
   */
  private boolean isSameGroup(PeerView one, PeerView other) {
    boolean never = one.peer().isEmpty();
    return never == other.peer().isEmpty() && (never || wentSilentTogether(one, other));
  }

  private static List<PeerView> sortByTime(List<PeerView> views) {
    return views.stream().sorted(Comparator.comparingLong(PeerView::sinceWallMillis)).toList();
  }
}
