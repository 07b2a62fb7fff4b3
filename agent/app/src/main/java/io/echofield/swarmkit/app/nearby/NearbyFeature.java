package io.echofield.swarmkit.app.nearby;

import static io.echofield.swarmkit.link.LinkThread.monoMillis;

import io.echofield.swarmkit.api.node.LinkList;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.links.Contact;
import io.echofield.swarmkit.app.links.LinkModule;
import io.echofield.swarmkit.app.membership.Identity;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.OwnLinks;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.text.NaturalOrder;
import io.echofield.swarmkit.core.time.TokenBucket;
import io.echofield.swarmkit.driver.AfterCommitHook;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.link.nearby.Broadcasts;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.machine.KernelFiles;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a node with the consent {@code nearby} sync with members on its local networks, and adds
 * them to {@code link.list}. One thread receives announcements and polls the node in between.
 */
public final class NearbyFeature implements Feature {
  private static final Logger LOG = LoggerFactory.getLogger(NearbyFeature.class);

  /**
   * Interval between scans of the machine's networks; a cut-off node scans at every poll. Also the
   * poll interval of an idle node, so it must be shorter than {@link Contact#CUT_OFF_AFTER_MILLIS}.
   */
  private static final long NETWORK_SCAN_MILLIS = 10_000;

  private static final int FILE_BYTES_MAX = Neighbours.CARRIED_MEMBERS_MAX * (2 * Author.BYTES + 1);
  private static final Pattern KEY_ID = Pattern.compile("[0-9a-f]{" + 2 * Author.BYTES + "}");

  // Set at construction.
  private final Settings settings;
  private final Identity identity;
  private final NodeDriver driver;
  private final LinkModule links;
  private final IntSupplier brokerPort;
  private final Path carriedFile;
  private final Thread thread = Daemons.thread("neighbours", this::run);

  // Confined to the listener thread.
  /**
   * Rate limit for incoming announcements. Anybody on the network can send datagrams; 250 hubs send
   * 125 a second.
   */
  private final TokenBucket datagramLimiter = new TokenBucket(500, 250);

  private List<Author> carriedMembers = List.of();
  private final AnnouncementSchedule announcements = new AnnouncementSchedule();
  private long lastScanMillis;

  // Shared between threads.
  private volatile Optional<Broadcasts> socket = Optional.empty();
  private volatile boolean stopping;
  private volatile boolean cutOff;
  private volatile boolean idle;
  private volatile List<String> discoveredNames = List.of();
  private volatile List<NearbyFields.Unreachable> unreachable = List.of();
  private volatile String lastError = "";

  /**
   * Creates the feature. {@code brokerPort} supplies the port on which the node's broker listens
   * for other machines, or 0.
   */
  public NearbyFeature(
      Settings settings,
      Identity identity,
      NodeDriver driver,
      LinkModule links,
      IntSupplier brokerPort) {
    this.settings = settings;
    this.identity = identity;
    this.driver = driver;
    this.links = links;
    this.brokerPort = brokerPort;
    this.carriedFile = settings.dataDir().resolve("carried");
  }

  @Override
  public void start() {
    thread.start();
  }

  private void run() {
    carriedMembers = readCarried();
    Neighbours neighbours =
        new Neighbours(
            new Contact(Contact.regularLinks(settings).or(OwnLinks::isShared)),
            settings.links().stream().anyMatch(link -> link.tariff().isPresent()),
            carriedMembers,
            (member, taken) -> NeighbourLinks.name(settings, taken),
            monoMillis());
    NeighbourLinks neighbourLinks =
        new NeighbourLinks(
            settings,
            identity,
            driver,
            links,
            from -> socket.filter(open -> open.isNeighbour(from)).isPresent());
    driver.addHook(AfterCommitHook.of((node, now) -> neighbours.trackContact(node, monoMillis())));
    lastScanMillis = monoMillis() - NETWORK_SCAN_MILLIS;
    while (!stopping) {
      try {
        if (socket.isEmpty()) {
          socket = Optional.of(new Broadcasts());
        }
        poll(neighbours, neighbourLinks, socket.get());
        lastError = "";
        listen(neighbours, socket.get());
      } catch (IOException | AgentException | RuntimeException e) {
        onFailure(e);
      }
    }
    socket.ifPresent(Broadcasts::close);
  }

