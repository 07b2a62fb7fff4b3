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
   * poll interval of an idle node, so it must be shorter than {@link Contact#LOST_MILLIS}.
   */
  private static final long NETWORKS_MILLIS = 10_000;

  private static final int FILE_BYTES_MAX = Neighbours.CARRIED_MAX * (2 * Author.BYTES + 1);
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
  private final TokenBucket datagrams = new TokenBucket(500, 250);

  private List<Author> carried = List.of();
  private Optional<HubAnnouncement> announced = Optional.empty();
  private long announcedMillis;
  private long networksMillis;

  // Shared between threads.
  private volatile Optional<Broadcasts> socket = Optional.empty();
  private volatile boolean stopping;
  private volatile boolean cutOff;
  private volatile boolean quiet;
  private volatile List<String> heard = List.of();
  private volatile List<NearbyFields.Unreachable> unreachable = List.of();
  private volatile String fault = "";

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
    carried = readCarried();
    Neighbours neighbours =
        new Neighbours(
            new Contact(Contact.configured(settings).or(OwnLinks::isShared)),
            settings.links().stream().anyMatch(link -> link.tariff().isPresent()),
            carried,
            (member, taken) -> NeighbourLinks.name(settings, taken),
            monoMillis());
    NeighbourLinks own =
        new NeighbourLinks(
            settings,
            identity,
            driver,
            links,
            from -> socket.filter(open -> open.isNeighbour(from)).isPresent());
    driver.addHook(AfterCommitHook.following((node, now) -> neighbours.watch(node, monoMillis())));
    networksMillis = monoMillis() - NETWORKS_MILLIS;
    while (!stopping) {
      try {
        if (socket.isEmpty()) {
          socket = Optional.of(new Broadcasts());
        }
        look(neighbours, own, socket.get());
        fault = "";
        listen(neighbours, socket.get());
      } catch (IOException | AgentException | RuntimeException e) {
        failed(e);
      }
    }
    socket.ifPresent(Broadcasts::close);
  }

  private void failed(Exception e) {
    String reason =
        (socket.isEmpty() ? "cannot listen on UDP port " + Broadcasts.PORT + ": " : "")
            + e.getMessage();
    if (!stopping && !reason.equals(fault)) {
      LOG.warn("nearby=failed reason=\"{}\"", reason);
    }
    fault = reason;
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(Neighbours.LOOK_MILLIS));
  }

  private void look(Neighbours neighbours, NeighbourLinks own, Broadcasts network)
      throws IOException, AgentException {
    long now = monoMillis();
    int broker = brokerPort.getAsInt();
    if (cutOff || now - networksMillis >= NETWORKS_MILLIS) {
      networksMillis = now;
      network.refresh();
    }
    List<NearbyFields.Unreachable> logged = unreachable;
    Neighbours.Step step =
        driver
            .query(
                node -> {
                  heard =
                      neighbours.announced().stream()
                          .map(node::nameOf)
                          .sorted(NaturalOrder.NAMES)
                          .toList();
                  Neighbours.Step next = neighbours.look(node, broker != 0, now);
                  quiet = neighbours.isQuiet(now);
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
    if (step.open() != cutOff) {
      cutOff = step.open();
      LOG.info("nearby={}", cutOff ? "cut-off" : "connected");
    }
    // Set the carried members at every poll, because a rebuilt core loses the list.
    if (!step.carried().isEmpty() || !carried.isEmpty() || cutOff) {
      driver.carry(step.carried());
    }
    Optional<HubAnnouncement> notice = own.follow(step, broker);
    if (notice.isPresent()
        && (!notice.equals(announced) || now - announcedMillis >= Neighbours.NOTICE_MILLIS)) {
      announcedMillis = now;
      network.send(
          from -> notice.get().signed(identity.signer(), identity.swarm().swarmId(), bytes(from)));
    }
    announced = notice;
    if (!step.carried().equals(carried)) {
      carried = step.carried();
      writeCarried();
    }
  }

  /** Receives announcements until the next poll is due. A new hub brings that poll forward. */
  private void listen(Neighbours neighbours, Broadcasts network) throws IOException {
    long end = monoMillis() + (quiet ? NETWORKS_MILLIS : Neighbours.LOOK_MILLIS);
    for (long now = monoMillis(); now < end; now = monoMillis()) {
      Optional<Broadcasts.Heard> datagram = network.receive((int) (end - now));
      if (datagram.isPresent() && take(datagram.get(), neighbours)) {
        // Wait briefly for the same hub's announcements from its other addresses.
        end = Math.min(end, monoMillis() + Neighbours.LOOK_MILLIS / 10);
      }
    }
  }

  private boolean take(Broadcasts.Heard datagram, Neighbours neighbours) {
    Optional<HubAnnouncement> notice =
        HubAnnouncement.read(datagram.content())
            .filter(
                read ->
                    !read.member().equals(identity.signer().author())
                        && datagrams.take(1, monoMillis()));
    SwarmId swarm = identity.swarm().swarmId();
    boolean valid =
        notice
            .flatMap(read -> driver.query(node -> node.roster().member(read.member())).join())
            .filter(
                member ->
                    HubAnnouncement.isSigned(
                        datagram.content(), member.publicKey(), swarm, bytes(datagram.from())))
            .isPresent();
    Neighbours.Place place =
        new Neighbours.Place(datagram.network(), datagram.from().getHostAddress());
    long now = monoMillis();
    return valid && driver.query(node -> neighbours.heard(notice.get(), place, now)).join();
  }

  private static Bytes bytes(InetAddress address) {
    return Bytes.copyOf(address.getAddress());
  }

  /**
   * Reads the members whose reports this node carries. The list is stored because a mobile node is
   * often switched off before it reaches the base.
   */
  private List<Author> readCarried() {
    return KernelFiles.text(carriedFile, FILE_BYTES_MAX).stream()
        .flatMap(String::lines)
        .filter(KEY_ID.asMatchPredicate())
        .map(id -> new Author(Bytes.ofHex(id)))
        .toList();
  }

  private void writeCarried() throws IOException {
    String text =
        carried.stream().map(member -> member.bytes().hex() + "\n").collect(Collectors.joining());
    AtomicFile.write(
        carriedFile.resolveSibling("carried.new"),
        carriedFile,
        text.getBytes(StandardCharsets.US_ASCII));
  }

  @Override
  public Optional<Record> addition(Record answer) {
    if (!(answer instanceof LinkList)) {
      return Optional.empty();
    }
    List<String> networks = socket.map(Broadcasts::networks).orElse(List.of());
    return Optional.of(
        new NearbyFields(
            Optional.of(new NearbyFields.Search(cutOff, networks, heard, fault, unreachable))));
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
    Daemons.awaitEnd(thread, Neighbours.LOOK_MILLIS);
  }
}
