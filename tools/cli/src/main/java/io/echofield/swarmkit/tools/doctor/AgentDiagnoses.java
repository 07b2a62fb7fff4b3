package io.echofield.swarmkit.tools.doctor;

import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.node.BrokerPhase;
import io.echofield.swarmkit.api.node.LinkList;
import io.echofield.swarmkit.api.node.LinkRow;
import io.echofield.swarmkit.api.node.NodeHealth;
import io.echofield.swarmkit.api.node.NodeList;
import io.echofield.swarmkit.api.node.NodeRow;
import io.echofield.swarmkit.api.node.NodeStatus;
import io.echofield.swarmkit.api.node.ReadingRow;
import io.echofield.swarmkit.api.problem.ProblemRow;
import io.echofield.swarmkit.app.links.AddressFields;
import io.echofield.swarmkit.core.health.ReadingText;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.OwnLinks;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.core.time.WallTime;
import io.echofield.swarmkit.link.RoundTrip;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.HealthFormatter;
import io.echofield.swarmkit.tools.show.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks a running agent by its answers: clock, links, broker, peers and health. */
public final class AgentDiagnoses {
  private static final String BROKER = "broker";
  private static final String CLOCK = "clock";
  private static final String ADDRESS = "address";

  private AgentDiagnoses() {}

  /**
   * Checks a running agent.
   *
   * @param answers documents by the name of their call
   */
  public static List<Diagnosis> of(Map<String, AnswerFields> answers, long nowMillis) {
    AnswerFields none = new AnswerFields(Map.of());
    List<Diagnosis> diagnoses = new ArrayList<>();
    NodeStatus status = answers.getOrDefault("status", none).as(NodeStatus.class);
    List<ProblemRow> problems =
        status.problems().stream().map(ProblemRow.WithCommand::problem).toList();
    NodeHealth health = answers.getOrDefault("health.show", none).as(NodeHealth.class);
    AnswerFields linkList = answers.getOrDefault("link.list", none);
    List<LinkRow> links = linkList.as(LinkList.class).links();
    List<NodeRow> peers =
        answers.getOrDefault("node.list", none).as(NodeList.class).nodes().stream()
            .filter(node -> !node.self())
            .toList();
    status.broker().ifPresent(state -> diagnoses.add(checkBroker(state, problems)));
    diagnoses.add(checkClock(health.readingsAndDetails(), nowMillis));
    diagnoses.addAll(checkLinks(links));
    diagnoses.addAll(NearbyDiagnoses.of(linkList, links));
    linkList
        .as(AddressFields.class)
        .addressChanged()
        .ifPresentOrElse(
            change ->
                diagnoses.addAll(
                    checkAddressChange(
                        change, peers, links, answers.getOrDefault("link.shared", none))),
            () -> diagnoses.add(checkPeers(peers, links)));
    checkOverdue(problems).ifPresent(diagnoses::add);
    diagnoses.add(checkHealth(health));
    return diagnoses;
  }

  private static Diagnosis checkBroker(String state, List<ProblemRow> problems) {
    BrokerPhase phase = BrokerPhase.parse(state);
    if (phase == BrokerPhase.RUNNING) {
      return Diagnosis.ok(BROKER, state);
    }
    // A missing broker package is the only failure that the status call may not list as a problem.
    String install = "install the package echofield-broker, restart the agent, and check again";
    String otherwise = phase == BrokerPhase.FAILED ? install : "if this persists, check the status";
    return problems.stream()
        .filter(problem -> problem.code().startsWith(BROKER + "-"))
        .findFirst()
        .map(problem -> {
          String command = problem.command().orElse("");
          String next = problem.next().orElse("").replace(": " + command, "");
          return Diagnosis.fix(BROKER, problem.what(), next, command)
              .withIndependent(problem.code().startsWith(BROKER + "-port-"));
        })
        .orElseGet(() -> Diagnosis.fix(BROKER, state, otherwise, "echofield status"));
  }

  /**
   * Checks this machine's clock.
   *
   * @param readings the node's readings; empty without an agent, in which case the clock is not
   *     compared with peers
   */
  public static Diagnosis checkClock(List<ReadingRow> readings, long nowMillis) {
    if (!WallTime.isPlausible(nowMillis)) {
      return Diagnosis.fix(
          CLOCK,
          "is not set",
          "set it; until then, orders are held",
          "sudo timedatectl set-ntp true");
    }
    return readings.stream()
        .filter(reading -> reading.name().equals("clock_off_min"))
        .findFirst()
        .map(off ->
            off.isOk()
                ? Diagnosis.ok(CLOCK, "agrees with the peers")
                : Diagnosis.fix(
                    CLOCK,
                    "is "
                        + ReadingText.clockOffset(off.value().longValue() * 60_000)
                        + ", compared with the peers",
                    "set it",
                    "sudo timedatectl set-ntp true"))
        .orElseGet(() -> Diagnosis.ok(CLOCK, "is set"));
  }

