package io.echofield.swarmkit.feature.carry.van;

import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.data.cargo.Carriers;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.driver.Worker;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.TransferServices;
import io.echofield.swarmkit.feature.carry.parcel.CarrierStop;
import io.echofield.swarmkit.feature.carry.parcel.Depot;
import io.echofield.swarmkit.feature.carry.parcel.SignedParcel;
import io.echofield.swarmkit.feature.carry.parcel.Staging;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.wire.carry.CarryNote;
import io.echofield.swarmkit.wire.carry.ParcelRoute;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Searches for vans while this node has something to send, and runs a {@link CarrierStop} for each
 * van that invites it. Thread-safe.
 */
public final class VanStops implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(VanStops.class);

  /**
   * How often this node looks for vans while it has shipments. A van that arrives does not wait for
   * that.
   */
  private static final long SEARCH_MILLIS = 10_000;

  private static final long WAKE_MILLIS = 300;
  private static final long POLL_MILLIS = 2_000;

  /**
   * How many of the machines that have never delivered anything get the same data. Those that came
   * last are the most likely to leave.
   */
  private static final int COPIES_MAX = 3;

  private final FeatureContext node;
  private final TransferServices transfers;
  private final Depot depot;
  private final Worker timer = new Worker("van-search", this::run);
  private final Set<Author> invitedBy = ConcurrentHashMap.newKeySet();
  private final Map<Author, Visit> visits = new ConcurrentHashMap<>();
  private volatile boolean closed;

  // Confined to the timer's thread.
  private final Reminders searches = new Reminders();
  private long visitCount;

  private record Search(long session, Set<ParcelRoute> routes) {}

  public VanStops(FeatureContext node, TransferServices transfers, Depot depot) {
    this.node = node;
    this.transfers = transfers;
    this.depot = depot;
  }

  /** Looks at the shipments soon. Never blocks. */
  public void wake() {
    timer.schedule(WAKE_MILLIS);
  }

  /** Handles an invitation or an answer. Never blocks. */
  public void onNote(Author van, CarryNote note) {
    if (note.hasAnswer()) {
      Optional.ofNullable(visits.get(van)).ifPresent(visit -> visit.client.onAnswer(note));
    } else {
      invitedBy.add(van);
      timer.schedule(0);
    }
  }

  private void run() {
    Set<ParcelRoute> routes = Depot.routesOf(depot.waiting());
    if (!routes.isEmpty() || !invitedBy.isEmpty() || !visits.isEmpty()) {
      NearMembers near = node.client().query(core -> NearMembers.of(core, transfers));
      visits.forEach((van, visit) -> {
        if (!near.members().contains(van)) {
          visit.client.onLeft();
        }
      });
      for (Author van : List.copyOf(invitedBy)) {
        invitedBy.remove(van);
        if (near.members().contains(van)) {
          visit(van);
        }
      }
      search(near, routes);
    }
    if (!visits.isEmpty() || !depot.allShipments().isEmpty()) {
      timer.schedule(SEARCH_MILLIS);
    }
  }

  private void visit(Author van) {
    Visit running = visits.get(van);
    Member member = depot.facts().members().get(van);
    if (running != null) {
      running.invitations.release();
    } else if (member != null) {
      Visit visit = new Visit(member, ++visitCount);
      visits.put(van, visit);
      visit.thread.start();
    }
  }

  /** Asks each possible van about the routes that it has not accepted yet. */
  private void search(NearMembers near, Set<ParcelRoute> routes) {
    Map<Author, Search> open = new HashMap<>();
    for (Author van :
        node.client()
            .query(core ->
                near.members().stream().filter(member -> mayCarry(member, core)).toList())) {
      open.put(van, new Search(near.sessionByMember().get(van), routes));
    }
    for (Author van : searches.due(open, LinkThread.monoMillis())) {
      Set<ParcelRoute> asked = new HashSet<>(routes);
      Optional.ofNullable(visits.get(van)).ifPresent(visit -> asked.removeAll(visit.routes));
      VanClient.inLists(asked)
          .forEach(list ->
              transfers
                  .transport()
                  .send(
                      PieceTransport.Subject.CARRY,
                      van,
                      ProtoBytes.encode(CarryNote.newBuilder().setSearch(list).build())));
    }
  }

  private static boolean mayCarry(Author member, SwarmNode core) {
    return core.profile(member)
        .flatMap(NodeProfile::consent)
        .map(consent -> consent.accepts().stream().anyMatch(Carriers::isConsent))
        .orElse(true);
  }

  @Override
  public void close() {
    closed = true;
    timer.close();
    visits.values().forEach(visit -> visit.client.onLeft());
  }

  /** The thread of one van's stop. It ends when the van has left, or nothing is left to do. */
  private final class Visit {
    private final Member van;
    private final long number;
    private final VanClient client;
    private final Thread thread;
    private final Semaphore invitations = new Semaphore(0);
    private final Set<ParcelRoute> routes = ConcurrentHashMap.newKeySet();

    Visit(Member van, long number) {
      this.van = van;
      this.number = number;
      this.client =
          new VanClient(van, transfers.transport(), Staging.in(node.dataDir()), this::choose);
      this.thread = Daemons.thread("stop-" + van.name(), this::exchange);
    }

    private Set<ParcelRoute> choose(Set<ParcelRoute> accepted) {
      routes.addAll(accepted);
      return accepted.stream()
          .filter(route ->
              client.hasDelivered()
                  || route.getVia().equals(van.name().text())
                  || visits.values().stream()
                          .filter(other ->
                              other.number > number
                                  && other.client.roomBytes() >= SignedParcel.CONTENT_BYTES_MAX
                                  && other.routes.contains(route))
                          .count()
                      < COPIES_MAX)
          .collect(Collectors.toSet());
    }

    private void exchange() {
      try (client) {
        CarrierStop stop = new CarrierStop(client, depot, LinkThread::monoMillis);
        while (!closed && !client.hasLeft() && !stop.isIdle()) {
          stop.unload();
          stop.load();
          if (invitations.tryAcquire(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
            invitations.drainPermits();
            stop.checkAgain();
          }
        }
      } catch (IOException | RuntimeException e) {
        if (!closed) {
          LOG.info(
              "carrier={} state=interrupted reason=\"{}\"",
              van.name(),
              e instanceof IOException known ? FileErrors.of(known) : e.toString());
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } finally {
        visits.remove(van.author());
        if (!routes.isEmpty()) {
          visits.values().forEach(other -> other.invitations.release());
        }
      }
    }
  }
}
