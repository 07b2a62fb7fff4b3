package io.echofield.swarmkit.tools.doctor;

import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.OwnLinks;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.core.time.WallTime;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.HealthFormatter;
import io.echofield.swarmkit.tools.show.Lists;
import io.echofield.swarmkit.tools.show.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks a running agent by its answers: clock, links, broker, peers and health. */
public final class AgentDiagnoses {
  private static final String BROKER = "broker";
  private static final String CLOCK = "clock";
  private static final String NEARBY = "nearby";
  private static final String ADDRESS = "address";
  private static final String MOVED = "address_changed";
  private static final int NAMES_MAX = 5;

  private AgentDiagnoses() {}

  /**
   * Checks a running agent.
   *
   * @param answers documents by the name of their call
   */
  public static List<Diagnosis> of(Map<String, AnswerFields> answers, long nowMillis) {
    AnswerFields none = new AnswerFields(Map.of());
    List<Diagnosis> exams = new ArrayList<>();
    AnswerFields status = answers.getOrDefault("status", none);
    if (status.has(BROKER)) {
      exams.add(broker(status));
    }
    exams.add(clock(answers.getOrDefault("health.show", none), nowMillis));
    exams.addAll(links(answers.getOrDefault("link.list", none)));
    nearby(answers.getOrDefault("link.list", none)).ifPresent(exams::add);
    AnswerFields links = answers.getOrDefault("link.list", none);
    Diagnosis peers = peers(answers.getOrDefault("node.list", none), links);
    if (links.has(MOVED)) {
      exams.addAll(moved(links.doc(MOVED), answers.getOrDefault("node.list", none), peers));
    } else {
      exams.add(peers);
    }
    overdue(status).ifPresent(exams::add);
    exams.add(health(answers.getOrDefault("health.show", none)));
    return exams;
  }

  private static Diagnosis broker(AnswerFields status) {
    String state = status.text(BROKER);
    if (state.endsWith(" running")) {
      return Diagnosis.ok(BROKER, state);
    }
    return status.docs("problems").stream()
        .filter(problem -> problem.text("code").startsWith(BROKER + "-"))
        .findFirst()
        .map(
            problem -> {
              String command = problem.text("command");
              String next = problem.text("next").replace(": " + command, "");
              return Diagnosis.fix(BROKER, problem.text("what"), next, command);
            })
        .orElseGet(() -> Diagnosis.fix(BROKER, state, "see what its log says", "echofield status"));
  }

  /**
   * Checks this machine's clock.
   *
   * @param health answer of {@code health.show}; without an agent it is empty, and nothing compares
   *     the clock with the peers
   */
  public static Diagnosis clock(AnswerFields health, long nowMillis) {
    if (!WallTime.isPossible(nowMillis)) {
      return Diagnosis.fix(
          CLOCK, "is not set", "tasks cannot expire until it is", "sudo timedatectl set-ntp true");
    }
    return Stream.of("readings", "details")
        .flatMap(list -> health.docs(list).stream())
        .filter(reading -> reading.text("name").equals("clock_off_min"))
        .findFirst()
        .map(
            off ->
                off.text("state").equals("ok")
                    ? Diagnosis.ok(CLOCK, "agrees with those of the peers")
                    : Diagnosis.fix(
                        CLOCK,
                        off.text("value") + " min off, compared with the peers",
                        "set it",
                        "sudo timedatectl set-ntp true"))
        .orElseGet(() -> Diagnosis.ok(CLOCK, "is set"));
  }

  private static List<Diagnosis> links(AnswerFields answer) {
    List<Diagnosis> exams = new ArrayList<>();
    for (AnswerFields link : answer.docs("links")) {
      String what = "link " + link.text("name");
      String state = link.text("state");
      if (state.equals("up") && link.text("reason").isEmpty()) {
        exams.add(
            Diagnosis.ok(what, "up, reaches " + Plural.of(link.texts("listeners").size(), "node")));
      } else {
        String next = link.text("next");
        // Neighbours leave, and a shared address may be meant for later.
        boolean spare = link.flag("found") && OwnLinks.isFallback(new LinkName(link.text("name")));
        boolean typed = next.matches("(echofield|meshtastic) [^;]*");
        exams.add(
            new Diagnosis(
                what,
                state.equals("down") && !spare ? Diagnosis.Verdict.FIX : Diagnosis.Verdict.NOTE,
                state + ": " + link.text("reason"),
                typed ? "" : next,
                typed ? next : "echofield link show " + link.text("name")));
      }
    }
    return exams.isEmpty()
        ? List.of(
            Diagnosis.note(
                "links",
                "none: the node works alone",
                "add one",
                "echofield agent run --sync-path DIR"))
        : exams;
  }

