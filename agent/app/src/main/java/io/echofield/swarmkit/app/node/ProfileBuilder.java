package io.echofield.swarmkit.app.node;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.links.OwnAddresses;
import io.echofield.swarmkit.app.settings.Consent;
import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.remedy.ActionProfiles;
import io.echofield.swarmkit.wire.ProfileWire;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Builds the profile that this node sends to its peers: facts that rarely change. */
final class ProfileBuilder implements Supplier<NodeProfile> {
  private static final List<String> WILDCARDS = List.of("0.0.0.0", "::");

  private final Settings settings;
  private final ActionCatalog catalog;
  private final boolean open;
  private final MachineFacts facts;

  // Guarded by this object's monitor.
  @GuardedBy("this")
  private List<Action> orders;

  @GuardedBy("this")
  private NodeProfile.Machine machine;

  @GuardedBy("this")
  private NodeProfile profile;

  /**
   * Creates a builder. In an {@code open} swarm, anyone can read the profile, and other nodes
   * cannot request actions.
   */
  ProfileBuilder(Settings settings, ActionCatalog catalog, boolean open, MachineFacts facts) {
    this.settings = settings;
    this.catalog = catalog;
    this.open = open;
    this.facts = facts;
  }

  /**
   * Returns the profile, trimmed to fit in a beacon. Only orders and addresses change while a node
   * runs.
   */
  @Override
  public synchronized NodeProfile get() {
    List<Action> currentOrders = catalog.orders().actions();
    if (!currentOrders.equals(orders) || !facts.get().equals(machine)) {
      orders = currentOrders;
      machine = facts.get();
      profile = build();
    }
    return profile;
  }

  @GuardedBy("this")
  private NodeProfile build() {
    SortedMap<String, String> labels = new TreeMap<>(settings.labels());
    labels.remove(Settings.NODE_LABEL, settings.nodeId().text());
    return ProfileWire.shrinkToFit(
        new NodeProfile(
            labels,
            settings.remediation().mode().word(),
            settings.tools().page().map(ProfileBuilder::dashboardUrl).orElse(""),
            open
                ? List.of()
                : ActionProfiles.toProfile(catalog, settings.remediation().fromMembers()),
            open,
            open ? Optional.empty() : Optional.of(Consent.forProfile(settings)),
            machine));
  }

  /**
   * Returns the dashboard's URL; empty if it uses an ephemeral port or listens only on loopback.
   */
  private static String dashboardUrl(HostPort address) {
    boolean wildcard = WILDCARDS.contains(address.host());
    Optional<String> host =
        wildcard ? OwnAddresses.all().stream().findFirst() : Optional.of(address.host());
    if (address.port() == 0) {
      return "";
    }
    return host.filter(name -> !HostPort.isLoopback(name))
        .map(name -> "https://" + new HostPort(name, address.port()).text() + "/")
        .orElse("");
  }
}
