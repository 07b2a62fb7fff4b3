package io.echofield.swarmkit.app.links;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.BrokerFactory;
import io.echofield.swarmkit.app.BrokerSetting;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.membership.Admissions;
import io.echofield.swarmkit.app.membership.TakeoverWindow;
import io.echofield.swarmkit.app.membership.ToolAccounts;
import io.echofield.swarmkit.app.membership.keys.Invitation;
import io.echofield.swarmkit.app.membership.keys.Invitations;
import io.echofield.swarmkit.app.refusal.RefusalMapper;
import io.echofield.swarmkit.broker.BrokerAccess;
import io.echofield.swarmkit.broker.BrokerAccess.ToolAccount;
import io.echofield.swarmkit.broker.BrokerEndpoints;
import io.echofield.swarmkit.broker.BrokerSettings;
import io.echofield.swarmkit.broker.LocalClient;
import io.echofield.swarmkit.broker.TlsListener;
import io.echofield.swarmkit.broker.UnknownLogins;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.machine.network.PortUser;
import io.echofield.swarmkit.security.BrokerCertificate;
import io.echofield.swarmkit.security.KeyException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the node's own broker: its addresses, its certificate, and who may log in.
 *
 * <p>Its own thread checks every second whether roster, invitations or accounts changed, and every
 * minute whether the machine has new addresses.
 */
