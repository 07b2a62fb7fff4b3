package io.echofield.swarmkit.app.node;

import com.google.inject.Injector;
import com.google.inject.Key;
import com.google.inject.Stage;
import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.AgentInfo;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.node.AgentApi;
import io.echofield.swarmkit.api.problem.FleetHistory;
import io.echofield.swarmkit.api.problem.ProblemCode;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.BrokerFactory;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.ledger.FoldedTasksFile;
import io.echofield.swarmkit.app.links.BrokerHost;
import io.echofield.swarmkit.app.links.HubHost;
import io.echofield.swarmkit.app.links.NearbyBrokers;
import io.echofield.swarmkit.app.links.TaskNotices;
import io.echofield.swarmkit.app.membership.Admissions;
import io.echofield.swarmkit.app.membership.Authority;
import io.echofield.swarmkit.app.membership.Identity;
import io.echofield.swarmkit.app.membership.JoinResponder;
import io.echofield.swarmkit.app.membership.keys.ClosedSwarm;
import io.echofield.swarmkit.app.membership.roster.EnrolmentDispatcher;
import io.echofield.swarmkit.app.orders.OrderRegistry;
import io.echofield.swarmkit.app.plugins.Plugins;
import io.echofield.swarmkit.app.settings.explain.DryRunSettings;
import io.echofield.swarmkit.app.settings.stored.StoredSettings;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.feature.alerts.AlertService;
import io.echofield.swarmkit.feature.alerts.HeartbeatService;
import io.echofield.swarmkit.feature.alerts.NoticeDispatcher;
import io.echofield.swarmkit.feature.alerts.NoticeReport;
import io.echofield.swarmkit.feature.carry.BundleAuthor;
import io.echofield.swarmkit.feature.carry.CarryCalls;
import io.echofield.swarmkit.feature.carry.Inboxes;
import io.echofield.swarmkit.feature.events.CausesFile;
import io.echofield.swarmkit.feature.events.EventLogger;
import io.echofield.swarmkit.feature.history.HealthHistory;
import io.echofield.swarmkit.feature.history.HistoryExchange;
import io.echofield.swarmkit.feature.homeassistant.HomeAssistant;
import io.echofield.swarmkit.feature.pause.Pauses;
import io.echofield.swarmkit.feature.pause.SwarmPauseEnd;
import io.echofield.swarmkit.feature.shared.SharedFile;
import io.echofield.swarmkit.feature.shared.SharedSettingsService;
import io.echofield.swarmkit.feature.shared.SharedText;
import io.echofield.swarmkit.feature.traffic.TrafficCounter;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.remedy.KnownActions;
import io.echofield.swarmkit.store.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node inside an agent, from its keys to its links and its broker, as long as it belongs to one
 * swarm: an agent that changes its swarm stops one and starts another.
 */
