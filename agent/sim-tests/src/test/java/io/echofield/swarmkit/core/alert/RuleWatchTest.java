package io.echofield.swarmkit.core.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.alert.RuleAlert.Cause;
import io.echofield.swarmkit.core.heal.Hold;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.heal.Term;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.node.RuleNotification;
import io.echofield.swarmkit.core.node.context.HealingSettings;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualMachine;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rules of a van have something to say, and nodes of a virtual swarm send it. */
class RuleWatchTest {
  private static final long SLICE_MILLIS = 5_000;
  private static final long MINUTE = 60_000;
  private static final String TEXT = "NOTIFY the web is down";

  private VirtualSwarm swarm;
  private VirtualCell cell;
  private VirtualNode van;
  private VirtualNode base;
  private VirtualNode hut;
  private final List<Sender> senders = new ArrayList<>();

  /** The alerts of each message. */
  private final List<List<String>> messages = new ArrayList<>();

  private boolean down;

  /** How many checks find the web up after a noop. */
  private int relief;

  private int reliefLeft;

  private final class Sender {
    final VirtualNode node;
    final Set<Cause> causes;
    AlertIndex alertIndex;
    RuleWatch watch;
    OptionalLong openSince;
    int count;

    Sender(VirtualNode node, Cause... causes) {
      this.node = node;
      this.causes = Set.of(causes);
      node.command(AlertTasks.senderDeclaration(true));
      begin();
      senders.add(this);
    }

    void begin() {
      alertIndex = new AlertIndex();
      watch = new RuleWatch(causes, alertIndex, IncidentSettings.SETTLE_MILLIS);
      open();
    }

    void open() {
      openSince = OptionalLong.of(node.clock.now().monoMillis());
    }

    void look() {
      alertIndex.catchUp(node.core());
      List<RuleAlert> due = watch.dueAlerts(node.core(), openSince, node.clock.now());
      for (List<RuleAlert> message : RuleWatch.groupIntoMessages(due, node.wallMillis())) {
        if (openSince.isPresent()) {
          count++;
          messages.add(message.stream().map(RuleWatchTest::text).toList());
          watch.markSent(message);
        }
      }
      for (Command record : watch.records()) {
        if (node.command(record).filter(Reply.Accepted.class::isInstance).isPresent()) {
          watch.markRecorded(record);
        }
      }
    }
  }

  private static String text(RuleAlert alert) {
    String by = alert.cause() == Cause.REPAIR ? " by " + alert.action() : "";
    return alert.cause() + " " + alert.text() + by;
  }

  private void start(VirtualSwarm empty, String... steps) {
    swarm = empty;
    cell = swarm.cell("site");
    base = swarm.node("base", cell);
    hut = swarm.node("hut", cell);
    van = swarm.node("van", cell);
    List<ActionName> actions = Stream.of(steps).map(ActionName::new).toList();
    van.rules = List.of(new Rule("web", List.of(Term.down("web", Hold.USUAL)), actions));
    HealingSettings usual = HealingSettings.DEFAULT;
    van.healing =
        new HealingSettings(
            usual.verifyMillis(),
            usual.bootId(),
            usual.connectivityReadings(),
            usual.totalAllowance(),
            new TreeMap<>(Map.of(new ActionName("notify"), "the web is down")));
    van.machine =
        new VirtualMachine() {
          @Override
          public Findings runChecks() {
            boolean up = !down || reliefLeft-- > 0;
            HealthState state = up ? HealthState.OK : HealthState.CRITICAL;
            return Findings.of(List.of(new Reading("web_up", up ? 1_000 : 0, state)));
          }

          @Override
          public boolean execute(Job.RunAction job) {
            reliefLeft = job.action().text().equals("noop") ? relief : 0;
            return VirtualMachine.super.execute(job);
          }
        };
    swarm.startAll();
    swarm.run(MINUTE);
  }

  private void start(String... steps) {
    start(VirtualSwarm.closed(55), steps);
  }

  private void run(long minutes) {
    for (long passed = 0; passed < minutes * MINUTE; passed += SLICE_MILLIS) {
      swarm.run(SLICE_MILLIS);
      senders.stream().filter(sender -> !sender.node.isSuspended()).forEach(Sender::look);
    }
  }

