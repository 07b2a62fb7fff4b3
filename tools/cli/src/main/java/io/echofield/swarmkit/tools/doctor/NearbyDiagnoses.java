package io.echofield.swarmkit.tools.doctor;

import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.node.LinkRow;
import io.echofield.swarmkit.app.links.DiscoveryFields;
import io.echofield.swarmkit.app.nearby.NearbyFields;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.util.ArrayList;
import java.util.List;

/** Checks the search for neighbours and brokers on the local network. */
final class NearbyDiagnoses {
  private static final String NEARBY = "nearby";
  private static final String DISCOVERY = "discovery";

  private NearbyDiagnoses() {}

  static List<Diagnosis> of(AnswerFields linkList, List<LinkRow> links) {
    List<Diagnosis> diagnoses = new ArrayList<>();
    linkList
        .as(NearbyFields.class)
        .nearby()
        .ifPresent(search -> {
          diagnoses.add(checkNearby(search, links));
          search.unreachable().forEach(neighbour -> diagnoses.add(describeUnreachable(neighbour)));
        });
    linkList
        .as(DiscoveryFields.class)
        .unusedBrokers()
        .forEach(broker -> diagnoses.add(describeUnusedBroker(broker)));
    return diagnoses;
  }

  /**
   * Reports the state of neighbour discovery and the nodes found, because discovery fails silently.
   */
  private static Diagnosis checkNearby(NearbyFields.Search nearby, List<LinkRow> links) {
    List<String> discovered = nearby.heard();
    String networks = String.join(", ", nearby.networks());
    String found =
        (nearby.cutOff() ? "cut off, announces itself on " : "listens on ")
            + networks
            + (discovered.isEmpty() ? "" : "; hears " + MessageCatalog.joinNames(discovered));
    boolean hasPeer = links.stream().anyMatch(link -> !link.listeners().isEmpty());
    if (!nearby.fault().isEmpty()) {
      return Diagnosis.fix(NEARBY, nearby.fault(), "neighbours cannot sync with it", "");
    } else if (networks.isEmpty()) {
      return Diagnosis.note(NEARBY, "this machine is not on a local network", "", "");
    }
    return nearby.cutOff() && !hasPeer && nearby.unreachable().isEmpty()
        ? Diagnosis.note(
            NEARBY,
            found + "; no neighbour is connected",
            "neighbours must also accept nearby, and firewalls must let UDP and TCP port 8480 pass",
            "")
        : Diagnosis.ok(NEARBY, found);
  }

  private static Diagnosis describeUnreachable(NearbyFields.Unreachable neighbour) {
    return Diagnosis.note(
        "neighbour",
        neighbour.node() + " was discovered, but cannot be reached",
        Texts.format(
            "open TCP port %d in the firewall of %s (%s)",
            neighbour.port(), neighbour.node(), neighbour.host()),
        "");
  }

  private static Diagnosis describeUnusedBroker(DiscoveryFields.UnusedBroker broker) {
    String found = "unused broker " + broker.address() + " (" + broker.host() + ")";
    String line = "links: [{mqtt: \"" + broker.link() + "\"}]";
    String add =
        ". If you trust it, add this to the configuration, with its account"
            + (broker.link().startsWith("mqtts:") ? " and ca_file" : "")
            + " if needed";
    return switch (broker.cause()) {
      case DiscoveryFields.OTHER_PORT ->
          Diagnosis.note(
              DISCOVERY,
              found,
              "an unknown broker is tried only on port 1883 without TLS" + add,
              line);
      case DiscoveryFields.NO_BEACON ->
          Diagnosis.note(
              DISCOVERY,
              found,
              "no node of this swarm was found there without a login" + add,
              line);
      case DiscoveryFields.NO_ANSWER ->
          Diagnosis.note(
              DISCOVERY,
              found,
              broker.address() + " does not answer; open that TCP port in its firewall",
              "");
      case DiscoveryFields.OTHER_SWARM ->
          Diagnosis.ok(DISCOVERY, "broker " + broker.address() + " belongs to another swarm");
      default -> Diagnosis.note(DISCOVERY, found, "", "");
    };
  }
}
