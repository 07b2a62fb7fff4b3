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
 * @param member whether the machine was already a member and only needs another link to the
 *     inviting node
 * @param typed the links given with {@code --link}
 * @param offered the links in the invitation code that the machine did not have
 * @param own the addresses of the machine's existing links
 * @param states the states of all attempted links, by address
 * @param inviters addresses at which the inviting node's own broker has presented its key
 */
record LinkRetention(
    boolean member,
    List<String> typed,
    List<String> offered,
    Set<String> own,
    Map<String, LinkStatus> states,
    Set<String> inviters) {

  /** Returns whether the states of all links that matter are known. */
  boolean isSettled() {
    return typed.stream().noneMatch(this::isConnecting)
        && (!member
            || offered.stream().anyMatch(this::isUp)
            || offered.stream().noneMatch(this::isConnecting));
  }

  /**
   * Returns the links to store: those from the command line, and the one that received the answer
   * if it is new. An existing member also gets one link of each kind that the inviting node offers.
   * A command-line link replaces others to the same address or broker. If it is metered and
   * received the answer, it replaces all others, which might use the same connection without
   * metering.
   *
   * @param answered the new link that received the answer
   * @param before the settings that the machine has stored
   */
  List<String> choose(Optional<String> answered, EnrolMessage.Grant grant, StoredSettings before) {
    List<String> kept = new ArrayList<>();
    typed.forEach(text -> kept.add(completed(text, grant)));
    if (answered
        .filter(typed::contains)
        .filter(text -> new StoredLink(text).isMetered())
        .isPresent()) {
      return kept;
    }
    LinkName inviter = new LinkName(grant.invitedBy());
    answered
        .filter(text -> !isReplaced(text))
        .map(
            text ->
                grant.links().stream()
                    .filter(link -> place(link).equals(place(text)))
                    .findFirst()
                    .map(link -> named(link, inviter, before))
                    .orElse(text))
        .ifPresent(link -> kept.add(withTariff(link, kept)));
    if (member) {
      Map<String, List<String>> kinds =
          grant.links().stream()
              .collect(groupingBy(link -> new StoredLink(link).kind(), TreeMap::new, toList()));
      for (List<String> ways : kinds.values()) {
        List<String> places = ways.stream().map(LinkRetention::place).toList();
        if (kept.stream().noneMatch(link -> places.contains(place(link)))
            && ways.stream().noneMatch(this::isReplaced)) {
          String best = ways.stream().min(Comparator.comparing(this::rank)).orElseThrow();
          kept.add(withTariff(named(best, inviter, before), kept));
        }
      }
    }
    return kept;
  }

  /**
   * Returns whether a command-line link has the same destination as this one. Users specify a host
   * name because the broker's IP address may change.
   */
  private boolean isReplaced(String text) {
    StoredLink link = new StoredLink(text);
    return typed.stream()
        .map(StoredLink::new)
        .anyMatch(
            given ->
                given.place().equals(link.place())
                    || (inviters.contains(given.place()) && given.kind().equals(link.kind())));
  }

  /**
   * Adds the key pin to a command-line link to the inviting node, since users give only the
   * address.
   */
  private String completed(String text, EnrolMessage.Grant grant) {
    StoredLink link = new StoredLink(text);
    return grant.links().stream()
        .map(StoredLink::new)
        .filter(known -> known.kind().equals(link.kind()))
        .filter(known -> known.place().equals(link.place()) || inviters.contains(link.place()))
        .findFirst()
        .map(known -> link.withKeyOf(known).text())
        .orElse(text);
  }

  /**
   * Copies the tariff from a selected link with the same key, so that every address of a metered
   * broker or hub is metered.
   */
  private static String withTariff(String text, List<String> kept) {
    StoredLink link = new StoredLink(text);
    return kept.stream()
        .map(StoredLink::new)
        .filter(link::hasKeyOf)
        .findFirst()
        .map(same -> link.withTariffOf(same).text())
        .orElse(text);
  }

  /** Ranks a link; a lower rank is more likely to work. Ties keep the inviting node's order. */
  private int rank(String link) {
    String host = host(place(link));
    boolean hostAnswers =
        states.entrySet().stream()
            .anyMatch(tried -> isUp(tried.getValue()) && host(tried.getKey()).equals(host));
    int rankIfDown = hostAnswers ? 2 : 4;
    int works = isUp(link) ? 0 : rankIfDown;
    return own.contains(place(link)) ? works : works + 1;
  }

  private static String host(String place) {
    return place.replaceFirst(".*://", "").replaceFirst(":[0-9]+(/.*)?$", "");
  }

  /** Gives a link this name, unless it replaces a stored link and so inherits that link's name. */
  private static String named(String link, LinkName name, StoredSettings before) {
    StoredLink newer = new StoredLink(link);
    boolean replaces = before.links().stream().map(StoredLink::new).anyMatch(newer::replaces);
    return replaces ? link : newer.named(name).text();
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
    return Optional.ofNullable(states.get(place(link)));
  }

  private static String place(String link) {
    return new StoredLink(link).place();
  }
}