  /**
   * Members that dial an address which this machine has lost are not to blame for their silence.
   */
  private static List<Diagnosis> moved(AnswerFields change, AnswerFields nodes, Diagnosis peers) {
    String found = "changed from " + change.text("before") + " to " + change.text("now");
    List<String> gone =
        nodes.docs("nodes").stream()
            .filter(node -> !node.flag("self") && Lists.isGone(node))
            .map(node -> node.text("node"))
            .toList();
    if (gone.isEmpty()) {
      String next = "if members have stored the old address, share the new one";
      return List.of(Diagnosis.note(ADDRESS, found, next, "echofield link share --help"), peers);
    }
    // If others have found the way, these may be missing for reasons of their own.
    boolean all = gone.size() == nodes.docs("nodes").size() - 1;
    return List.of(
        new Diagnosis(
            ADDRESS,
            all ? Diagnosis.Verdict.FIX : Diagnosis.Verdict.NOTE,
            found + "; " + MessageCatalog.names(gone) + " may still dial the old one",
            "a member without the new address needs a new invitation",
            "echofield swarm invite " + gone.get(0)));
  }

  /** Discovery fails silently, so this says what the node hears. */
  private static Optional<Diagnosis> nearby(AnswerFields links) {
    if (!links.has(NEARBY)) {
      return Optional.empty();
    }
    AnswerFields nearby = links.doc(NEARBY);
    List<String> heard = nearby.texts("heard");
    String networks = String.join(", ", nearby.texts("networks"));
    String found =
        (nearby.flag("cut_off") ? "cut off, announces itself on " : "listens on ")
            + networks
            + (heard.isEmpty() ? "" : "; hears " + MessageCatalog.names(heard));
    boolean met = links.docs("links").stream().anyMatch(link -> !link.texts("listeners").isEmpty());
    if (!nearby.text("fault").isEmpty()) {
      return Optional.of(
          Diagnosis.fix(NEARBY, nearby.text("fault"), "neighbours cannot sync with it", ""));
    } else if (networks.isEmpty()) {
      return Optional.of(Diagnosis.note(NEARBY, "this machine is on no local network", "", ""));
    }
    return Optional.of(
        nearby.flag("cut_off") && !met
            ? Diagnosis.note(
                NEARBY,
                found + "; no neighbour is connected",
                "neighbours need the consent nearby too, and firewalls must let UDP and TCP port 8480 pass",
                "")
            : Diagnosis.ok(NEARBY, found));
  }

  /** Returns the first machine that should be back by now. */
  private static Optional<Diagnosis> overdue(AnswerFields status) {
    return status.docs("problems").stream()
        .filter(problem -> List.of("shut-down", "late").contains(problem.text("code")))
        .filter(problem -> !problem.flag("by_itself"))
        .findFirst()
        .map(
            problem ->
                Diagnosis.fix(
                    "overdue",
                    problem.text("what"),
                    problem.text("next"),
                    problem.text("command")));
  }

  private static Diagnosis peers(AnswerFields answer, AnswerFields links) {
    List<AnswerFields> peers =
        answer.docs("nodes").stream().filter(node -> !node.flag("self")).toList();
    List<String> gone =
        peers.stream().filter(Lists::isGone).map(node -> node.text("node")).toList();
    if (peers.isEmpty()) {
      return Diagnosis.note(
          "peers", "no other node has been reachable yet", "", "echofield link list");
    } else if (gone.isEmpty()
        && links.docs("links").stream().allMatch(link -> link.texts("listeners").isEmpty())) {
      // Soon after a start, the stored reports are not overdue yet.
      return Diagnosis.note(
          "peers",
          Plural.of(peers.size(), "node") + " known, but no link reaches any now",
          "",
          "echofield link list");
    } else if (gone.isEmpty()) {
      return Diagnosis.ok("peers", Plural.of(peers.size(), "node") + ", all reachable");
    }
    String names =
        gone.stream().limit(NAMES_MAX).collect(Collectors.joining(", "))
            + (gone.size() > NAMES_MAX ? " and " + (gone.size() - NAMES_MAX) + " more" : "");
    return Diagnosis.note(
        "peers",
        Texts.format(
            "%d of %s not reachable: %s", gone.size(), Plural.of(peers.size(), "node"), names),
        "",
        "echofield why node " + gone.get(0));
  }

  private static Diagnosis health(AnswerFields answer) {
    String state = answer.text("state");
    if (state.equals("ok") || state.equals("starting")) {
      return Diagnosis.ok(
          "health", state.equals("ok") ? "all readings are ok" : "the first checks are running");
    }
    String bad =
        answer.docs("readings").stream()
            .filter(reading -> !reading.text("state").equals("ok"))
            .map(HealthFormatter::clause)
            .collect(Collectors.joining(", "));
    return new Diagnosis(
        "health",
        state.equals("critical") ? Diagnosis.Verdict.FIX : Diagnosis.Verdict.NOTE,
        state + (bad.isEmpty() ? "" : ": " + bad),
        "",
        "echofield why health");
  }
}
