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
 * Decides whether a node is cut off: its regular links reach no operator or, if it is an operator,
 * no member (N-7). Fallback links that the node opens while cut off are ignored, or the state would
 * oscillate.
 *
 * <p>Confined to the driver thread. Times are monotonic milliseconds.
 */
public final class Contact {
  /**
   * Time without contact after which a node is cut off. Longer than a restart of the base takes.
   */
  public static final long CUT_OFF_AFTER_MILLIS = 20_000;

  /**
   * Time with contact after which a node is no longer cut off. Keeps a flapping base from making
   * all nodes open and close links each time.
   */
  public static final long RECOVERED_AFTER_MILLIS = 120_000;

  private final Predicate<LinkName> isRegularLink;

  private boolean initialised;
  private boolean hasContact;
  private long sinceMillis;
  private boolean cutOff;

  /**
   * Creates a tracker. {@code isRegularLink} selects the regular links; radio links never provide
   * contact.
   */
  public Contact(Predicate<LinkName> isRegularLink) {
    this.isRegularLink = isRegularLink;
  }

  /** Returns a predicate for the permanent MQTT and HTTP links of a node with these settings. */
  public static Predicate<LinkName> regularLinks(Settings settings) {
    List<LinkName> names =
        settings.links().stream()
            .filter(link -> link instanceof MqttLinkSetting || link instanceof HttpLinkSetting)
            .map(LinkSetting::name)
            .toList();
    return link -> names.contains(link) || isAutomatic(link);
  }

  /** Whether a link leads to this node's callers or to a discovered broker. */
  private static boolean isAutomatic(LinkName link) {
    return OwnLinks.isBuiltIn(link.text()) || link.text().startsWith(BrokerSelection.PREFIX);
  }

  /** Updates the contact state from the node. Call this every few seconds. */
  public void update(SwarmNode node, long nowMillis) {
    boolean member = node.roster().member(node.self()).isPresent();
    boolean inContact =
        !member
            || node.roster().members().size() < 2
            || contactTargets(node).anyMatch(one -> reaches(node, one));
    if (!initialised || inContact != hasContact) {
      initialised = true;
      hasContact = inContact;
      sinceMillis = nowMillis;
    }
    long lasted = nowMillis - sinceMillis;
    cutOff =
        member
            && (hasContact
                ? cutOff && lasted < RECOVERED_AFTER_MILLIS
                : cutOff || lasted >= CUT_OFF_AFTER_MILLIS);
  }

  /** Returns the members of which this node must reach at least one to have contact. */
  public static Stream<Author> contactTargets(SwarmNode node) {
    boolean operates = node.ledger().isOperator(node.self());
    return node.roster().members().stream()
        .filter(member -> operates || member.hasCapability(Capability.OPERATOR))
        .map(Member::author)
        .filter(member -> !member.equals(node.self()));
  }

  /** Returns the number of links that are up, excluding the regular links. */
  public long countFallbackLinks(SwarmNode node) {
    return node.links().stream()
        .filter(link -> link.up() && !isRegularLink.test(link.name()))
        .count();
  }

  public boolean isCutOff() {
    return cutOff;
  }

  /**
   * Returns whether the node has had uninterrupted contact for at least {@link
   * #RECOVERED_AFTER_MILLIS}.
   */
  public boolean isSteady(long nowMillis) {
    return hasContact && nowMillis - sinceMillis >= RECOVERED_AFTER_MILLIS;
  }

  /** Whether the node's regular links reach any member. */
  public boolean isLinked(SwarmNode node) {
    return node.links().stream()
        .filter(link -> link.up() && isRegularLink.test(link.name()))
        .flatMap(link -> link.peers().stream())
        .anyMatch(peer -> reachesDirectly(node, peer));
  }

  /** Whether a member's messages arrive on one of the node's regular links. */
  public boolean reachesDirectly(SwarmNode node, Author member) {
    return node.hopTo(member, link -> isRegularLink.test(link) && !node.isRadio(link)).isPresent()
        && viewIfReachable(node, member).isPresent();
  }

  /**
   * Returns whether a member is reachable over a regular link, directly or through another member.
   */
  public boolean reaches(SwarmNode node, Author member) {
    return reachesDirectly(node, member)
        || viewIfReachable(node, member)
            .flatMap(PeerView::via)
            .filter(via -> reachesDirectly(node, via))
            .isPresent();
  }

  /** Returns the view of a member that is reachable in any way. */
  public static Optional<PeerView> viewIfReachable(SwarmNode node, Author member) {
    return node.board()
        .view(member, node.now().wallMillis())
        .filter(view -> view.state().isReachable());
  }

  /**
   * Whether the node is linked, and not just to a van that may leave. Such a van calls this node,
   * or brings a broker along.
   *
   * @param operator a member whose direct contact always counts
   * @param intermittent whether even the node's configured links work only now and then
   */
  public boolean isLasting(SwarmNode node, Author operator, boolean intermittent) {
    if (node.ledger().isOperator(node.self()) || reachesDirectly(node, operator)) {
      return isLinked(node);
    }
    return !intermittent
        && new Contact(isRegularLink.and(link -> !isAutomatic(link))).isLinked(node);
  }
}
