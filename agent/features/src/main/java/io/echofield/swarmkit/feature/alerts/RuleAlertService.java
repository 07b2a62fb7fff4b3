package io.echofield.swarmkit.feature.alerts;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.core.alert.AlertIndex;
import io.echofield.swarmkit.core.alert.RuleAlert;
import io.echofield.swarmkit.core.alert.RuleWatch;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.feature.DashboardAddress;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.notice.Alert;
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
 * Sends the alerts of rules that {@link RuleWatch} finds due. On the thread of {@link
 * AlertService}.
 */
final class RuleAlertService {
  private static final Logger LOG = LoggerFactory.getLogger(RuleAlertService.class);

  /** Maximum wait for a delivery. A slower destination's result is collected at the next poll. */
  private static final long TELL_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

  /** Maximum number of messages per poll, so that rule alerts do not delay incident alerts. */
  private static final int MESSAGES_MAX = 5;

  /** A message and the alerts in it. */
  private record Message(List<RuleAlert> alerts, Alert alert) {}

  private record Sending(Message message, Future<Boolean> accepted) {}

  // Set at construction.
  private final FeatureContext context;
  private final TimedNode timed;
  private final AlertDispatcher dispatcher;
  private final RuleTexts texts;
  private final RuleWatch watch;
  private final boolean sends;

  /** The message in flight; no other one starts before its result is known. */
  private Optional<Sending> sending = Optional.empty();

  RuleAlertService(FeatureContext node, AlertDispatcher dispatcher, AlertIndex alertIndex) {
    Set<RuleAlert.Cause> causes = EnumSet.noneOf(RuleAlert.Cause.class);
    if (node.setting(AlertsModule.RULES)) {
      causes.add(RuleAlert.Cause.NOTIFY);
    }
    if (node.setting(AlertsModule.REPAIRS)) {
      causes.add(RuleAlert.Cause.REPAIR);
    }
    this.context = node;
    this.timed = new TimedNode(node.driver());
    this.dispatcher = dispatcher;
    this.texts = new RuleTexts(node.name().text(), new AlertTimes());
    this.watch = new RuleWatch(causes, alertIndex, AlertsModule.settleMillis());
    this.sends = !causes.isEmpty();
  }

  /** Sends the alerts that are due. Call every few seconds, once the index is up to date. */
  void work() {
    if (!sends) {
      return;
    }
    settle(0);
    Optional<List<Message>> due = Optional.empty();
    while (due.isEmpty()) {
      OptionalLong open = dispatcher.openSinceNanos();
      due = timed.ask(node -> look(node, open));
    }
    dispatcher.rulesWait(watch.unsentCount());
    if (watch.hasWaitingAlerts()) {
      dispatcher.look();
    }
    for (Message message : sending.isEmpty() ? due.get() : List.<Message>of()) {
      sending = Optional.of(new Sending(message, dispatcher.tell(message.alert())));
      if (!settle(TELL_NANOS_MAX)) {
        return;
      }
    }
  }

  /** Returns the messages to send; empty if more of the ledger must be read first. */
  private Optional<List<Message>> look(SwarmNode node, OptionalLong openNanos) {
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
    Alert alert = texts.of(alerts, node::nameOf, now);
    return new Message(alerts, alert.linkedTo(DashboardAddress.link(context, machines)));
  }

  /**
   * Waits up to {@code nanos} for the message in flight and records accepted alerts. Returns
   * whether the message was accepted.
   */
  @CanIgnoreReturnValue
  boolean settle(long nanos) {
    boolean accepted = false;
    if (sending.isPresent()) {
      Message message = sending.get().message();
      Optional<Boolean> result = AlertDispatcher.result(sending.get().accepted(), nanos);
      if (result.isEmpty()) {
        return false;
      }
      accepted = result.get();
      sending = Optional.empty();
      if (accepted) {
        LOG.info("alert of=rule text=\"{}\"", message.alert().text());
        watch.markSent(message.alerts());
        dispatcher.rulesWait(watch.unsentCount());
      }
    }
    for (Command record : watch.records()) {
      if (timed.write(record)) {
        watch.markRecorded(record);
      }
    }
    return accepted;
  }
}
