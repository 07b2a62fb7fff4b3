package io.echofield.swarmkit.feature.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.MoreExecutors;
import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.AlertSender;
import io.echofield.swarmkit.notice.DeliveryException;
import io.echofield.swarmkit.notice.Destination;
import io.echofield.swarmkit.testing.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AlertDispatcherTest {
  private static final Destination PHONE = topic("phone");
  private static final Destination MAIL = topic("mail");
  private static final long FAR = Long.MAX_VALUE / 2;

  @TempDir Path folder;
  private final Set<String> closed = new HashSet<>();
  private final Set<String> refusing = new HashSet<>();
  private final List<String> arrived = new ArrayList<>();
  private Instant now = Instant.parse("2026-12-21T02:10:00Z");
  private final ExecutorService threads = MoreExecutors.newDirectExecutorService();
  private AlertDispatcher dispatcher;

  private static Destination topic(String name) {
    return Destination.of(Destination.Kind.TOPIC, name);
  }

  @BeforeEach
  void open() {
    open(PHONE, MAIL);
  }

  private void open(Destination... everybody) {
    dispatcher =
        new AlertDispatcher(
            this::way,
            List.of(everybody),
            folder,
            () -> now,
            () -> now.toEpochMilli() * 1_000_000,
            threads);
  }

  private void pass(Duration time) {
    now = now.plus(time);
  }

  private AlertSender way(Destination to) {
    return new AlertSender() {
      @Override
      public String name() {
        return to.address();
      }

      @Override
      public String send(Alert alert, long deadlineNanos) throws DeliveryException {
        if (to.address().equals("broken")) {
          throw new IllegalStateException("a fault of the program");
        } else if (refusing.contains(to.address())) {
          throw new DeliveryException("wrong password", true, null);
        } else if (closed.contains(to.address())) {
          throw new DeliveryException("no network", null);
        }
        arrived.add(to.address() + ": " + alert.text());
        return "ok";
      }

      @Override
      public boolean isReachable(long deadlineNanos) {
        return !closed.contains(to.address());
      }
    };
  }

  private boolean tell(String text) {
    return Futures.getUnchecked(dispatcher.sendToDefaults(alert(text)));
  }

  private Alert alert(String text) {
    return new Alert("base", text, "", now, true);
  }

  @Test
  void aNoticeOfARuleWaitsForItsDestinationAndSaysThatTheFaultIsOver() throws Exception {
    closed.add("phone");
    assertThat(dispatcher.send(PHONE, alert("no network"), "tell", FAR)).contains("no network");
    pass(Duration.ofMinutes(30));
    dispatcher.deliver(action -> true);
    assertThat(arrived).isEmpty();
    open(); // as after a restart
    closed.clear();
    dispatcher.deliver(action -> action.equals("tell"));
    assertThat(arrived)
        .singleElement()
        .asString()
        .matches("phone: no network \\(\\d\\d:10, over now\\)");
    dispatcher.deliver(action -> true);
    assertThat(arrived).hasSize(1);
  }

  @Test
  void aNoticeIsNotQueuedIfAPersonMustCorrectTheFault() {
    refusing.add("phone");
    assertThatThrownBy(() -> dispatcher.send(PHONE, alert("a"), "tell", FAR))
        .hasMessage("wrong password");
    refusing.clear();
    pass(Duration.ofHours(1));
    dispatcher.deliver(action -> false);
    assertThat(arrived).isEmpty();
  }

  @Test
  void oneDestinationIsEnoughAndTheOthersFollow() {
    closed.add("mail");
    assertThat(tell("a")).isTrue();
    assertThat(arrived).containsExactly("phone: a");
    closed.clear();
    pass(Duration.ofSeconds(30));
    dispatcher.deliver(action -> false);
    assertThat(arrived).containsExactly("phone: a", "mail: a");
  }

  @Test
  void withoutAReachableDestinationNothingIsQueuedAsTheCallerRetries() {
    closed.addAll(List.of("phone", "mail"));
    assertThat(tell("a")).isFalse();
    closed.clear();
    pass(Duration.ofHours(1));
    dispatcher.deliver(action -> false);
    assertThat(arrived).isEmpty();
  }

  @Test
  void afterTwentyMessagesInAnHourTheRestBecomesASummary() throws Exception {
    for (int i = 1; i <= 30; i++) {
      pass(Duration.ofSeconds(20));
      var _ = dispatcher.send(PHONE, alert("alarm " + i), "", FAR);
      dispatcher.deliver(action -> false);
    }
    assertThat(arrived)
        .hasSize(DestinationWorker.MESSAGES_PER_HOUR_MAX)
        .last()
        .isEqualTo("phone: alarm 20");
    pass(Duration.ofHours(1));
    dispatcher.deliver(action -> false);
    assertThat(arrived).hasSize(DestinationWorker.MESSAGES_PER_HOUR_MAX + 1);
    assertThat(arrived.get(DestinationWorker.MESSAGES_PER_HOUR_MAX))
        .startsWith("phone: 10 messages queued since ")
        .contains("alarm 21; alarm 22; ");
  }

  @Test
  @Needs.Time
  void textsOfRulesNeitherUseUpTheLimitOfIncidentsNorPushThemOutOfTheQueue() throws Exception {
    closed.add("mail");
    assertThat(
            Futures.getUnchecked(
                dispatcher.sendToDefaults(new Alert("base", "silent", "a1", now, true))))
        .isTrue();
    for (int i = 1; i <= 210; i++) {
      var unused = dispatcher.send(PHONE, alert("rule " + i), "", FAR);
      unused = dispatcher.send(MAIL, alert("rule " + i), "", FAR);
    }
    assertThat(tell("one more")).isFalse();
    assertThat(dispatcher.isReady()).isTrue();
    assertThat(
            Futures.getUnchecked(
                dispatcher.sendToDefaults(new Alert("base", "back", "a1", now, false))))
        .isTrue();
    assertThat(arrived)
        .hasSize(DestinationWorker.MESSAGES_PER_HOUR_MAX + 2)
        .endsWith("phone: back");
    arrived.clear();
    closed.clear();
    pass(Duration.ofMinutes(10));
    dispatcher.deliver(action -> false);
    assertThat(arrived)
        .satisfiesExactly(
            text -> assertThat(text).startsWith("mail: silent"),
            text -> assertThat(text).startsWith("mail: back"),
            text -> assertThat(text).startsWith("mail: 200 messages queued"));
  }

  @Test
  void afterAWeekWithoutDeliveryOneSummaryReplacesTheQueuedNotices() throws Exception {
    closed.add("phone");
    for (int i = 1; i <= 3; i++) {
      var _ = dispatcher.send(PHONE, alert("alarm " + i), "", FAR);
    }
    pass(Duration.ofDays(8));
    closed.clear();
    dispatcher.deliver(action -> false);
    assertThat(arrived)
        .singleElement()
        .asString()
        .startsWith("phone: 3 messages queued since 21 Dec");
  }

  @Test
  void aFailingDestinationDoesNotBlockTheOthers() {
    open(PHONE, topic("broken"));
    assertThat(tell("a")).isTrue();
    pass(Duration.ofMinutes(10));
    dispatcher.deliver(action -> false);
    assertThat(arrived).containsExactly("phone: a");
  }

  @Test
  void nothingGoesToAnAddressThatWasRemoved() {
    closed.add("mail");
    assertThat(tell("a")).isTrue();
    closed.clear();
    open(PHONE);
    pass(Duration.ofMinutes(10));
    dispatcher.deliver(action -> false);
    assertThat(arrived).containsExactly("phone: a");
  }

  @Test
  void onlyTheNodeCanReadQueuedNotices() throws Exception {
    closed.add("phone");
    var _ = dispatcher.send(PHONE, alert("a"), "", FAR);
    assertThat(
            PosixFilePermissions.toString(
                Files.getPosixFilePermissions(folder.resolve("waiting.json"))))
        .isEqualTo("rw-------");
  }

  @Test
  void aDamagedFileIsNoObstacle() throws Exception {
    Files.writeString(folder.resolve("waiting.json"), "[{\"kind\":\"none\"},7,{}");
    open();
    assertThat(tell("a")).isTrue();
  }

  @Test
  void theRowsShowQueuedNoticesAndTheReason() throws Exception {
    closed.add("phone");
    var _ = dispatcher.send(PHONE, alert("a"), "", FAR);
    assertThat(dispatcher.rows().get(0))
        .containsEntry("to", "phone")
        .containsEntry("waiting", 1L)
        .containsEntry("fault", "no network");
    assertThat(dispatcher.rows().get(1)).containsEntry("waiting", 0L).doesNotContainKey("fault");
  }
}