  private static List<Diagnosis> checkLinks(List<LinkRow> links) {
    List<Diagnosis> diagnoses = new ArrayList<>();
    for (LinkRow link : links) {
      String what = "link " + link.name();
      String state = link.state();
      String slow =
          link.activity()
              .roundTrip()
              .filter(RoundTrip::slow)
              .map(trip -> " on a slow link (round trip " + trip.text() + ")")
              .orElse("");
      if (state.equals("up") && link.reason().isEmpty()) {
        diagnoses.add(
            Diagnosis.ok(
                what, "up" + slow + ", reaches " + Plural.of(link.listeners().size(), "node")));
      } else if (state.equals("connecting") && !slow.isEmpty()) {
        diagnoses.add(
            Diagnosis.note(
                what,
                state + slow,
                "this can take a few minutes",
                "echofield link show " + link.name()));
      } else {
        String next = link.next();
        // A fallback link that is down is not an error: neighbours leave, and a shared address may
        // not be in use yet.
        boolean isFallback =
            link.activity().found().orElse(false) && OwnLinks.isFallback(new LinkName(link.name()));
        boolean isCommand = next.matches("(echofield|meshtastic) [^;]*");
        diagnoses.add(
            new Diagnosis(
                what,
                state.equals("down") && !isFallback
                    ? Diagnosis.Verdict.FIX
                    : Diagnosis.Verdict.NOTE,
                state + ": " + link.reason(),
                isCommand ? "" : next,
                isCommand ? next : "echofield link show " + link.name()));
      }
    }
    return diagnoses.isEmpty()
        ? List.of(
            Diagnosis.note(
                "links",
                "none: the node works alone",
                "add one",
                "echofield agent run --sync-path DIR"))
        : diagnoses;
  }

  /** Diagnoses a change of this machine's address, which can explain why members are silent. */
  private static List<Diagnosis> checkAddressChange(
      AddressFields.Change change, List<NodeRow> peers, List<LinkRow> links, AnswerFields shared) {
    String found = "changed from " + change.before() + " to " + change.now();
    List<String> gone = unreachableNames(peers);
    if (gone.isEmpty()) {
      String next = "if members have stored the old address, share the new one";
      return List.of(
          Diagnosis.note(ADDRESS, found, next, "echofield link share --help"),
          checkPeers(peers, links));
    }
    List<String> informed =
        shared.texts("urls").isEmpty()
            ? List.of()
            : shared.docs("applied").stream().map(row -> row.text("node")).toList();
    List<String> uninformed = gone.stream().filter(name -> !informed.contains(name)).toList();
    if (uninformed.isEmpty()) {
      return List.of(
          Diagnosis.note(
              ADDRESS,
              found
                  + "; "
                  + MessageCatalog.joinNames(gone)
                  + " can reconnect through a shared address",
              "check that a shared address points to this machine",
              "echofield link share"));
    }
    // If some peers have reconnected, the rest may be missing for unrelated reasons.
    boolean all = gone.size() == peers.size();
    return List.of(
        new Diagnosis(
            ADDRESS,
            all ? Diagnosis.Verdict.FIX : Diagnosis.Verdict.NOTE,
            found + "; " + MessageCatalog.joinNames(uninformed) + " may still use the old one",
            "a member without the new address needs a new invitation",
            "echofield swarm invite " + uninformed.getFirst()));
  }

  /** Reports the first machine that should be back by now. */
  private static Optional<Diagnosis> checkOverdue(List<ProblemRow> problems) {
    return problems.stream()
        .filter(problem -> List.of("shut-down", "late").contains(problem.code()))
        .filter(problem -> !problem.byItself())
        .findFirst()
        .map(problem ->
            Diagnosis.fix(
                "overdue",
                problem.what(),
                problem.next().orElse(""),
                problem.command().orElse("")));
  }

  private static List<String> unreachableNames(List<NodeRow> peers) {
    return peers.stream()
        .filter(one -> one.isGone() || one.state().equals("suspect"))
        .map(NodeRow::node)
        .toList();
  }

  private static Diagnosis checkPeers(List<NodeRow> peers, List<LinkRow> links) {
    List<String> gone = unreachableNames(peers);
    if (peers.isEmpty()) {
      return Diagnosis.note(
          "peers", "no other node has been reachable yet", "", "echofield link list");
    } else if (gone.isEmpty() && links.stream().allMatch(link -> link.listeners().isEmpty())) {
      // Soon after a start, the stored reports are not overdue yet.
      return Diagnosis.note(
          "peers",
          Plural.of(peers.size(), "node") + " known, but no link reaches any now",
          "",
          "echofield link list");
    } else if (gone.isEmpty()) {
      return Diagnosis.ok("peers", Plural.of(peers.size(), "node") + ", all reachable");
    }
    return Diagnosis.note(
        "peers",
        Texts.format(
            "%d of %s not reachable: %s",
            gone.size(), Plural.of(peers.size(), "node"), MessageCatalog.joinNames(gone)),
        "",
        "echofield why node " + gone.getFirst());
  }

  private static Diagnosis checkHealth(NodeHealth answer) {
    String state = answer.state();
    if (state.equals("ok") || state.equals("starting")) {
      return Diagnosis.ok(
          "health", state.equals("ok") ? "all readings are ok" : "the first checks are running");
    }
    String bad =
        answer.readings().stream()
            .filter(reading -> !reading.isOk())
            .map(HealthFormatter::describe)
            .collect(Collectors.joining(", "));
    boolean onlyDiskOrNetwork =
        !bad.isEmpty()
            && answer.readings().stream()
                .allMatch(
                    reading -> reading.isOk() || ReadingText.isOfDiskOrNetwork(reading.name()));
    return new Diagnosis(
        "health",
        state.equals("critical") ? Diagnosis.Verdict.FIX : Diagnosis.Verdict.NOTE,
        state + Texts.afterColon(bad),
        "",
        "echofield why health",
        !onlyDiskOrNetwork);
  }
}
