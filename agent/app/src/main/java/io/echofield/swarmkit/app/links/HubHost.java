package io.echofield.swarmkit.app.links;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.links.HubAccessControl.MemberSets;
import io.echofield.swarmkit.app.membership.Identity;
import io.echofield.swarmkit.app.membership.TakeoverWindow;
import io.echofield.swarmkit.app.membership.keys.ClosedSwarm;
import io.echofield.swarmkit.app.membership.keys.Invitation;
import io.echofield.swarmkit.app.membership.keys.Invitations;
import io.echofield.swarmkit.broker.UnknownLogins;
import io.echofield.swarmkit.core.id.OwnLinks;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.link.http.HttpHub;
import io.echofield.swarmkit.link.http.HubSettings;
import io.echofield.swarmkit.link.tls.Tls;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.security.BrokerCertificate;
import io.echofield.swarmkit.security.KeyException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the node's HTTP hub: its address, its certificate, and its access control.
 *
 * <p>Its own thread reads the members every second, and checks every minute whether the machine has
 * new addresses.
 */
public final class HubHost implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(HubHost.class);
  private static final int POLLS_PER_ADDRESS_CHECK = 60;

  // Set at construction.
  private final NodeDriver driver;
  private final HubAccessControl accessControl;
  private final Optional<BrokerCertificate> certificate;
  private final TakeoverWindow takeover;
  private final HttpHub hub;
  private final ScheduledExecutorService watcher = Daemons.timer("hub-watch");

  // Confined to the watcher thread.
  private int pollCount;

  /**
   * Prepares the hub.
   *
   * @throws AgentException if non-members could connect, or the node's certificate cannot be used
   */
  public HubHost(Settings settings, Identity identity, Invitations invitations, NodeDriver driver)
      throws AgentException {
    requireClosedSwarmForTls(settings, identity.closedSwarm());
    NodeFolders folders = new NodeFolders(settings.dataDir());
    this.driver = driver;
    this.certificate =
        settings.hub().tls() ? Optional.of(BrokerHost.certificate(folders)) : Optional.empty();
    this.takeover = TakeoverWindow.read(folders.keys());
    this.accessControl =
        new HubAccessControl(
            identity.swarm().swarmId().bytes(),
            identity.keys()::currentSwarmKey,
            () ->
                invitations.allowedToLogIn(System.currentTimeMillis()).stream()
                    .map(Invitation::accountKey)
                    .toList(),
            driver.query(MemberSets::of).join(),
            (entry, key) -> false);
    accessControl.setTakingOver(takeover.isOpen(driver, System.currentTimeMillis()));
    HostPort address = settings.hub().address().orElseThrow();
    this.hub =
        new HttpHub(
            new HubSettings(
                OwnLinks.CALLERS,
                address.host(),
                address.port(),
                settings.cell(),
                certificate.<Supplier<SSLContext>>map(
                    key -> () -> Tls.serverWithAllKeys(key.keyStore(), key.password()))),
            identity.signer().author(),
            accessControl);
  }

  /** Rejects a TLS hub in an open swarm, which has no member keys to authenticate nodes with. */
  public static void requireClosedSwarmForTls(Settings settings, Optional<ClosedSwarm> swarm)
      throws AgentException {
    if (settings.hub().tls() && swarm.isEmpty()) {
      throw new AgentException(
          Exit.CONFIG,
          "in an open swarm the hub can only listen on loopback, since anyone could connect",
          "close the swarm: echofield swarm create NAME; or accept the risk with --insecure");
    }
  }

  /** Starts to listen in the background. */
  public void start() {
    driver.addLink(hub);
    var _ = watcher.scheduleWithFixedDelay(this::poll, 1, 1, TimeUnit.SECONDS);
  }

  /**
   * Returns the links for other members: each address of this machine, with the key of its
   * certificate.
   */
  public List<String> links() {
    return certificate
        .map(key -> OwnAddresses.links("https", hub.port(), key.pin()))
        .orElse(List.of());
  }

  public UnknownLogins unknownLogins() {
    return accessControl.unknownLogins();
  }

  private void poll() {
    try {
      takeover.recordAdmitted(unknownLogins());
      accessControl.setMemberSets(driver.query(MemberSets::of).join());
      accessControl.setTakingOver(takeover.isOpen(driver, System.currentTimeMillis()));
      if (++pollCount % POLLS_PER_ADDRESS_CHECK == 0 && certificate.isPresent()) {
        if (certificate.get().renew(BrokerHost.certificateNames())) {
          hub.renewTls();
        }
      }
    } catch (CompletionException e) {
      // The store is down or the node has stopped: keep the last known members until it is back.
    } catch (KeyException | RuntimeException e) {
      LOG.warn(
          "link={} members-or-certificate=unchanged reason=\"{}\"",
          OwnLinks.CALLERS,
          e.getMessage());
    }
  }

  @Override
  public void close() {
    takeover.recordAdmitted(unknownLogins());
    watcher.shutdownNow();
  }
}
