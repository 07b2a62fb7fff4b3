package io.echofield.swarmkit.app.links;

import io.echofield.swarmkit.app.LinkSetting;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the base node's key, which is the default for a shared address without a pin. */
final class BaseKey {
  private BaseKey() {}

  /**
   * Returns the pin of the base's key, if this node knows it. Must be called on the driver thread.
   *
   * @param ownPin the pin of this node's own server for the address's transport
   * @param links this node's links that use the address's transport
   */
  static Optional<String> find(
      SwarmNode node, Optional<String> ownPin, List<LinkSetting> links, KnownAddresses known) {
    Optional<Member> base = node.roster().base();
    if (ownPin.isPresent() && base.map(Member::author).equals(Optional.of(node.self()))) {
      return ownPin;
    }
    // A join names its link after the inviting machine.
    Predicate<LinkSetting> joined =
        link -> base.filter(one -> one.name().text().equals(link.name().text())).isPresent();
    List<String> standbyPins =
        node.roster().members().stream()
            .filter(member -> !member.hasAuthority())
            .flatMap(member -> known.pinsOf(member.author()).stream())
            .toList();
    boolean wasBase = node.roster().isBase(node.self());
    return pins(links.stream().filter(joined))
        .findFirst()
        .or(() -> wasBase ? ownPin : Optional.empty())
        .or(() -> base.flatMap(one -> known.pinsOf(one.author()).stream().findFirst()))
        .or(() ->
            singleDistinctPin(pins(links.stream()).filter(pin -> !standbyPins.contains(pin))));
  }

  private static Stream<String> pins(Stream<LinkSetting> links) {
    return links.flatMap(link -> SpareLinks.pinOf(link).stream());
  }

  private static Optional<String> singleDistinctPin(Stream<String> pins) {
    List<String> all = pins.distinct().toList();
    return all.size() == 1 ? Optional.of(all.getFirst()) : Optional.empty();
  }
}
