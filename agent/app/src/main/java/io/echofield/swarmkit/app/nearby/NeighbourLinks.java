package io.echofield.swarmkit.app.nearby;

import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.HttpLinkSetting;
import io.echofield.swarmkit.app.LinkSetting;
import io.echofield.swarmkit.app.MqttLinkSetting.Security;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.links.BrokerHost;
import io.echofield.swarmkit.app.links.HubAccessControl;
import io.echofield.swarmkit.app.links.HubAccessControl.MemberSets;
import io.echofield.swarmkit.app.links.LinkModule;
import io.echofield.swarmkit.app.membership.Identity;
import io.echofield.swarmkit.app.settings.links.LinkNames;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.link.http.HttpHub;
import io.echofield.swarmkit.link.http.HubSettings;
import io.echofield.swarmkit.link.nearby.Broadcasts;
import io.echofield.swarmkit.link.tls.Tls;
import io.echofield.swarmkit.security.BrokerCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens and closes the node's hub and its outgoing links, as {@link Neighbours} decides. Not
 * thread-safe.
 */
final class NeighbourLinks {
  private static final Logger LOG = LoggerFactory.getLogger(NeighbourLinks.class);
  private static final String NAME = "nearby";

  // Set at construction.
  private final Settings settings;
  private final Identity identity;
  private final NodeDriver driver;
  private final LinkModule links;
  private final Predicate<InetAddress> isNeighbour;

  private Optional<RunningHub> runningHub = Optional.empty();

  private record RunningHub(HttpHub hub, HubAccessControl accessControl, Bytes pin) {}

  NeighbourLinks(
      Settings settings,
      Identity identity,
      NodeDriver driver,
      LinkModule links,
      Predicate<InetAddress> isNeighbour) {
    this.settings = settings;
    this.identity = identity;
    this.driver = driver;
    this.links = links;
    this.isNeighbour = isNeighbour;
  }

  /**
   * Returns the first free link name. Names are reused because the store remembers every name that
   * a link ever had.
   */
  static LinkName name(Settings settings, Set<LinkName> taken) {
    return IntStream.iterate(1, number -> number + 1)
        .mapToObj(number -> new LinkName(NAME + "-" + number))
        .filter(name -> !taken.contains(name) && !LinkNames.all(settings).contains(name))
        .findFirst()
        .orElseThrow();
  }

  /** Applies a step, and returns the announcement to broadcast if the hub is listening. */
  Optional<HubAnnouncement> apply(Neighbours.Step step, int brokerPort) throws AgentException {
    step.linksToClose().forEach(this::closeLink);
    for (Neighbours.Connection call : step.linksToOpen()) {
      openLink(call);
    }
    if (step.reintroduce()) {
      driver.reintroduce();
    }
    if (!step.hubOpen()) {
      runningHub.ifPresent(running -> closeLink(running.hub().name()));
      runningHub = Optional.empty();
      return Optional.empty();
    }
    MemberSets memberSets = driver.query(MemberSets::of).join();
    RunningHub current = runningHub.isPresent() ? runningHub.get() : openHub(memberSets);
    runningHub = Optional.of(current);
    current.accessControl().setMemberSets(memberSets);
    long version = driver.query(node -> node.roster().version()).join();
    Optional<HubAnnouncement> announcement =
        Optional.of(
            new HubAnnouncement(
                identity.signer().author(),
                version,
                current.hub().port(),
                brokerPort,
                current.pin(),
                step.linked(),
                step.reachesOperator()));
    return isListening(current.hub()) ? announcement : Optional.empty();
  }

  private static boolean isListening(HttpHub hub) {
    return hub.status().state() == LinkStatus.State.UP
        || hub.status().state() == LinkStatus.State.AWAY;
  }

  private RunningHub openHub(MemberSets memberSets) throws AgentException {
    BrokerCertificate key = BrokerHost.certificate(new NodeFolders(settings.dataDir()));
    Bytes authority = identity.swarm().authorityPublicKey().orElseThrow();
    HubAccessControl accessControl =
        new HubAccessControl(
            identity.swarm().swarmId().bytes(),
            identity.keys()::currentSwarmKey,
            List::of,
            memberSets,
            (entry, publicKey) -> Membership.enrols(entry, publicKey, identity.hash(), authority));
    HubSettings hubSettings =
        new HubSettings(
            LinkName.unused(NAME, LinkNames.all(settings)::contains),
            "0.0.0.0",
            port(),
            settings.cell(),
            Optional.of(() -> Tls.server(key.keyStore(), key.password())),
            Optional.of(isNeighbour));
    HttpHub hub = new HttpHub(hubSettings, identity.signer().author(), accessControl);
    hub.recorder.markDiscovered();
    driver.addLink(hub);
    return new RunningHub(hub, accessControl, key.pin());
  }

  /** Returns the default port, or 0 (any free port) if the default is in use. */
  private static int port() {
    try (ServerSocket trial = new ServerSocket(Broadcasts.PORT)) {
      return trial.getLocalPort();
    } catch (IOException e) {
      return 0;
    }
  }

  private void openLink(Neighbours.Connection call) throws AgentException {
    HubAnnouncement hub = call.hub();
    Security pinned = new Security.Pinned(hub.pin());
    String broker = "mqtts://" + new HostPort(call.host(), hub.brokerPort()).text();
    LinkSetting setting =
        call.broker()
            ? links.setting(broker + "?pin=" + hub.pin().base64Url(), call.link())
            : new HttpLinkSetting(
                call.link(),
                call.host(),
                hub.port(),
                "",
                Optional.empty(),
                Optional.empty(),
                pinned,
                Optional.empty());
    LOG.info("link={} found={}", call.link(), setting.address());
    driver.addLink(links.discoveredLink(setting, driver.query(Membership::of).join()));
  }

  /** Closes a link and waits until its name can be reused. */
  private void closeLink(LinkName link) {
    LOG.info("link={} found=no-more", link);
    links.forget(link);
    driver.removeLink(link).join();
  }
}