public final class BrokerHost implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BrokerHost.class);
  private static final long POLL_SECONDS = 1;
  private static final int POLLS_PER_ADDRESS_CHECK = 60;

  // Set at construction.
  private final NodeId name;
  private final BrokerRunner runner;
  private final NodeDriver driver;
  private final Supplier<Bytes> accountKey;
  private final Invitations invitations;
  private final ToolAccounts tools;
  private final List<ToolAccount> localClientAccounts;
  private final Optional<BrokerCertificate> certificate;
  private final Optional<Integer> tlsPort;
  private final List<Integer> ports;
  private final TakeoverWindow takeover;
  private final ScheduledExecutorService watcher;

  // Confined to the watcher thread.
  private int pollCount;

  private BrokerHost(
      Settings settings,
      NodeDriver driver,
      Supplier<Bytes> accountKey,
      Admissions admissions,
      BrokerFactory factory,
      BrokerSlot slot,
      List<LocalClient> clients)
      throws AgentException {
    NodeFolders folders = new NodeFolders(settings.dataDir());
    BrokerSetting wanted = settings.broker();
    this.name = settings.nodeId();
    this.driver = driver;
    this.accountKey = accountKey;
    this.invitations = admissions.invitations();
    this.tools = admissions.toolAccounts();
    this.localClientAccounts = clients.stream().map(LocalClient::account).toList();
    this.certificate =
        wanted.tls().isPresent() ? Optional.of(certificate(folders)) : Optional.empty();
    this.takeover = TakeoverWindow.read(folders.keys());
    this.tlsPort = wanted.tls().map(HostPort::port);
    this.ports =
        Stream.concat(tlsPort.stream(), Stream.of(wanted.plain().port()))
            .filter(port -> port > 0)
            .toList();
    this.runner =
        slot.run(
            new BrokerSettings(
                wanted.plain().host(),
                wanted.plain().port(),
                folders.broker(),
                settings.topicRoot(),
                wanted.anonymous(),
                certificate.map(key ->
                    new TlsListener(
                        wanted.tls().orElseThrow().host(),
                        wanted.tls().orElseThrow().port(),
                        key.keyStore(),
                        key.password())),
                wanted.insecure(),
                access()),
            factory);
    this.watcher = Daemons.timer("broker-watch");
  }

  /**
   * Starts the broker in the background, or reuses the running broker held by the slot.
   *
   * @param clients the components of this agent that connect to the broker
   * @throws AgentException if this program has no broker, or its key cannot be used
   */
  public static BrokerHost start(
      Settings settings,
      LinkModule links,
      NodeDriver driver,
      Supplier<Bytes> accountKey,
      Admissions admissions,
      Optional<BrokerFactory> brokers,
      BrokerSlot slot,
      List<LocalClient> clients)
      throws AgentException {
    if (brokers.isEmpty()) {
      throw new AgentException(
          Exit.CONFIG, "this build of the agent has no embedded broker", "broker.enabled: false");
    }
    BrokerHost host =
        new BrokerHost(settings, driver, accountKey, admissions, brokers.get(), slot, clients);
    CompletableFuture<Void> unusedLink =
        host.runner.listening().thenAccept(endpoints -> host.connect(endpoints, links, clients));
    var _ =
        host.watcher.scheduleWithFixedDelay(
            host::poll, POLL_SECONDS, POLL_SECONDS, TimeUnit.SECONDS);
    return host;
  }

  private void connect(BrokerEndpoints endpoints, LinkModule links, List<LocalClient> clients) {
    if (watcher.isShutdown()) {
      return; // The node was restarted while the broker was starting.
    }
    try {
      driver.addLink(links.localLink(endpoints.host(), endpoints.port()));
      clients.forEach(client ->
          client.connect().accept(LinkModule.connectableHost(endpoints.host()), endpoints.port()));
    } catch (RuntimeException e) {
      LOG.error("broker link=broken reason=\"{}\"", e.toString(), e);
    }
  }

  /** Returns the certificate of this node's servers, renewed for all its addresses. */
  public static BrokerCertificate certificate(NodeFolders folders) throws AgentException {
    try {
      BrokerCertificate certificate = BrokerCertificate.loadOrCreate(folders.keys());
      certificate.renew(certificateNames());
      return certificate;
    } catch (KeyException e) {
      throw RefusalMapper.toAgentException(e);
    }
  }

  /**
   * Returns the names and addresses by which other machines and containers may reach this machine.
   */
  static SortedSet<String> certificateNames() {
    SortedSet<String> names = new TreeSet<>(OwnAddresses.withBridges());
    String host = Surroundings.ofThisProcess().hostName();
    names.add(host);
    names.add(host + ".local");
    return names;
  }

  /** Returns the certificate of the listener for other machines; empty if there is none. */
  public Optional<BrokerCertificate> certificate() {
    return certificate;
  }

  /**
   * Returns the links by which members reach this broker; empty if it does not listen for other
   * machines.
   */
  public List<String> links() {
    return certificate
        .map(key -> OwnAddresses.links("mqtts", tlsPort.orElseThrow(), key.pin()))
        .orElse(List.of());
  }

  /** Returns the endpoints, or a {@code BrokerException} if the first attempt failed. */
  public CompletableFuture<BrokerEndpoints> firstStart() {
    return runner.firstStart();
  }

  /** Whether the broker is starting, for the first time or again. */
  public boolean isStarting() {
    return !runner.firstStart().isDone() || runner.isRestarting();
  }

  /** Returns why the last start failed; empty while the broker starts or runs. */
  public Optional<Exception> failure() {
    return runner.failure();
  }

  /** Returns whether other machines can log in now or soon. */
  public boolean acceptsRemoteClients() {
    return tlsPort.isPresent() && !runner.hasFailed();
  }

  /**
   * Returns the port and pin that other machines use; empty until the broker listens for remote
   * connections.
   */
  public Optional<NearbyBrokers.OwnBroker> remoteEndpoint() {
    if (!runner.listening().isDone()) {
      return Optional.empty();
    }
    if (certificate.isPresent()) {
      return tlsPort.map(port -> new NearbyBrokers.OwnBroker(port, certificate.get().pin()));
    }
    BrokerEndpoints plain = runner.listening().join();
    return HostPort.isLoopback(plain.host())
        ? Optional.empty()
        : Optional.of(new NearbyBrokers.OwnBroker(plain.port(), Bytes.EMPTY));
  }

  /** Returns the latest topics on which messages of a tool's account were dropped. */
  public List<String> droppedTopics(String account) {
    return runner.droppedTopics(account);
  }

  public UnknownLogins unknownLogins() {
    return runner.unknownLogins();
  }

  /** Returns a human-readable status of the broker. */
  public String statusText() {
    if (tlsPort.isPresent() && !runner.hasFailed()) {
      return "port " + tlsPort.get() + " for members, " + runner.statusText();
    }
    return runner.statusText();
  }

  /**
   * Returns why the broker is not running and what to do; empty if there is nothing to report.
   * Reads system files, so do not call it on the driver thread.
   */
  public Optional<Reason> problem() {
    Optional<Exception> failure = runner.failure();
    if (failure.isEmpty() && !runner.isRestarting()) {
      return Optional.empty();
    }
    for (int port : ports) {
      Optional<PortUser> user = PortUser.of(port).filter(one -> !isStarting(one));
      if (user.isPresent()) {
        return Optional.of(BrokerFault.portInUse(port, user.get()));
      }
    }
    return failure.map(BrokerFault::of);
  }

  /** Returns whether the port is held by this broker's own process, which is still starting. */
  private static boolean isStarting(PortUser user) {
    return ProcessHandle.of(user.pid())
        .flatMap(ProcessHandle::parent)
        .filter(ProcessHandle.current()::equals)
        .isPresent();
  }

  /** Applies any change of the broker's accounts immediately. */
  public synchronized void refreshAccess() {
    runner.updateAccess(access());
  }

  private void poll() {
    try {
      takeover.recordAdmitted(unknownLogins());
      refreshAccess();
      if (++pollCount % POLLS_PER_ADDRESS_CHECK == 0 && certificate.isPresent()) {
        certificate.get().renew(certificateNames());
      }
    } catch (CompletionException e) {
      // The store is down or the node has stopped: no new client can log in until it is back.
    } catch (KeyException | RuntimeException e) {
      LOG.warn("broker certificate-or-accounts=unchanged reason=\"{}\"", e.getMessage());
    }
  }

  private BrokerAccess access() {
    long now = System.currentTimeMillis();
    List<BrokerAccess.Invited> invited = new ArrayList<>();
    RosterSnapshot roster =
        driver.query(node -> RosterSnapshot.of(node.roster(), node.self(), name)).join();
    // A node that was removed from the swarm can no longer admit invited machines.
    String closed = roster.selfRemoved() ? Invitation.EndReason.WITHDRAWN.text() : "";
    for (Invitation each : invitations.allowedToLogIn(now)) {
      invited.add(new BrokerAccess.Invited(Optional.empty(), each.accountKey(), closed));
    }
    for (Invitation each : invitations.refusedAtLogin(now)) {
      String over = each.endReason(now).map(Invitation.EndReason::text).orElse("");
      invited.add(new BrokerAccess.Invited(Optional.empty(), each.accountKey(), over));
    }
    if (takeover.isOpen(driver, now)) {
      invited.add(new BrokerAccess.Invited(Optional.empty(), Bytes.EMPTY));
    }
    List<ToolAccount> accounts = new ArrayList<>(tools.all());
    accounts.addAll(localClientAccounts);
    return new BrokerAccess(
        accountKey.get(),
        roster.members(),
        roster.open(),
        invited,
        accounts,
        roster.removed(),
        roster.awaitsRoster());
  }

  /**
   * A snapshot of the roster data that determines which nodes may log in to the broker.
   *
   * @param selfRemoved whether this node was removed
   * @param awaitsRoster whether this node has joined, but has not received its admission yet
   */
  record RosterSnapshot(
      SortedMap<NodeId, Bytes> members,
      boolean open,
      List<BrokerAccess.Removed> removed,
      boolean selfRemoved,
      boolean awaitsRoster) {
    static RosterSnapshot of(RosterState roster, Author self, NodeId ownName) {
      List<BrokerAccess.Removed> removed =
          roster.revoked().keySet().stream()
              .map(roster::formerMember)
              .flatMap(Optional::stream)
              .map(former -> new BrokerAccess.Removed(former.name(), former.publicKey()))
              .toList();
      SortedMap<NodeId, Bytes> members = new TreeMap<>();
      roster.members().forEach(member -> members.put(member.name(), member.publicKey()));
      boolean selfRemoved = roster.revoked().containsKey(self);
      boolean awaitsRoster = !roster.isOpen() && !selfRemoved && roster.member(self).isEmpty();
      if (awaitsRoster) {
        // Over a slow line, the roster arrives long after the broker has started.
        members.putIfAbsent(ownName, roster.publicKey(self).orElseThrow());
      }
      return new RosterSnapshot(members, roster.isOpen(), removed, selfRemoved, awaitsRoster);
    }
  }

  /** Stops watching. The broker runs until its {@link BrokerSlot} stops it. */
  @Override
  public void close() {
    takeover.recordAdmitted(unknownLogins());
    watcher.shutdownNow();
  }
}
