package io.echofield.swarmkit.tools.it.alerts;

import static io.echofield.swarmkit.testing.Waits.await;

import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.tools.it.alerts.AlertReceiver.Channel;
import io.echofield.swarmkit.tools.it.alerts.AlertReceiver.Message;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.awaitility.core.TerminalFailureException;

/** Makes incidents happen, always in the same order. */
final class StagedIncidents {
  /** So many happen with four agents. */
  private static final int FEW = 2;

  private static final List<String> RIDGE = List.of("mast-5", "mast-6", "mast-7");

  /** Longer than any message may take here, with a turn of another speaker. */
  private static final Duration TOLD_MAX = Duration.ofMinutes(5);

  /** A speaker that missed the record of another one speaks within this time. */
  private static final long TURN_SECONDS = 135;

  private final AlertReceiver post;
  private final AlertSwarm swarm;
  private final List<StagedIncident> incidents = new ArrayList<>();

  /** Null if only the first two incidents happen. */
  private TcpProxy ridge;

  StagedIncidents(AlertReceiver post, AlertSwarm swarm) {
    this.post = post;
    this.swarm = swarm;
  }

  /** Makes incidents happen. */
  private interface Step {
    void run() throws Exception;
  }

  /** Runs the first incidents, and returns a table of them with all messages. */
  List<String> run(int count) throws Exception {
    Map<String, Step> all = new LinkedHashMap<>();
    all.put("a mast is stopped as planned", this::shutDown);
    all.put("a mast is killed", this::killed);
    all.put("three masts and the van lose power", this::power);
    all.put("the link of three masts fails", this::link);
    all.put("the first speaker dies before its turn", this::beforeTurn);
    all.put("a speaker dies before its record", this::beforeRecord);
    all.put("no way out for two minutes", this::noWay);
    all.put("a speaker restarts meanwhile", this::restart);
    all.put("the mail server is down", this::noMail);
    all.put("the brokers lose each other", this::cut);
    all.put("a mast falls silent again and again", this::again);
    all.put("a mast dies, then the brokers part", this::deathAndCut);
    for (var each : all.entrySet().stream().limit(count).toList()) {
      incidents.add(new StagedIncident(each.getKey()));
      each.getValue().run();
      System.out.println("alarm: " + each.getKey() + " is over");
    }
    if (count > FEW) {
      TimeUnit.SECONDS.sleep(TURN_SECONDS);
    }
    return table();
  }

  /** Starts the agents for so many incidents. */
  void start(int count) throws Exception {
    if (count > FEW) {
      ridge = swarm.ridge(RIDGE);
      swarm.start("base", "hut", "van", "mast-1", "mast-2");
      swarm.start("mast-3", "mast-4", "mast-5", "mast-6", "mast-7");
    } else {
      // These wait for a minute after their start.
      swarm.start("base", "hut");
      swarm.start("mast-1", "mast-2");
    }
  }

  // ------------------------------------------------------------- what happens

  private StagedIncident now() {
    return incidents.getLast();
  }

  private void kill(String... masts) throws Exception {
    now().begin();
    swarm.kill(masts);
  }

  private void shutDown() throws Exception {
    swarm.stop("mast-2");
  }

  private void killed() throws Exception {
    now().expect("mast-1", 1, 1);
    kill("mast-1");
    told("mast-1");
    bringBack("mast-1");
  }

  private void power() throws Exception {
    swarm.start("mast-2");
    List<String> masts = List.of("mast-2", "mast-3", "mast-4");
    masts.forEach(mast -> now().expect(mast, 1, 1));
    TimeUnit.SECONDS.sleep(5);
    kill("mast-2", "mast-3", "mast-4", AlertSwarm.VAN);
    told("mast-2");
    swarm.start("mast-2", "mast-3", "mast-4");
    for (String mast : masts) {
      back(mast);
    }
  }

  private void link() throws Exception {
    RIDGE.forEach(mast -> now().expect(mast, 1, 1));
    now().begin();
    ridge.cut();
    told("mast-5");
    ridge.heal();
    for (String mast : RIDGE) {
      back(mast);
    }
  }

  private void beforeTurn() throws Exception {
    String first = swarm.firstSpeaker("mast-1");
    now().expect("mast-1", 1, 1);
    now().allow(first);
    kill("mast-1");
    TimeUnit.SECONDS.sleep(8);
    swarm.kill(first);
    told("mast-1");
    swarm.start("mast-1", first);
    back("mast-1");
  }

  private void beforeRecord() throws Exception {
    AtomicReference<String> dead = new AtomicReference<>("");
    now().expect("mast-4", 1, 1);
    now().excuse("crash between answer and record");
    post.beforeAnswer(message -> {
      if (dead.compareAndSet("", message.sender())) {
        swarm.node(message.sender()).process().destroyForcibly();
      }
    });
    kill("mast-4");
    told("mast-4");
    post.beforeAnswer(message -> {});
    String speaker = dead.get();
    now().allow(speaker);
    // The other one finds no record.
    until(() ->
        messages("mast-4", Message::begins).stream()
            .anyMatch(each -> !each.sender().equals(speaker)));
    swarm.start("mast-4", speaker);
    back("mast-4");
  }

