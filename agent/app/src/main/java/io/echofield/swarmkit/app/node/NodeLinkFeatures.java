package io.echofield.swarmkit.app.node;

import io.echofield.swarmkit.api.DataUseSource;
import io.echofield.swarmkit.api.node.LinkList;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.features.LinkFeatures;
import io.echofield.swarmkit.app.links.AddressWatch;
import io.echofield.swarmkit.app.links.BrokerHost;
import io.echofield.swarmkit.app.links.NearbyBrokers;
import io.echofield.swarmkit.app.links.OwnAddresses;
import io.echofield.swarmkit.app.links.SharedLinksFeature;
import io.echofield.swarmkit.app.nearby.NearbyFeature;
import io.echofield.swarmkit.app.settings.Consent;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import java.util.Optional;

/** Creates the features that work with a node's links and its broker. */
final class NodeLinkFeatures implements LinkFeatures {
  private final AgentNode node;
  private final FeatureContext context;
  private final DataUseSource dataUse;

  NodeLinkFeatures(AgentNode node, FeatureContext context, DataUseSource dataUse) {
    this.node = node;
    this.context = context;
    this.dataUse = dataUse;
  }

  @Override
  public Feature nearby() {
    Settings settings = node.settings();
    if (!node.isLive()
        || node.closedSwarm().isEmpty()
        || !settings.features().get(Consent.ACCEPTS_NEARBY)) {
      return new Feature() {};
    }
    return new NearbyFeature(
        settings,
        node.identity(),
        node.driver(),
        node.links().orElseThrow(),
        () ->
            node.broker()
                .filter(BrokerHost::acceptsRemoteClients)
                .flatMap(BrokerHost::remoteEndpoint)
                .map(NearbyBrokers.OwnBroker::port)
                .orElse(0));
  }

  @Override
  public Feature unusedBrokers() {
    return new Feature() {
      @Override
      public Optional<Record> extraFields(Record answer) {
        return answer instanceof LinkList
            ? node.nearbyBrokers().map(NearbyBrokers::fields)
            : Optional.empty();
      }
    };
  }

  @Override
  public Feature sharedLinks() {
    return new SharedLinksFeature(
        node.settings(),
        node.driver(),
        node.closedSwarm().isPresent() ? node.links() : Optional.empty(),
        dataUse);
  }

  @Override
  public Feature addressWatch() {
    Settings settings = node.settings();
    boolean called = settings.broker().tls().isPresent() || settings.hub().tls();
    return node.isLive() && called
        ? new AddressWatch(context, OwnAddresses::all)
        : new Feature() {};
  }
}