public final class AgentNode implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AgentNode.class);
  private static final Key<Optional<BrokerFactory>> BROKERS = new Key<>() {};
  private static final long STOP_GRACE_MILLIS = 3_000;

  private final Identity identity;
  private final NodeDriver driver;
  private final AgentApi api;
  private final Admissions admissions;
  private final Authority authority;
  private final HealthHistory history;
  private final HistoryExchange histories;
  private final CarryCalls carry;
  private final Inboxes inboxes;

  /** Closes the parts that nobody asks for and that are independent of each other. */
  private final List<Runnable> closers = new ArrayList<>();

  private volatile Optional<BrokerHost> broker = Optional.empty();
  private Optional<NearbyBrokers> nearby = Optional.empty();
  private Optional<HubHost> hub = Optional.empty();
  private Optional<EventLogger> events = Optional.empty();
  private Optional<NoticeDispatcher> notices = Optional.empty();
  private Optional<HeartbeatService> alive = Optional.empty();
  private Optional<FoldedTasksFile> foldedTasks = Optional.empty();
  private volatile Optional<TrafficCounter> traffic = Optional.empty();
  private Optional<SharedSettingsService> shared = Optional.empty();
  private boolean running;

  /** Other ones once shared settings change its checks and rules. */
  private volatile Settings settings;

  private volatile ActionCatalog catalog;

  private AgentNode(
      Settings settings,
      Identity identity,
      Admissions admissions,
      Injector injector,
      boolean live,
      Runnable stop) {
    this.admissions = admissions;
    this.settings = settings;
    this.identity = identity;
    this.driver = injector.getInstance(NodeDriver.class);
    this.history = injector.getInstance(HealthHistory.class);
    this.catalog = injector.getInstance(ActionCatalog.class);
    this.histories = injector.getInstance(HistoryExchange.class);
    AgentInfo info =
        new AgentInfo(
            settings.nodeId(),
            settings.topicRoot(),
            settings.dataDir(),
            live,
            AlertService.settings(settings.notices()),
            this::brokerText,
            this::problems,
            link -> traffic.flatMap(counter -> counter.use(link)));
    this.api = new AgentApi(driver, info, actions(injector, live), stop);
    this.carry =
        new CarryCalls(
            driver,
            settings.nodeId(),
            identity.swarm().swarmId(),
            closed().map(ClosedSwarm::title));
    this.inboxes =
        new Inboxes(
            settings.nodeId(),
            () -> new BundleAuthor(identity.signer(), identity.swarm().swarmId()),
            driver,
            carry);
    this.authority = new Authority(new NodeFolders(settings.dataDir()).keys(), identity, driver);
  }

  /** Leaves out the actions of plugins for commands, which must be quick: loading takes a while. */
  private static KnownActions actions(Injector injector, boolean live) {
    return new KnownActions(
        injector.getInstance(ActionCatalog.class), live || !Plugins.areInstalled());
  }

  /**
   * Starts a node with its links, and its broker if the settings have one. As for {@link #offline},
   * the caller holds the lock of the data folder and has finished any move to another swarm there.
   *
   * @param stop what a call to stop the agent does
   * @throws AgentException if it cannot start; nothing is left running then
   */
  public static AgentNode start(Settings configured, Optional<BrokerFactory> brokers, Runnable stop)
      throws AgentException {
    NodeFolders folder = new NodeFolders(configured.dataDir());
    Settings own = StoredSettings.read(folder).over(configured);
    SharedFile stored = SharedFile.read(folder.root());
    Settings settings = stored.over(own);
    Identity identity = Identity.load(folder.keys(), settings.topicRoot());
    Admissions admissions = Admissions.load(folder.keys(), settings.topicRoot());
    Plugins plugins = Plugins.find();
    NodeComposition parts =
        plugins.with(
            settings.remediation().actions(),
            more -> NodeComposition.live(Stage.TOOL, settings, identity, brokers, more),
            more -> NodeComposition.live(Stage.PRODUCTION, settings, identity, brokers, more));
    plugins.leftOut().forEach(jar -> LOG.warn("plugins reason=\"{}\"", jar));
    Injector injector = parts.injector();
    AgentNode node = new AgentNode(settings, identity, admissions, injector, true, stop);
    try {
      parts.power().use(node.driver);
      node.histories.start(node.driver);
      node.open(true);
      CausesFile causes = new CausesFile(folder.causes());
      FleetHistory.Kept earlier = causes.read();
      node.api.recall(earlier);
      node.traffic =
          Optional.of(TrafficCounter.start(folder.traffic(), settings.links(), node.driver));
      node.events =
          Optional.of(
              EventLogger.start(
                  folder.events(), settings.nodeId().text(), node.api, node.driver, causes));
      node.welcome(injector.getInstance(EnrolmentDispatcher.class));
      StoredSettings.read(folder).inboxes(settings).forEach(node.inboxes::add);
      Optional<HomeAssistant> home =
          settings
              .tools()
              .homeAssistant()
              .map(prefix -> new HomeAssistant(settings, prefix, identity, node.driver, node.api));
      home.ifPresent(devices -> node.closers.add(devices::close));
      node.notices = Optional.of(parts.notices());
      AlertService alarms =
          AlertService.start(
              settings,
              folder.notices(),
              node.driver,
              parts.notices(),
              earlier.lastLinks(),
              node::waitsForBroker);
      node.alive = HeartbeatService.start(settings, parts.notices(), alarms);
      node.alive.ifPresent(service -> node.closers.add(service::close));
      node.closers.add(alarms::close);
      if (identity.closed().isPresent()) {
        Pauses pauses = new Pauses(settings.dataDir());
        node.closers.add(SwarmPauseEnd.start(pauses, node.authority, node.driver)::close);
      }
      if (settings.tools().taskEvents()) {
        node.closers.add(TaskNotices.start(node.driver, parts.links().notices()::tellTask)::close);
      }
      if (settings.broker().enabled()) {
        refuseStrangers(settings, identity);
        node.broker =
            Optional.of(
                BrokerHost.start(
                    settings,
                    parts.links(),
                    node.driver,
                    identity.keys()::currentSwarmKey,
                    admissions,
                    injector.getInstance(BROKERS),
                    home));
      }
      if (settings.mdns()) {
        node.nearby =
            Optional.of(
                NearbyBrokers.start(
                    settings,
                    identity,
                    node.driver,
                    parts.links(),
                    () -> node.broker.flatMap(BrokerHost::reachable)));
      }
      if (settings.hub().address().isPresent()) {
        node.hub =
            Optional.of(HubHost.start(settings, identity, admissions.invitations(), node.driver));
      }
      if (identity.closed().isPresent()) {
        SettingsReloader reloader = new SettingsReloader(parts);
        node.shared =
            Optional.of(
                new SharedSettingsService(
                    own, stored, node.driver, next -> node.use(next, reloader)));
        node.shared.get().start();
      }
      return node;
    } catch (AgentException | RuntimeException e) {
      node.close();
      throw e;
    }
  }

  /** See {@link SharedSettingsService.Node#use}. */
  private boolean use(Settings next, SettingsReloader reloader) {
    boolean used = next.equals(settings) || reloader.to(next);
    if (used) {
      settings = next;
      catalog = reloader.catalog();
    }
    return used;
  }

  /** Returns the shared settings with which the node runs or would start, the last on top. */
  public List<SharedText> sharedTexts() {
    return shared
        .map(SharedSettingsService::texts)
        .orElseGet(() -> SharedFile.read(settings.dataDir()).texts());
  }

  /** Over TLS a broker knows members by their keys; an open swarm has none. */
  private static void refuseStrangers(Settings settings, Identity identity) throws AgentException {
    if (settings.broker().tls().isPresent() && identity.closed().isEmpty()) {
      throw new AgentException(
          Exit.CONFIG,
          "the broker of an open swarm listens on loopback only, since anybody could log in",
          "close the swarm: echofield swarm create NAME; or say --insecure");
    }
  }

  /**
   * Opens the store of a node that does not run, without links, checks or tasks.
   *
   * @throws AgentException if an agent holds it, or it cannot be opened
   */
  public static AgentNode offline(Settings configured, Runnable stop) throws AgentException {
    NodeFolders folder = new NodeFolders(configured.dataDir());
    Settings settings =
        SharedFile.read(folder.root()).over(StoredSettings.read(folder).over(configured));
    Identity identity = Identity.load(folder.keys(), settings.topicRoot());
    Injector injector = NodeComposition.offline(settings, identity);
    Admissions admissions = Admissions.load(folder.keys(), settings.topicRoot());
    AgentNode node = new AgentNode(settings, identity, admissions, injector, false, stop);
    try {
      node.open(false);
      node.api.recall(new CausesFile(folder.causes()).read());
      return node;
    } catch (AgentException | RuntimeException e) {
      node.close();
      throw e;
    }
  }

  /** The configuration with the settings that commands keep in the data folder, and shared ones. */
  public Settings settings() {
    return settings;
  }

  public Identity identity() {
    return identity;
  }

  /** The closed swarm that it belongs to; empty in an open one. */
  public Optional<ClosedSwarm> closed() {
    return identity.closed();
  }

  public Admissions admissions() {
    return admissions;
  }

  public HealthHistory history() {
    return history;
  }

  /** The past health of other nodes. */
  public HistoryExchange histories() {
    return histories;
  }

  public Authority authority() {
    return authority;
  }

  public NodeDriver driver() {
    return driver;
  }

  public AgentCalls api() {
    return api;
  }

  public Optional<BrokerHost> broker() {
    return broker;
  }

  /** The brokers found on the local network; empty unless {@code discovery.mdns} is on. */
  public Optional<NearbyBrokers> nearby() {
    return nearby;
  }

  public Optional<HubHost> hub() {
    return hub;
  }

  /** Recent events; empty for a node that does not run. */
  public Optional<EventLogger> events() {
    return events;
  }

  /** Where messages to people leave; empty for a node that does not run. */
  public Optional<NoticeDispatcher> notices() {
    return notices;
  }

  /** Returns what calls the dead man's switch; empty without one, or if the node does not run. */
  public Optional<HeartbeatService> alive() {
    return alive;
  }

  /** Calls about carried files. */
  public CarryCalls carry() {
    return carry;
  }

  /** The places where carried media are mounted. */
  public Inboxes inboxes() {
    return inboxes;
  }

  /** Reads and writes carried media, and compares with all peers on all links again. */
  public void syncNow() {
    inboxes.lookSoon();
    driver.introduceAgain();
  }

  /** Sends the shutdown notice, flushes and releases everything. Idempotent. */
  @Override
  public void close() {
    close(false);
  }

  /** Stops the node. Unless that is {@code planned}, its peers expect it back. */
  public void close(boolean planned) {
    shared.ifPresent(SharedSettingsService::close);
    events.ifPresent(EventLogger::close);
    closers.forEach(Runnable::run);
    nearby.ifPresent(NearbyBrokers::close);

    foldedTasks.ifPresent(FoldedTasksFile::close);
    histories.close();
    hub.ifPresent(HubHost::close);
    // Before the node stops: it computes which entries a stick lacks.
    inboxes.finish(STOP_GRACE_MILLIS);
    if (running) {
      driver.stop(STOP_GRACE_MILLIS, planned || !settings.notices().shutdowns());
    }
    // After the links: they sent a last notice.
    traffic.ifPresent(TrafficCounter::close);
    history.close();
    broker.ifPresent(BrokerHost::close);
  }

  /** Lets machines with an invitation of this node join. */
  private void welcome(EnrolmentDispatcher dispatcher) {
    if (closed().isPresent()) {
      JoinResponder made =
          new JoinResponder(
              admissions.invitations(),
              authority,
              () -> closed().orElseThrow().withKey(identity.keys()),
              settings.nodeId(),
              this::ownLinks,
              driver::post,
              () -> broker.ifPresent(BrokerHost::accessMayHaveChanged));
      closers.add(made::close);
      dispatcher.handleJoins(made::requested);
      dispatcher.awaitWhile(
          () -> !admissions.invitations().atTheDoor(System.currentTimeMillis()).isEmpty());
    }
  }

  /** For new members: each address at which others can reach this node, with its full key. */
  private List<String> ownLinks() {
    List<String> links = new ArrayList<>();
    broker.ifPresent(here -> links.addAll(here.links()));
    hub.ifPresent(here -> links.addAll(here.links()));
    return links;
  }

  private void open(boolean live) throws AgentException {
    FoldedTasksFile file =
        new FoldedTasksFile(driver, new NodeFolders(settings.dataDir()).foldedTasks());
    file.recall();
    try {
      if (live) {
        driver.start();
      } else {
        driver.startWithoutLinks();
      }
    } catch (StoreException e) {
      throw refusal(e);
    }
    running = true;
    foldedTasks = Optional.of(file);
    file.start();
    if (!identity.roster().isEmpty()) {
      storeRoster();
    }
  }

  private void storeRoster() throws AgentException {
    try {
      Reply.Result stored = driver.command(new Command.ImportEntries(identity.roster())).get();
      if (stored instanceof Reply.Refused refused) {
        throw new AgentException(
            Exit.CANNOT_CREATE, "cannot store the roster: " + refused.reason(), "");
      }
    } catch (ExecutionException e) {
      throw new AgentException(
          Exit.CANNOT_CREATE, "cannot store the roster: " + e.getCause().getMessage(), "", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the reason why a data folder cannot be used, for the user of a command. */
  public static AgentException refusal(StoreException e) {
    int exit =
        switch (e.reason()) {
          case HELD, NOT_WRITABLE, NO_SPACE -> Exit.CANNOT_CREATE;
          case TOO_LARGE, TOO_NEW, DAMAGED, IO -> Exit.FAILED;
        };
    return new AgentException(exit, e.getMessage(), "", e);
  }

  private List<Reason> problems() {
    List<Reason> problems = new ArrayList<>(new Pauses(settings.dataDir()).problems());
    if (closed().isPresent() && authority.hasLeft()) {
      problems.add(ProblemCode.REMOVED.reason());
    }
    problems.addAll(DryRunSettings.problems(settings));
    problems.addAll(OrderRegistry.problems(catalog.orders()));
    shared.map(SharedSettingsService::problems).ifPresent(problems::addAll);
    broker.flatMap(BrokerHost::problem).ifPresent(problems::add);
    notices.map(NoticeDispatcher::rows).map(NoticeReport::problems).ifPresent(problems::addAll);
    alive.map(HeartbeatService::row).flatMap(NoticeReport::aliveProblem).ifPresent(problems::add);
    return problems;
  }

  private boolean waitsForBroker() {
    return broker.filter(BrokerHost::isStarting).isPresent();
  }

  private String brokerText() {
    return broker.map(BrokerHost::text).orElse("");
  }
}