  /** A fault that begins and ends. */
  private void fault() {
    down = true;
    run(6);
    down = false;
    run(4);
  }

  private long runs(String action) {
    return van.executedJobs.stream().filter(job -> job.action().text().equals(action)).count();
  }

  @Test
  @Shows("A-4")
  void eachFaultIsOneAlertWithSeveralSendersAndOverRestarts() {
    start("notify");
    List<Sender> both = List.of(new Sender(base, Cause.NOTIFY), new Sender(hut, Cause.NOTIFY));
    down = true;
    run(10);
    assertThat(messages).containsExactly(List.of(TEXT));
    swarm.nodes().forEach(VirtualNode::restart);
    both.forEach(Sender::begin);
    run(10);
    assertThat(messages).hasSize(1);
    down = false;
    run(5);
    fault();
    assertThat(messages).containsExactly(List.of(TEXT), List.of(TEXT));
  }

  @Test
  @Shows("A-4")
  void aSummaryCoversNoLaterAlertAlthoughTheClockHasGoneBack() {
    start("notify");
    van.clock.skewMillis = 24 * 60 * MINUTE;
    writeAlert("first");
    writeAlert("second");
    UnsentAlerts unsent = new UnsentAlerts(Set.of(Cause.NOTIFY));
    UnsentAlerts.records(read(unsent)).forEach(base::command);
    assertThat(read(unsent)).isEmpty();

    van.clock.skewMillis = 0;
    writeAlert("third");

    assertThat(read(unsent)).extracting(RuleAlert::text).containsExactly("third");
    assertThat(read(new UnsentAlerts(Set.of(Cause.NOTIFY))))
        .extracting(RuleAlert::text)
        .containsExactly("third");
  }

  private void writeAlert(String text) {
    van.command(
        new Command.RecordTask(RuleNotification.ACTION, new TreeMap<>(Map.of("text", text))));
    swarm.run(MINUTE);
  }

  private List<RuleAlert> read(UnsentAlerts unsent) {
    while (!unsent.catchUp(base.core())) {
      // continues
    }
    return unsent.all(base.wallMillis());
  }

  @Test
  void theRulesOwnMachineSendsFirstAndAnotherIfItCannot() {
    start("notify");
    Sender other = new Sender(base, Cause.NOTIFY);
    Sender own = new Sender(van, Cause.NOTIFY);
    fault();
    assertThat(List.of(own.count, other.count)).containsExactly(1, 0);
    own.openSince = OptionalLong.empty();
    fault();
    own.open();
    run(10);
    assertThat(List.of(own.count, other.count)).containsExactly(1, 1);
  }

  @Test
  void sendersThatDoNotKnowTextsOfRulesOnlyDelayThem() {
    start("notify");
    van.command(AlertTasks.senderDeclaration(true));
    hut.command(AlertTasks.senderDeclaration(true));
    Sender sender = new Sender(base, Cause.NOTIFY);
    fault();
    assertThat(messages).containsExactly(List.of(TEXT));
    assertThat(sender.alertIndex.incidents()).isEmpty();
  }

  @Test
  @Needs.Time
  @Gate
  void aRuleThatComesByItsNotifyAgainAndAgainRaisesOneAlert() {
    start("broken", "notify");
    Sender sender = new Sender(base, Cause.NOTIFY);
    down = true;
    run(30);
    assertThat(runs("notify")).isGreaterThan(1);
    assertThat(sender.count).isOne();
  }

  @Test
  void aFaultThatReturnsAfterEachRepairIsOneFault() {
    start("notify", "noop");
    relief = 1;
    Sender sender = new Sender(base, Cause.NOTIFY);
    down = true;
    run(30);
    assertThat(runs("noop")).isGreaterThan(1);
    assertThat(sender.count).isOne();
  }

  @Test
  @Needs.Time
  void aNotifyAfterRepairsThatDoNotHoldRaisesOneAlert() {
    start("noop", "notify");
    relief = 1;
    Sender sender = new Sender(base, Cause.NOTIFY);
    down = true;
    run(8 * 60);
    assertThat(runs("notify")).isGreaterThan(1);
    assertThat(sender.count).isOne();
  }

