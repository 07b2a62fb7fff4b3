package io.echofield.swarmkit.data.transport;

import io.echofield.swarmkit.api.DataUseSource;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.sync.Hop;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.link.Incoming;
import io.echofield.swarmkit.link.Link;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.wire.TransferMessage;
import io.echofield.swarmkit.wire.TransferMessage.Refusal;
import io.echofield.swarmkit.wire.TransferMessage.Request;
import io.echofield.swarmkit.wire.TransferWire;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Sends, receives and routes transfer messages. A request takes the link on which its addressee is
 * reachable; a reply takes the route of its request. Must not be called on the driver thread.
 */
public final class TransferRouter {
  /** How long a route is cached. */
  private static final long ROUTE_CACHE_MILLIS = 500;

  /** Minimum part size that a link must support to carry transfers. */
  private static final int PART_BYTES_MIN = 128;

  /** Maximum number of cached routes. Beyond it, the cache is cleared. */
  private static final int CACHED_ROUTES_MAX = 2_048;

  /**
   * A transfer must leave a tenth of a link's budget unused. Its overhead is estimated at an eighth
   * of its size.
   */
  private static final int BUDGET_RESERVE_DIVISOR = 10;

  private static final int OVERHEAD_DIVISOR = 8;

  // Set at construction.
  private final Author self;
  private final NodeId ownName;
  private final Supplier<NodeDriver> driver;
  private final TransferWire wire;
  private final DataUseSource dataUse;

  // Set before the first message.
  private final Map<StreamId.Kind, Consumer<TransferMessage>> handlerByKind =
      new EnumMap<>(StreamId.Kind.class);
  private Consumer<TransferMessage> forwarder = message -> {};

  private final Map<Author, CachedRoute> routeByNode = new ConcurrentHashMap<>();
  private final Map<Author, NextHop> returnHopByNode = new ConcurrentHashMap<>();

  /**
   * The next hop of a message. An empty link means this node itself.
   *
   * @param slow whether the route is known to include a slow link
   */
  public record NextHop(Optional<Link> link, NodeId next, boolean slow) {
    public int partBytesMax() {
      int room = link.map(TransferRouter::partBytes).orElse(Integer.MAX_VALUE);
      return Math.clamp(room, 1, TransferMessage.PART_BYTES_MAX);
    }

    /** Returns a request whose answer takes this hop. */
    Request adapt(Request request) {
      return request.over(
          partBytesMax(), slow || link.filter(one -> one.limits().paid()).isPresent());
    }
  }

  private record CachedRoute(Optional<NextHop> nextHop, long monoMillis) {}

  public TransferRouter(
      Author self,
      NodeId ownName,
      Supplier<NodeDriver> driver,
      TransferWire wire,
      DataUseSource dataUse) {
    this.self = self;
    this.ownName = ownName;
    this.driver = driver;
    this.wire = wire;
    this.dataUse = dataUse;
  }

  /** Sets the handlers of one kind of message for this node. Neither may block. */
  public void deliverTo(
      StreamId.Kind kind, Consumer<TransferMessage> requests, Consumer<TransferMessage> others) {
    handlerByKind.put(
        kind,
        message -> (message.content() instanceof Request ? requests : others).accept(message));
  }

  /** Sets the handler of messages for other nodes. It must not block. */
  public void forwardWith(Consumer<TransferMessage> handler) {
    forwarder = handler;
  }

  public Author self() {
    return self;
  }

  /** Handles a packet from a link. Never blocks. */
  public void onPacket(LinkName link, Incoming packet) {
    if (!packet.retained()
        && packet.writer().isPresent()
        && wire.decode(packet.payload()) instanceof Decoded.Accepted<TransferMessage> decoded) {
      TransferMessage message = decoded.value();
      link(link)
          .ifPresent(from ->
              put(
                  returnHopByNode,
                  message.from(),
                  new NextHop(Optional.of(from), packet.writer().get(), false)));
      deliver(message);
    }
  }

  private void deliver(TransferMessage message) {
    (message.to().equals(self) ? handlerByKind.get(StreamId.of(message).kind()) : forwarder)
        .accept(message);
  }