  private void onFailure(Exception e) {
    String reason =
        (socket.isEmpty() ? "cannot listen on UDP port " + Broadcasts.PORT + ": " : "")
            + e.getMessage();
    if (!stopping && !reason.equals(lastError)) {
      LOG.warn("nearby=failed reason=\"{}\"", reason);
    }
    lastError = reason;
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(Neighbours.POLL_MILLIS));
  }

  private void poll(Neighbours neighbours, NeighbourLinks neighbourLinks, Broadcasts network)
      throws IOException, AgentException {
    long now = monoMillis();
    int broker = brokerPort.getAsInt();
    if (cutOff || now - lastScanMillis >= NETWORK_SCAN_MILLIS) {
      lastScanMillis = now;
      if (network.refresh()) {
        announcements.onNewAddress();
      }
    }
    List<NearbyFields.Unreachable> logged = unreachable;
    Neighbours.Step step =
        driver
            .query(node -> {
              discoveredNames =
                  neighbours.announcedMembers().stream()
                      .map(node::nameOf)
                      .sorted(NaturalOrder.NAMES)
                      .toList();
              Neighbours.Step next = neighbours.poll(node, broker != 0, now);
              idle = neighbours.isIdle(now);
              unreachable = neighbours.unreachable(node, now);
              return next;
            })
            .join();
    for (NearbyFields.Unreachable one : unreachable) {
      if (!logged.contains(one)) {
        LOG.warn(
            "nearby=unreachable node={} host={} tcp_port={}", one.node(), one.host(), one.port());
      }
    }
    if (step.hubOpen() != cutOff) {
      cutOff = step.hubOpen();
      LOG.info("nearby={}", cutOff ? "cut-off" : "connected");
    }
    // Set the carried members at every poll, because a rebuilt core loses the list.
    if (!step.carriedMembers().isEmpty() || !carriedMembers.isEmpty() || cutOff) {
      driver.setRelayedMembers(step.carriedMembers());
    }
    Optional<HubAnnouncement> announcement = neighbourLinks.apply(step, broker);
    if (announcements.pollDue(announcement, now)) {
      network.send(from ->
          announcement
              .get()
              .toSignedDatagram(identity.signer(), identity.swarm().swarmId(), bytes(from)));
    }

    if (!step.carriedMembers().equals(carriedMembers)) {
      carriedMembers = step.carriedMembers();
      writeCarried();
    }
  }

  /** Receives announcements until the next poll is due. A new hub brings that poll forward. */
  private void listen(Neighbours neighbours, Broadcasts network) throws IOException {
    long end = monoMillis() + (idle ? NETWORK_SCAN_MILLIS : Neighbours.POLL_MILLIS);
    for (long now = monoMillis(); now < end; now = monoMillis()) {
      Optional<Broadcasts.Datagram> datagram = network.receive((int) (end - now));
      if (datagram.isPresent() && onDatagram(datagram.get(), neighbours)) {
        announcements.onNewHub(monoMillis());
        // Wait briefly for the same hub's announcements from its other addresses.
        end = Math.min(end, monoMillis() + Neighbours.POLL_MILLIS / 10);
      }
    }
  }

  private boolean onDatagram(Broadcasts.Datagram datagram, Neighbours neighbours) {
    Optional<HubAnnouncement> announcement =
        HubAnnouncement.read(datagram.content())
            .filter(read ->
                !read.member().equals(identity.signer().author())
                    && datagramLimiter.tryAcquire(1, monoMillis()));
    SwarmId swarm = identity.swarm().swarmId();
    boolean valid =
        announcement
            .flatMap(read -> driver.query(node -> node.roster().member(read.member())).join())
            .filter(member ->
                HubAnnouncement.isSigned(
                    datagram.content(), member.publicKey(), swarm, bytes(datagram.from())))
            .isPresent();
    Neighbours.HubAddress place =
        new Neighbours.HubAddress(datagram.network(), datagram.from().getHostAddress());
    long now = monoMillis();
    return valid
        && driver.query(node -> neighbours.onAnnouncement(announcement.get(), place, now)).join();
  }

  private static Bytes bytes(InetAddress address) {
    return Bytes.copyOf(address.getAddress());
  }

  /**
   * Reads the members whose reports this node carries. The list is stored because a mobile node is
   * often switched off before it reaches the base.
   */
  private List<Author> readCarried() {
    return KernelFiles.readText(carriedFile, FILE_BYTES_MAX).stream()
        .flatMap(String::lines)
        .filter(KEY_ID.asMatchPredicate())
        .map(id -> new Author(Bytes.ofHex(id)))
        .toList();
  }

  private void writeCarried() throws IOException {
    String text =
        carriedMembers.stream()
            .map(member -> member.bytes().hex() + "\n")
            .collect(Collectors.joining());
    AtomicFile.write(
        carriedFile.resolveSibling("carried.new"),
        carriedFile,
        text.getBytes(StandardCharsets.US_ASCII));
  }

  @Override
  public Optional<Record> extraFields(Record answer) {
    if (!(answer instanceof LinkList)) {
      return Optional.empty();
    }
    List<String> networks = socket.map(Broadcasts::networks).orElse(List.of());
    return Optional.of(
        new NearbyFields(
            Optional.of(
                new NearbyFields.Search(
                    cutOff, networks, discoveredNames, lastError, unreachable))));
  }

  /**
   * Stops the search. Existing links stay open, because the node owns them, but none is added after
   * this returns.
   */
  @Override
  public void stop() {
    stopping = true;
    socket.ifPresent(Broadcasts::close);
    LockSupport.unpark(thread);
    Daemons.awaitEnd(thread, Neighbours.POLL_MILLIS);
  }
}