  @Test
  void anOrderedNotifyIsNoAlert() {
    start("notify");
    Sender sender = new Sender(base, Cause.NOTIFY, Cause.REPAIR);
    base.add(van, "notify");
    van.add(van, "notify");
    run(5);
    assertThat(runs("notify")).isEqualTo(2);
    assertThat(sender.count).isZero();
  }

  @Test
  void inAnOpenSwarmANodeSendsOnlyItsOwnTexts() {
    start(VirtualSwarm.open(55), "notify");
    Sender other = new Sender(base, Cause.NOTIFY);
    Sender own = new Sender(van, Cause.NOTIFY);
    own.openSince = OptionalLong.empty();
    fault();
    assertThat(messages).isEmpty();
    assertThat(List.of(own.watch.unsentCount(), other.watch.unsentCount())).containsExactly(1, 0);
    own.open();
    run(1);
    assertThat(List.of(own.count, other.count)).containsExactly(1, 0);
  }

  @Test
  @Needs.Time
  @Gate
  void theTextsOfAMachineThatWasAwayForAMonthAreOneMessage() {
    start("notify");
    List<Sender> both = List.of(new Sender(base, Cause.NOTIFY), new Sender(hut, Cause.NOTIFY));
    run(1);
    van.cut(cell);
    for (int i = 0; i < 3; i++) {
      fault();
      swarm.skipTime(10 * 24 * 60 * MINUTE);
    }
    van.heal(cell);
    run(15);
    assertThat(messages).containsExactly(List.of(TEXT, TEXT, TEXT));
    both.forEach(Sender::begin);
    run(15);
    assertThat(messages).hasSize(1);
  }

  @Test
  void aSenderThatReturnsRepeatsNothing() {
    start("notify");
    Sender stays = new Sender(base, Cause.NOTIFY);
    Sender returns = new Sender(hut, Cause.NOTIFY);
    run(1);
    hut.cut(cell);
    fault();
    fault();
    swarm.skipTime(30 * 24 * 60 * MINUTE);
    hut.heal(cell);
    run(15);
    assertThat(List.of(stays.count, returns.count)).containsExactly(2, 0);
  }

  @Test
  void aSenderThatStoodStillWaitsForTheRecordsOfOthers() {
    start("notify");
    Sender own = new Sender(van, Cause.NOTIFY);
    Sender other = new Sender(base, Cause.NOTIFY);
    own.openSince = OptionalLong.empty();
    other.openSince = OptionalLong.empty();
    fault();
    own.open();
    van.suspend();
    other.open();
    run(10);
    van.resume();
    own.look();
    run(10);
    assertThat(List.of(own.count, other.count)).containsExactly(0, 1);
  }

  @Test
  void theFirstSenderOfASwarmLeavesOutWhatIsLongPast() {
    start("notify");
    fault();
    swarm.skipTime(2 * 24 * 60 * MINUTE);
    fault();
    Sender first = new Sender(base, Cause.NOTIFY);
    run(10);
    assertThat(messages).containsExactly(List.of(TEXT));
    assertThat(first.count).isOne();
  }

  @Test
  void anAlertIsNotRepeatedWhileItsRecordCannotBeWritten() {
    start("notify");
    Sender sender = new Sender(base, Cause.NOTIFY);
    sender.openSince = OptionalLong.empty();
    fault();
    base.diskFull = true;
    base.add(base, "noop");
    sender.open();
    run(5);
    assertThat(sender.watch.records()).hasSize(1);
    base.freeDisk();
    run(5);
    sender.begin();
    run(5);
    assertThat(messages).containsExactly(List.of(TEXT));
  }

  @Test
  void aRepairThatHelpedIsAnAlertOnlyForSendersThatAskForIt() {
    start("broken", "noop");
    relief = Integer.MAX_VALUE;
    Sender usual = new Sender(hut, Cause.NOTIFY);
    Sender curious = new Sender(base, Cause.NOTIFY, Cause.REPAIR);
    down = true;
    run(15);
    curious.begin();
    run(10);
    assertThat(messages).containsExactly(List.of("REPAIR web down by noop"));
    assertThat(usual.count).isZero();
  }
}