  private void noWay() throws Exception {
    now().expect("mast-2", 1, 1);
    post.mailCable().cut();
    post.phoneCable().cut();
    kill("mast-2");
    TimeUnit.SECONDS.sleep(60);
    swarm.start("mast-2");
    TimeUnit.SECONDS.sleep(60);
    post.mailCable().heal();
    post.phoneCable().heal();
    told("mast-2");
    back("mast-2");
  }

  private void restart() throws Exception {
    now().expect("mast-3", 1, 1);
    kill("mast-3");
    told("mast-3");
    String speaker = messages("mast-3", Message::begins).get(0).sender();
    swarm.stop(speaker); // as planned, because a busy machine needs longer than silent_after
    swarm.start(speaker, "mast-3");
    back("mast-3");
  }

  private void noMail() throws Exception {
    now().expect("mast-6", 1, 1);
    post.mailCable().cut();
    kill("mast-6");
    until(() -> !messages("mast-6", Message::begins).isEmpty());
    post.mailCable().heal();
    bringBack("mast-6");
  }

  private void cut() throws Exception {
    AlertSwarm.SPEAKERS.forEach(now()::expectFrom);
    now().begin();
    swarm.bridge().cut();
    told("base");
    told("hut");
    swarm.bridge().heal();
    back("base");
    back("hut");
  }

  /** The fourth time within a day, the message says so, and its return is told an hour later. */
  private void again() throws Exception {
    now().expect("mast-5", 2, 1);
    kill("mast-5");
    told("mast-5");
    swarm.start("mast-5");
    back("mast-5");
    swarm.kill("mast-5");
    until(() -> messages("mast-5", Message::begins).size() == 2 * Channel.values().length);
    swarm.start("mast-5");
  }

  /** The record of the first message cannot reach the other speaker. */
  private void deathAndCut() throws Exception {
    // People hear an hour later that a machine is back which often falls silent.
    now().expect("mast-1", 1, StagedIncident.ANY);
    now().excuse("cut between speakers");
    AlertSwarm.SPEAKERS.forEach(now()::allow);
    kill("mast-1");
    TimeUnit.SECONDS.sleep(8);
    swarm.bridge().cut();
    until(() ->
        messages("mast-1", Message::begins).stream().map(Message::sender).distinct().count()
            == AlertSwarm.SPEAKERS.size());
    swarm.bridge().heal();
    swarm.start("mast-1");
  }

  // ------------------------------------------------------------- what people were told

  private List<Message> messages(String machine, Predicate<Message> kind) throws IOException {
    return post.messages().stream()
        .filter(each -> each.wallMillis() >= now().beganMillis())
        .filter(each -> each.isAbout(machine) && kind.test(each))
        .toList();
  }

  /** Waits until people know on both ways that a machine is silent. */
  private void told(String machine) {
    until(() ->
        messages(machine, Message::begins).stream().map(Message::channel).distinct().count()
            == Channel.values().length);
  }

  private void back(String machine) {
    until(() ->
        messages(machine, Message::ends).stream().map(Message::channel).distinct().count()
            == Channel.values().length);
  }

  /**
   * Starts a machine, and waits until both speakers know that its return was told. If they are
   * parted before that, the all-clear is rightly repeated.
   */
  private void bringBack(String machine) throws IOException {
    swarm.start(machine);
    told(machine);
    back(machine);
    String number = messages(machine, Message::ends).getFirst().number();
    await(TOLD_MAX).until(() -> swarm.speakersUnawareOfEnd(number), List::isEmpty);
  }

  /** Waits; what was in vain shows in the table. */
  private static void until(Callable<Boolean> condition) {
    try {
      await(TOLD_MAX).pollInterval(Duration.ofMillis(200)).until(condition);
    } catch (TerminalFailureException e) {
      System.out.println("alarm: waited in vain");
    }
  }

  /** All messages with one number belong to the incident in which the first one came. */
  private List<String> table() throws IOException {
    Map<String, StagedIncident> byNumber = new HashMap<>();
    List<Message> all = new ArrayList<>(post.messages());
    all.sort(Comparator.comparingLong(Message::wallMillis));
    for (Message each : all) {
      StagedIncident then =
          incidents.stream()
              .filter(one -> one.beganMillis() <= each.wallMillis())
              .reduce(incidents.get(0), (one, next) -> next);
      byNumber.computeIfAbsent(each.number(), number -> then).add(each);
    }
    return incidents.stream().flatMap(each -> each.lines().stream()).toList();
  }
}
