package io.echofield.swarmkit.feature.alerts;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.core.alert.AlertIndex;
import io.echofield.swarmkit.core.alert.RuleAlert;
import io.echofield.swarmkit.core.alert.RuleWatch;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.web.DashboardAddress;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the rule alerts that {@link RuleWatch} reports as due. Runs on the {@link AlertService}
 * thread.
 */
final class RuleAlertService {
  private static final Logger LOG = LoggerFactory.getLogger(RuleAlertService.class);

  /** Maximum wait for a delivery. A slower destination's result is collected at the next poll. */
  private static final long SEND_WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

  /** Maximum number of messages per poll, so that rule alerts do not delay incident alerts. */
  private static final int MESSAGES_MAX = 5;

  /** A message and the alerts in it. */
  private record Message(List<RuleAlert> alerts, Alert alert) {}

  private record InFlightMessage(Message message, Future<Boolean> accepted) {}

  // Set at construction.
  private final FeatureContext context;
  private final TimedNode timedNode;
  private final AlertDispatcher dispatcher;
  private final RuleTexts texts;
  private final RuleWatch watch;
  private final boolean enabled;

  /** The message being sent. No other message is sent until its result is known. */
  private Optional<InFlightMessage> inFlight = Optional.empty();

  RuleAlertService(FeatureContext node, AlertDispatcher dispatcher, AlertIndex alertIndex) {
    Set<RuleAlert.Cause> causes = EnumSet.noneOf(RuleAlert.Cause.class);
    if (node.setting(AlertsModule.RULES)) {
      causes.add(RuleAlert.Cause.NOTIFY);
    }
    if (node.setting(AlertsModule.REPAIRS)) {
      causes.add(RuleAlert.Cause.REPAIR);
    }
    this.context = node;
    this.timedNode = new TimedNode(node.driver());
    this.dispatcher = dispatcher;
    this.texts = new RuleTexts(node.name().text(), new AlertTimes());
    this.watch = new RuleWatch(causes, alertIndex, AlertsModule.settleMillis());
    this.enabled = !causes.isEmpty();
  }

  /** Sends the alerts that are due. Call every few seconds, once the index is up to date. */
  void poll() {
    if (!enabled) {
      return;
    }
    collectResult(0);
    Optional<List<Message>> due = Optional.empty();
    while (due.isEmpty()) {
      OptionalLong open = dispatcher.reachableSinceNanos();
      due = timedNode.query(node -> dueMessages(node, open));
    }
    dispatcher.setPendingRuleAlerts(watch.unsentCount());
    if (watch.hasWaitingAlerts()) {
      dispatcher.startProbes();
    }
    for (Message message : inFlight.isEmpty() ? due.get() : List.<Message>of()) {
      inFlight =
          Optional.of(new InFlightMessage(message, dispatcher.sendToDefaults(message.alert())));
      if (!collectResult(SEND_WAIT_NANOS_MAX)) {
        return;
      }
    }
  }

  /** Returns the messages to send; empty if more of the ledger must be read first. */
  private Optional<List<Message>> dueMessages(SwarmNode node, OptionalLong openNanos) {
    if (!watch.catchUp(node)) {
      return Optional.empty();
    }
    OptionalLong open = openNanos.stream().map(TimeUnit.NANOSECONDS::toMillis).findFirst();
    Now now = new Now(node.now().wallMillis(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    Instant wall = Instant.ofEpochMilli(now.wallMillis());
    return Optional.of(
        RuleWatch.groupIntoMessages(watch.dueAlerts(node, open, now), now.wallMillis()).stream()
            .limit(MESSAGES_MAX)
            .map(alerts -> message(alerts, node, wall))
            .toList());
  }

  private Message message(List<RuleAlert> alerts, SwarmNode node, Instant now) {
    List<String> machines =
        alerts.stream().map(RuleAlert::machine).map(node::nameOf).distinct().toList();
    Alert alert = texts.format(alerts, node::nameOf, now);
    return new Message(
        alerts,
        alert.withLink(DashboardAddress.link(context.setting(DashboardAddress.SETTING), machines)));
  }

  /**
   * Waits up to {@code nanos} for the message in flight and records accepted alerts. Returns
   * whether the message was accepted.
   */
  @CanIgnoreReturnValue
  boolean collectResult(long nanos) {
    boolean accepted = false;
    if (inFlight.isPresent()) {
      Message message = inFlight.get().message();
      Optional<Boolean> result = AlertDispatcher.await(inFlight.get().accepted(), nanos);
      if (result.isEmpty()) {
        return false;
      }
      accepted = result.get();
      inFlight = Optional.empty();
      if (accepted) {
        LOG.info("alert of=rule text=\"{}\"", message.alert().text());
        watch.markSent(message.alerts());
        dispatcher.setPendingRuleAlerts(watch.unsentCount());
      }
    }
    for (Command record : watch.records()) {
      if (timedNode.write(record)) {
        watch.markRecorded(record);
      }
    }
    return accepted;
  }
}
