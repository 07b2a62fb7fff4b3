package io.echofield.swarmkit.feature.alerts;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.core.alert.AlertPlan;
import io.echofield.swarmkit.core.alert.AlertWatch;
import io.echofield.swarmkit.core.alert.AlertedMachine;
import io.echofield.swarmkit.core.alert.Declarations;
import io.echofield.swarmkit.core.alert.DueAlert;
import io.echofield.swarmkit.core.heal.Episode;
import io.echofield.swarmkit.core.heal.EpisodeState.Phase;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.driver.Clocks;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.feature.DashboardAddress;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.link.Link;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.AlertText;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends alerts about the machines of the swarm, and queued notices. Runs every few seconds, on its
 * own thread.
 */
public final class AlertService implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AlertService.class);
  private static final long LOOK_MILLIS = 5_000;

  private static final long CLOSE_MILLIS_MAX = 3_000;
  private static final long WORKING_NANOS = TimeUnit.MINUTES.toNanos(2);

  /** Maximum wait for a delivery. A slower destination's result is collected at the next poll. */
  private static final long TELL_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

  /**
   * Maximum number of alerts sent individually. More, or several of which one is over a week old,
   * are combined into a summary.
   */
  private static final int SINGLY_MAX = 5;

  private static final Duration LONG = Duration.ofDays(7);

  // Set at construction.
  private final boolean comesAndGoes;
  private final FeatureContext context;
  private final String node;
  private final NodeDriver driver;
  private final TimedNode timed;
  private final Clocks clocks = new Clocks();
  private final BooleanSupplier waitsForBroker;
  private final AlertDispatcher dispatcher;
  private final AlertTimes times = new AlertTimes();
  private final IncidentTexts texts = new IncidentTexts(times);
  private final PendingIncidentsFile file;
  private final AlertWatch watch;
  private final RuleAlertService rules;
  private final ScheduledExecutorService thread = Daemons.timer("notices");

  /** Time of the first delivery attempt, by alert key. */
  private final Map<String, Instant> tried = new HashMap<>();

  /**
   * Finds the records that this node must still publish about itself; empty once all are written.
   */
  private Optional<Declarations> declarations = Optional.of(new Declarations());

  /** The message in flight; no other one starts before its result is known. */
  private Optional<Sending> sending = Optional.empty();

  private volatile long workedNanos = System.nanoTime();

  /** A message, its alerts, and whether a destination accepted it. */
  private record Sending(List<DueAlert> alerts, Alert outgoing, Future<Boolean> accepted) {}

  private AlertService(FeatureContext context, AlertOptions options, AlertDispatcher dispatcher) {
    this.waitsForBroker = options.waitsForBroker();
    this.comesAndGoes = options.comesAndGoes();
    this.context = context;
    this.node = context.name().text();
    this.driver = context.driver();
    this.timed = new TimedNode(driver);
    this.dispatcher = dispatcher;
    this.file = new PendingIncidentsFile(AlertsModule.folder(context));
    this.watch = new AlertWatch(AlertsModule.incidentSettings(context), file.read());
    watch.setReportsRollStops(context.setting(AlertsModule.RULES));
    this.rules = new RuleAlertService(context, dispatcher, watch.alertIndex());
  }

  static AlertService start(
      FeatureContext context, AlertOptions options, AlertDispatcher dispatcher) {
    AlertService service = new AlertService(context, options, dispatcher);
    service.watch.restoreLinks(context.api().restoredLinks());
    ScheduledFuture<?> unused =
        service.thread.scheduleWithFixedDelay(
            service::work, LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    return service;
  }

  private void work() {
    try {
      declare();
      if (dispatcher.hasReceivers()) {
        sendDue();
        rules.work();
      }
      dispatcher.deliver(this::isOver);
      workedNanos = System.nanoTime();
    } catch (RuntimeException e) {
      // The store is down or the node is stopping: the next poll continues here.
      LOG.debug("notices=wait reason=\"{}\"", e.toString());
    }
  }

  private void declare() {
    if (declarations.isPresent()) {
      List<Command> missing =
          timed.askUntilReady(
              swarmNode ->
                  declarations
                      .get()
                      .findMissing(swarmNode, dispatcher.hasReceivers(), comesAndGoes));
      boolean done = true;
      for (Command each : missing) {
        done &= timed.write(each);
      }
      declarations = done ? Optional.empty() : declarations;
    }
  }

  private void sendDue() {
    settle();
    OptionalLong open = dispatcher.openSinceNanos();
    AlertPlan plan =
        timed.askUntilReady(
            swarmNode ->
                watch.catchUp(swarmNode) ? Optional.of(look(swarmNode, open)) : Optional.empty());
    Instant now = Instant.now();
    file.write(watch.pendingIncidents());
    for (var record : plan.records().entrySet()) {
      if (timed.write(record.getValue())) {
        watch.markRecorded(record.getKey());
      }
    }
    if (!plan.alerts().isEmpty() && sending.isEmpty() && dispatcher.isReady()) {
      say(plan.alerts(), now);
    } else if (plan.hasWaitingAlerts()) {
      dispatcher.look();
    }
  }

  private AlertPlan look(SwarmNode swarmNode, OptionalLong openNanos) {
    // Read the clocks directly: the time of the node's last event advances in jumps that look like
    // stalls.
    Now now = clocks.get();
    long nanos = System.nanoTime();
    long mono = now.monoMillis();
    OptionalLong openMono =
        openNanos.isPresent()
            ? OptionalLong.of(mono - TimeUnit.NANOSECONDS.toMillis(nanos - openNanos.getAsLong()))
            : openNanos;
    return watch.poll(
        swarmNode,
        link -> isBroken(link, now.wallMillis()),
        waitsForBroker.getAsBoolean(),
        openMono,
        now);
  }

  private boolean isBroken(LinkName name, long nowMillis) {
    return driver.links().stream()
        .filter(link -> link.name().equals(name))
        .map(Link::status)
        .anyMatch(status -> status.isBroken(nowMillis));
  }

  private void say(List<DueAlert> alerts, Instant now) {
    tried.keySet().retainAll(alerts.stream().map(DueAlert::key).toList());
    boolean old =
        alerts.stream()
            .filter(each -> each.stage() == DueAlert.Stage.BEGUN)
            .anyMatch(each -> Instant.ofEpochMilli(each.sinceMillis()).isBefore(now.minus(LONG)));
    if (alerts.size() > SINGLY_MAX || (old && alerts.size() > 1)) {
      tell(alerts, outgoing(alerts, texts.summary(alerts, now), now));
      return;
    }
    for (DueAlert each : alerts) {
      if (!tell(List.of(each), outgoing(List.of(each), texts.of(each, now), now))) {
        return;
      }
    }
  }

  /** Sends a message; returns whether a destination has accepted it by now. */
  @CanIgnoreReturnValue
  private boolean tell(List<DueAlert> alerts, Alert outgoing) {
    sending = Optional.of(new Sending(alerts, outgoing, dispatcher.tell(outgoing)));
    return settle();
  }

  /** Records the message in flight if it was accepted; returns whether it was. */
  @CanIgnoreReturnValue
  private boolean settle() {
    if (sending.isEmpty()) {
      return false;
    }
    Sending message = sending.get();
    Optional<Boolean> result = AlertDispatcher.result(message.accepted(), TELL_NANOS_MAX);
    if (result.isEmpty()) {
      return false;
    }
    sending = Optional.empty();
    if (result.get()) {
      for (DueAlert each : message.alerts()) {
        told(each, message.outgoing());
      }
    }
    return result.get();
  }

  private Alert outgoing(List<DueAlert> alerts, String text, Instant now) {
    DueAlert alert = alerts.get(0);
    List<String> machines =
        alerts.stream()
            .flatMap(each -> each.machines().stream())
            .map(AlertedMachine::name)
            .distinct()
            .toList();
    String number = " #" + alert.number();
    String clean = AlertText.clean(text);
    String cut = AlertText.fit(clean, Alert.TEXT_CHARACTERS_MAX - number.length());
    return new Alert(
        node,
        cut + number,
        alert.number(),
        // Use the same time for each retry, so that services recognise duplicates.
        tried.computeIfAbsent(alert.key(), key -> now),
        alert.stage() == DueAlert.Stage.BEGUN,
        DashboardAddress.link(context, machines));
  }

  private void told(DueAlert alert, Alert outgoing) {
    LOG.warn("alarm incident={} text=\"{}\"", alert.number(), outgoing.text());
    Command record = watch.markSent(alert, outgoing.text());
    file.write(watch.pendingIncidents());
    if (timed.write(record)) {
      watch.markRecorded(alert.key());
    }
  }

  /** Whether the problem for which a rule's action wrote an alert is resolved. */
  private boolean isOver(String action) {
    try {
      return timed.ask(swarmNode -> isOver(swarmNode, action));
    } catch (RuntimeException e) {
      return false;
    }
  }

  private static boolean isOver(SwarmNode node, String action) {
    List<Episode> episodes =
        node.healer().episodes().stream()
            .filter(each -> each.rule().steps().stream().anyMatch(s -> s.text().equals(action)))
            .toList();
    return !episodes.isEmpty()
        && episodes.stream()
            .allMatch(each -> each.phase() == Phase.CALM || !each.problemPresent().orElse(true));
  }

  /** Whether a poll of the swarm succeeded recently. Thread-safe. */
  public boolean isWorking() {
    return System.nanoTime() - workedNanos < WORKING_NANOS;
  }

  private void finish() {
    try {
      if (sending.filter(message -> message.accepted().isDone()).isPresent()) {
        settle();
      }
      rules.settle(0);
    } catch (RuntimeException e) {
      LOG.debug("notices=not-recorded reason=\"{}\"", e.toString());
    }
  }

  /**
   * Stops the service. A message in flight gets time to be recorded, so that no node resends it.
   */
  @Override
  public void close() {
    dispatcher.close();
    if (!thread.isShutdown()) {
      thread.execute(this::finish);
    }
    Daemons.end(thread, CLOSE_MILLIS_MAX);
  }
}
