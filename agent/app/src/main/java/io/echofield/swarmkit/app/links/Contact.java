package io.echofield.swarmkit.app.links;

import io.echofield.swarmkit.app.HttpLinkSetting;
import io.echofield.swarmkit.app.LinkSetting;
import io.echofield.swarmkit.app.MqttLinkSetting;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.settings.links.BrokerSelection;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.OwnLinks;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether a node is cut off: its own links lead to no operator, or those of an operator to
 * nobody (N-7). Links that the node opens for that reason must not count, or the state would
 * oscillate.
 *
 * <p>The node's thread; times are monotonic milliseconds.
 */
public final class Contact {
  /** Longer than the restart of a base. */
  public static final long LOST_MILLIS = 20_000;

  /** A base that comes and goes must not make all nodes open and close links each time. */
  public static final long REGAINED_MILLIS = 120_000;

  private final Predicate<LinkName> own;

  private boolean begun;
  private boolean present;
  private long sinceMillis;
  private boolean cutOff;

  /** {@code own}: the links that count, unless they are radios. */
  public Contact(Predicate<LinkName> own) {
    this.own = own;
  }

  /** Returns whether a link is one over MQTT or HTTP that a node with these settings always has. */
  public static Predicate<LinkName> configured(Settings settings) {
    List<LinkName> names =
        settings.links().stream()
            .filter(link -> link instanceof MqttLinkSetting || link instanceof HttpLinkSetting)
            .map(LinkSetting::name)
            .toList();
    return link ->
        names.contains(link)
            || OwnLinks.has(link.text())
            || link.text().startsWith(BrokerSelection.PREFIX);
  }

  /** Follows the node; call every few seconds. */
  public void update(SwarmNode node, long nowMillis) {
    boolean member = node.roster().member(node.self()).isPresent();
    boolean now =
        !member
            || node.roster().members().size() < 2
            || wanted(node).anyMatch(one -> reaches(node, one));
    if (!begun || now != present) {
      begun = true;
      present = now;
      sinceMillis = nowMillis;
    }
    long lasted = nowMillis - sinceMillis;
    cutOff =
        member && (present ? cutOff && lasted < REGAINED_MILLIS : cutOff || lasted >= LOST_MILLIS);
  }

  /** Returns the members of which this node needs one. */
  public static Stream<Author> wanted(SwarmNode node) {
    boolean operates = node.ledger().operator(node.self());
    return node.roster().members().stream()
        .filter(member -> operates || member.may(Capability.OPERATOR))
        .map(Member::author)
        .filter(member -> !member.equals(node.self()));
  }

  /** Returns how many links are up that do not count. */
  public long otherLinks(SwarmNode node) {
    return node.links().stream().filter(link -> link.up() && !own.test(link.name())).count();
  }

  public boolean isCutOff() {
    return cutOff;
  }

  /** Whether the node has had contact ever since {@link #REGAINED_MILLIS} ago. */
  public boolean isSteady(long nowMillis) {
    return present && nowMillis - sinceMillis >= REGAINED_MILLIS;
  }

  /** Whether the node's own links lead to any member. */
  public boolean isLinked(SwarmNode node) {
    return node.links().stream()
        .filter(link -> link.up() && own.test(link.name()))
        .flatMap(link -> link.peers().stream())
        .anyMatch(peer -> hears(node, peer));
  }

  /** Whether a member's messages arrive on one of the node's own links. */
  public boolean hears(SwarmNode node, Author member) {
    return node.hopTo(member, link -> own.test(link) && !node.isRadio(link)).isPresent()
        && present(node, member).isPresent();
  }

  /** Whether a member is heard on one of the node's own links, or is behind one that is. */
  public boolean reaches(SwarmNode node, Author member) {
    return hears(node, member)
        || present(node, member).flatMap(PeerView::via).filter(via -> hears(node, via)).isPresent();
  }

  /** Returns the view of a member that is reachable in any way. */
  public static Optional<PeerView> present(SwarmNode node, Author member) {
    return node.board()
        .view(member, node.now().wallMillis())
        .filter(view -> view.state().isThere());
  }
}
