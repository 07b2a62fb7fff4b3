package io.echofield.swarmkit.core.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.core.sync.LinkView;
import io.echofield.swarmkit.lab.swarm.SizedSwarms;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Sizes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** A virtual swarm in which the node {@code base} sends alerts. */
abstract class WatchedSwarm {
  private static final long SLICE_MILLIS = 10_000;
  static final long MINUTE = 60_000;

  VirtualSwarm swarm;
  VirtualCell near;
  VirtualCell far;
  VirtualNode base;
  VirtualNode mast;
  final List<VirtualNode> distant = new ArrayList<>();
  AlertWatch watch;
  final List<String> told = new ArrayList<>();

  final List<DueAlert> alerts = new ArrayList<>();

  /** When the incident of the last message began. */
  long sinceMillis;

  boolean waitsForBroker;

  /** Whether messages can leave. */
  boolean open = true;

  @BeforeEach
  void start() {
    start(3);
  }

  void start(int huts) {
    distant.clear();
    swarm = SizedSwarms.closed(33, Sizes.of("beacons-per-minute", 1, SizedSwarms.BEACONS_MAX));
    near = swarm.cell("near");
    far = swarm.cell("far");
    base = swarm.node("base", near, far);
    mast = swarm.node("mast", near);
    for (int hut = 1; hut <= huts; hut++) {
      distant.add(swarm.node("hut-" + hut, far));
    }
    swarm.nodes().forEach(node -> node.maxAgeMillis = 15 * MINUTE);
    swarm.startAll();
    watch = new AlertWatch(IncidentSettings.DEFAULT, List.of());
    run(12);
    assertThat(told).isEmpty();
  }

  /** Lets minutes pass and notes what people are told: stage, kind, link, machines, others. */
  void run(long minutes) {
    runMillis(minutes * MINUTE);
  }

  void runMillis(long millis) {
    for (long passed = 0; passed < millis; passed += SLICE_MILLIS) {
      swarm.run(SLICE_MILLIS);
      AlertPlan plan =
          watch.poll(
              base.core(),
              link ->
                  base.core().links().stream()
                      .filter(view -> view.name().equals(link))
                      .noneMatch(LinkView::up),
              waitsForBroker,
              OptionalLong.of(0),
              base.clock.now());
      plan.records().forEach(this::record);
      for (DueAlert each : open ? plan.alerts() : List.<DueAlert>of()) {
        sinceMillis = each.sinceMillis();
        alerts.add(each);
        told.add(
            String.join(
                " ",
                each.stage().name(),
                each.kind().name(),
                each.kind().isAbsence() ? each.subject() : "",
                names(each.machines()),
                names(each.otherMachines())));
        record(each.key(), watch.markSent(each, "text"));
      }
    }
  }

  String names(List<AlertedMachine> machines) {
    List<Author> ids = machines.stream().map(AlertedMachine::id).toList();
    return swarm.nodes().stream()
        .filter(node -> ids.contains(node.author()))
        .map(node -> node.id().text())
        .sorted()
        .toList()
        .toString();
  }

  void record(String key, Command command) {
    Optional<Reply.Result> reply = base.command(command);
    assertThat(reply).containsInstanceOf(Reply.Accepted.class);
    watch.markRecorded(key);
  }

  /** Makes these readings of the mast critical, and no others. */
  void reads(String... critical) {
    List<Reading> readings =
        Stream.of(critical).map(name -> new Reading(name, 0, HealthState.CRITICAL)).toList();
    mast.machine = () -> Findings.of(readings);
  }

  List<String> subjects() {
    return alerts.stream().map(each -> each.stage() + " " + each.subject()).toList();
  }
}