  private static int partBytes(Link link) {
    return TransferWire.partBytesMax(link.packetBytesMax());
  }

  private Optional<Link> link(LinkName name) {
    return link(name, driver.get());
  }

  private static Optional<Link> link(LinkName name, NodeDriver driver) {
    return driver.links().stream()
        .filter(link -> link.name().equals(name) && partBytes(link) >= PART_BYTES_MIN)
        .findFirst();
  }

  /**
   * Returns the first hop to a member on a link that carries transfers. Call on the driver thread.
   */
  public Optional<Hop> hop(Author to, SwarmNode core) {
    return hop(to, core, driver.get());
  }

  public static Optional<Hop> hop(Author to, SwarmNode core, NodeDriver driver) {
    return Hops.packetHop(to, core, name -> link(name, driver).isPresent());
  }

  /** Like {@link #hop}, but also tries a member that has not spoken since a link came up. */
  public static Optional<Hop> likelyHop(Author to, SwarmNode core, NodeDriver driver) {
    return Hops.likelyHop(to, core, name -> link(name, driver).isPresent());
  }

  /** Returns the route to a member; empty if no broker or HTTP link leads there. */
  public Optional<NextHop> routeTo(Author member) {
    if (member.equals(self)) {
      return Optional.of(new NextHop(Optional.empty(), ownName, false));
    }
    long now = LinkThread.monoMillis();
    CachedRoute known = routeByNode.get(member);
    if (known == null || now - known.monoMillis() > ROUTE_CACHE_MILLIS) {
      known =
          new CachedRoute(new NodeClient(driver.get()).query(core -> nextHop(member, core)), now);
      put(routeByNode, member, known);
    }
    return known.nextHop();
  }

  private Optional<NextHop> nextHop(Author member, SwarmNode core) {
    return likelyHop(member, core, driver.get())
        .filter(hop -> link(hop.link()).isPresent() && NodeId.isLegal(core.nameOf(hop.next())))
        .map(hop ->
            new NextHop(
                link(hop.link()), new NodeId(core.nameOf(hop.next())), core.isSlowToReach(member)));
  }

  /** Returns the route for a reply to a member. */
  public Optional<NextHop> returnRouteTo(Author member) {
    if (member.equals(self)) {
      return routeTo(member);
    }
    return Optional.ofNullable(returnHopByNode.get(member)).or(() -> routeTo(member));
  }

  private static <T> void put(Map<Author, T> map, Author key, T value) {
    if (map.size() > CACHED_ROUTES_MAX) {
      map.clear();
    }
    map.put(key, value);
  }

  /** Returns the refusal if the reply to a request may not use a metered link; empty if it may. */
  public Optional<Refusal> checkCost(NextHop nextHop, Request request) {
    if (request.length() == 0 || nextHop.link().filter(link -> link.limits().paid()).isEmpty()) {
      return Optional.empty();
    } else if (!request.paid()) {
      return Optional.of(Refusal.METERED);
    }
    long needed = request.missing() + request.missing() / OVERHEAD_DIVISOR;
    boolean overBudget =
        dataUse
            .usageOf(nextHop.link().get().name())
            .filter(use -> use.remainingBytes().isPresent())
            .filter(use ->
                use.remainingBytes().getAsLong() - needed
                    < use.tariff().orElseThrow().monthBytesMax() / BUDGET_RESERVE_DIVISOR)
            .isPresent();
    return overBudget ? Optional.of(Refusal.BUDGET) : Optional.empty();
  }

  /**
   * Returns an action that tries to send the message, and returns false if the link's queue is
   * full.
   */
  BooleanSupplier sendAttempt(NextHop nextHop, TransferMessage message) {
    if (nextHop.link().isEmpty()) {
      return () -> {
        deliver(message);
        return true;
      };
    }
    Bytes packet = wire.encode(message);
    return () -> nextHop.link().get().offerPacket(nextHop.next(), packet);
  }

  /** Sends a short message that is repeated if it is lost. */
  public void send(Optional<NextHop> nextHop, TransferMessage message) {
    var _ = nextHop.isPresent() && sendAttempt(nextHop.get(), message).getAsBoolean();
  }
}
