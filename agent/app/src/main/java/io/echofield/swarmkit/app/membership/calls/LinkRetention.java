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
 * @param member whether it already was a member, and only needs another link to that node
 * @param typed links, as given to {@code --link}
 * @param offered links that the code names and the machine did not have
 * @param own addresses of the links that it already has
 * @param states of all links that were tried, by address
 * @param inviters addresses at which the inviting node's own broker has shown its key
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
   * Returns the typed links and the one that received the answer, unless the machine already had
   * it. A member gets one link of each kind that the inviting node has, whichever link received the
   * answer. A typed link replaces others to the same place or broker; and if it is metered and
   * received the answer, it replaces all, since they might use the same line without counting.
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
   * Returns whether a typed link leads where this one does. An address of the inviting node's
   * broker may not last, which is why people type its name.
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

  /** Adds its key to a typed link that leads to the inviting node: people type only the address. */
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

  /** A second address of a metered broker or hub is metered too. */
  private static String withTariff(String text, List<String> kept) {
    StoredLink link = new StoredLink(text);
    return kept.stream()
        .map(StoredLink::new)
        .filter(link::hasKeyOf)
        .findFirst()
        .map(same -> link.withTariffOf(same).text())
        .orElse(text);
  }

  /**
   * Ranks a link: the lower, the more likely it works. Equal ones keep the inviting node's order.
   */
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

  /** A link that replaces another one takes over its name. */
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
