package io.echofield.swarmkit.app.membership.calls;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.echofield.swarmkit.app.membership.answers.SwarmJoined.TriedLink;
import io.echofield.swarmkit.app.settings.links.StoredLink;
import io.echofield.swarmkit.app.settings.stored.StoredSettings;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.wire.EnrolMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Chooses the links that a machine stores once the inviting node has answered.
 *
 * @param wasMember whether the machine was already a member and only needs another link to the
 *     inviting node
 * @param explicitLinks the links given with {@code --link}
 * @param offeredLinks the links in the invitation code that the machine did not have
 * @param existingAddresses the addresses of the machine's existing links
 * @param statusByAddress the states of all attempted links, by address
 * @param inviterAddresses addresses at which the inviting node's own broker has presented its key
 */
record LinkRetention(
    boolean wasMember,
    List<String> explicitLinks,
    List<String> offeredLinks,
    Set<String> existingAddresses,
    Map<String, LinkStatus> statusByAddress,
    Set<String> inviterAddresses) {

  /** Returns whether the states of all relevant links are known. */
  boolean isSettled() {
    return explicitLinks.stream().noneMatch(this::isConnecting)
        && (!wasMember
            || offeredLinks.stream().anyMatch(this::isUp)
            || offeredLinks.stream().noneMatch(this::isConnecting));
  }

  /**
   * Returns the links to store: those from the command line, and the one that received the answer
   * if it is new. An existing member also gets one link of each kind that the inviting node offers.
   * A command-line link replaces others to the same address or broker. If it is metered and
   * received the answer, it replaces all others, which might use the same connection without
   * metering.
   *
   * @param answered the new link that received the answer
   * @param stored the settings that the machine has stored
   */
  List<String> choose(Optional<String> answered, EnrolMessage.Grant grant, StoredSettings stored) {
    List<String> selected = new ArrayList<>();
    explicitLinks.forEach(text -> selected.add(withPin(text, grant)));
    if (answered
        .filter(explicitLinks::contains)
        .filter(text -> new StoredLink(text).isMetered())
        .isPresent()) {
      return selected;
    }
    LinkName inviter = new LinkName(grant.invitedBy());
    answered
        .filter(text -> !isReplaced(text))
        .map(text ->
            grant.links().stream()
                .filter(link -> addressOf(link).equals(addressOf(text)))
                .findFirst()
                .map(link -> withName(link, inviter, stored))
                .orElse(text))
        .ifPresent(link -> selected.add(withTariff(link, selected)));
    if (wasMember) {
      Map<String, List<String>> kinds =
          grant.links().stream()
              .collect(groupingBy(link -> new StoredLink(link).scheme(), TreeMap::new, toList()));
      for (List<String> candidates : kinds.values()) {
        List<String> addresses = candidates.stream().map(LinkRetention::addressOf).toList();
        if (selected.stream().noneMatch(link -> addresses.contains(addressOf(link)))
            && candidates.stream().noneMatch(this::isReplaced)) {
          String best = candidates.stream().min(Comparator.comparingInt(this::rank)).orElseThrow();
          selected.add(withTariff(withName(best, inviter, stored), selected));
        }
      }
    }
    return selected;
  }

  /**
   * Returns whether a command-line link has the same destination as this one. Users specify a host
   * name because the broker's IP address may change.
   */
  private boolean isReplaced(String text) {
    StoredLink link = new StoredLink(text);
    return explicitLinks.stream()
        .map(StoredLink::new)
        .anyMatch(given ->
            given.address().equals(link.address())
                || (inviterAddresses.contains(given.address())
                    && given.scheme().equals(link.scheme())));
  }

  /**
   * Adds the key pin to a command-line link to the inviting node, since users give only the
   * address.
   */
  private String withPin(String text, EnrolMessage.Grant grant) {
    StoredLink link = new StoredLink(text);
    return grant.links().stream()
        .map(StoredLink::new)
        .filter(known -> known.scheme().equals(link.scheme()))
        .filter(known ->
            known.address().equals(link.address()) || inviterAddresses.contains(link.address()))
        .findFirst()
        .map(known -> link.withKeyOf(known).text())
        .orElse(text);
  }

  /**
   * Copies the tariff from a selected link with the same key, so that every address of a metered
   * broker or hub is metered.
   */
  private static String withTariff(String text, List<String> selected) {
    StoredLink link = new StoredLink(text);
    return selected.stream()
        .map(StoredLink::new)
        .filter(link::hasKeyOf)
        .findFirst()
        .map(same -> link.withTariffOf(same).text())
        .orElse(text);
  }

  /** Ranks a link; a lower rank is more likely to work. Ties keep the inviting node's order. */
  private int rank(String link) {
    String host = host(addressOf(link));
    boolean hostAnswers =
        statusByAddress.entrySet().stream()
            .anyMatch(tried -> isUp(tried.getValue()) && host(tried.getKey()).equals(host));
    int rankIfDown = hostAnswers ? 2 : 4;
    int baseRank = isUp(link) ? 0 : rankIfDown;
    return existingAddresses.contains(addressOf(link)) ? baseRank : baseRank + 1;
  }

  private static String host(String address) {
    return address.replaceFirst(".*://", "").replaceFirst(":[0-9]+(/.*)?$", "");
  }

  /** Gives a link this name, unless it replaces a stored link and so inherits that link's name. */
  private static String withName(String link, LinkName name, StoredSettings stored) {
    StoredLink newer = new StoredLink(link);
    boolean replaces = stored.links().stream().map(StoredLink::new).anyMatch(newer::replaces);
    return replaces ? link : newer.withName(name).text();
  }

  /** Reports for each link whether it was reached, and if not, why. */
  List<TriedLink> report(List<String> links) {
    List<TriedLink> rows = new ArrayList<>();
    for (String link : links) {
      String reason = state(link).map(LinkStatus::reason).orElse("not tried yet");
      rows.add(
          new TriedLink(link, isUp(link), isUp(link) ? Optional.empty() : Optional.of(reason)));
    }
    return rows;
  }

  private boolean isUp(String link) {
    return state(link).filter(LinkRetention::isUp).isPresent();
  }

  static boolean isUp(LinkStatus state) {
    return state.state() == LinkStatus.State.UP;
  }

  private boolean isConnecting(String link) {
    return state(link).filter(now -> now.state() == LinkStatus.State.CONNECTING).isPresent();
  }

  private Optional<LinkStatus> state(String link) {
    return Optional.ofNullable(statusByAddress.get(addressOf(link)));
  }

  private static String addressOf(String link) {
    return new StoredLink(link).address();
  }
}
