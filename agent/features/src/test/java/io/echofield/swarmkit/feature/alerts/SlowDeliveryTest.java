package io.echofield.swarmkit.feature.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.ForwardingExecutorService;
import com.google.common.util.concurrent.MoreExecutors;
import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.AlertSender;
import io.echofield.swarmkit.notice.DeliveryException;
import io.echofield.swarmkit.notice.Destination;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Destinations that answer late, never, or for some receivers. The test ends each call. */
class SlowDeliveryTest {
  @TempDir Path folder;
  private final List<Runnable> calls = new ArrayList<>();
  private final Map<String, DeliveryException> faults = new HashMap<>();
  private final List<String> attempts = new ArrayList<>();
  private final List<Alert> notices = new ArrayList<>();
  private Instant now = Instant.parse("2026-12-21T02:10:00Z");
  private AlertDispatcher dispatcher;

  private final class Scripted implements AlertSender {
    private final String name;

    Scripted(String name) {
      this.name = name;
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public String send(Alert alert, long deadlineNanos) throws DeliveryException {
      attempts.add(name + ": " + alert.text());
      notices.add(alert);
      if (faults.containsKey(name)) {
        throw faults.get(name);
      }
      return "ok";
    }

    @Override
    public AlertSender forRecipient(String receiver) {
      return new Scripted(receiver);
    }
  }

  private final class Held extends ForwardingExecutorService {
    @Override
    protected ExecutorService delegate() {
      return MoreExecutors.newDirectExecutorService();
    }

    @Override
    public void execute(Runnable call) {
      calls.add(call);
    }
  }

  private static Destination to(String name) {
    return Destination.of(Destination.Kind.TOPIC, name);
  }

  private void open(String... names) {
    calls.clear();
    dispatcher =
        new AlertDispatcher(
            to -> new Scripted(to.address()),
            Stream.of(names).map(SlowDeliveryTest::to).toList(),
            folder,
            () -> now,
            () -> now.toEpochMilli() * 1_000_000,
            new Held());
  }

  private Future<Boolean> tell(String text) {
    return dispatcher.sendToDefaults(new Alert("base", text, "", now, true));
  }

  private void endAll() {
    while (!calls.isEmpty()) {
      calls.remove(0).run();
    }
  }

  private boolean told(String text) throws Exception {
    Future<Boolean> result = tell(text);
    endAll();
    return result.get();
  }

  private void pass(Duration time) {
    for (long seconds = 0; seconds < time.toSeconds(); seconds += 5) {
      now = now.plusSeconds(5);
      dispatcher.deliver(action -> false);
      endAll();
    }
  }

  @Test
  void aSlowDestinationHoldsUpNoOtherAndGetsEachMessageOnceInOrder() throws Exception {
    open("slow", "fast");
    Future<Boolean> first = tell("a");
    Runnable slow = calls.remove(0);
    endAll();
    assertThat(first.get()).isTrue();
    assertThat(told("b")).isTrue();
    pass(Duration.ofMinutes(1));
    assertThat(attempts).containsExactly("fast: a", "fast: b");

    slow.run();
    pass(Duration.ofHours(1));
    assertThat(attempts).containsExactly("fast: a", "fast: b", "slow: a", "slow: b");
  }

  @Test
  void aMessageIsNotToldWhileItsOnlyCallIsUnderWay() throws Exception {
    open("slow");
    Future<Boolean> result = tell("a");
    Runnable slow = calls.remove(0);
    pass(Duration.ofMinutes(9));
    assertThat(result).isNotDone();
    faults.put("slow", new DeliveryException("no space", null));
    slow.run();
    assertThat(result.get()).isFalse();
    pass(Duration.ofHours(1));
    assertThat(attempts).as("its author retries").containsExactly("slow: a");
  }

  @Test
  void aFailedDestinationIsRetriedWhileAnotherHangs() throws Exception {
    open("hangs", "fast");
    faults.put("fast", new DeliveryException("no network", null));
    Future<Boolean> result = tell("a");
    calls.remove(0);
    endAll();
    faults.clear();
    pass(Duration.ofSeconds(5));
    assertThat(result.get()).isTrue();

    open("hangs", "fast"); // as after a restart
    pass(Duration.ofMinutes(1));
    assertThat(attempts).containsExactly("fast: a", "fast: a", "hangs: a");
  }

  @Test
  void anActionDoesNotWaitForASlowDestination() throws Exception {
    open();
    assertThat(
            dispatcher.send(
                to("slow"), new Alert("base", "a", "", now, false), "tell", System.nanoTime()))
        .contains("slow has not answered yet");
    pass(Duration.ofHours(1));
    assertThat(attempts).containsExactly("slow: a");
  }

  @Test
  void aMessageThatMayHaveArrivedIsResentUnchanged() throws Exception {
    open("mute", "fast");
    faults.put("mute", DeliveryException.unknown("no answer", null));
    assertThat(told("a")).isTrue();
    pass(Duration.ofMinutes(30));
    assertThat(notices).hasSizeGreaterThan(5).containsOnly(notices.get(0));
  }

  @Test
  void aDeferredReceiverGetsTheMailLaterAndTheOthersOnce() throws Exception {
    open("mail");
    faults.put("mail", DeliveryException.partial("greylisted", List.of("bert"), false));
    assertThat(told("a")).isTrue();
    assertThat(dispatcher.rows().get(0))
        .containsEntry("waiting", 1L)
        .containsEntry("fault", "greylisted")
        .containsEntry("refuses", false);
    faults.clear();
    assertThat(told("b")).isTrue();

    open("mail"); // as after a restart
    pass(Duration.ofHours(1));
    assertThat(attempts).containsExactly("mail: a", "mail: b", "bert: a");
    assertThat(dispatcher.rows().get(0)).containsEntry("waiting", 0L).doesNotContainKey("fault");
  }

  @Test
  void aRefusedReceiverIsShownAndNotRetried() throws Exception {
    open("mail");
    faults.put("mail", DeliveryException.partial("no such user", List.of(), true));
    assertThat(told("a")).isTrue();
    pass(Duration.ofHours(1));
    assertThat(attempts).containsExactly("mail: a");
    assertThat(dispatcher.rows().get(0))
        .containsEntry("fault", "no such user")
        .containsEntry("needs_you", true);
    assertThat(dispatcher.probeDestinations()).isTrue();
    faults.clear();
    assertThat(told("b")).isTrue();
    assertThat(dispatcher.rows().get(0)).doesNotContainKey("fault");
  }

  @Test
  void aRefusedTextDoesNotBlockLaterOnes() throws Exception {
    open("picky", "fast");
    faults.put("picky", new DeliveryException("spam", true, null));
    assertThat(told("a")).isTrue();
    now = now.plusSeconds(5);
    assertThat(told("b")).isTrue();
    assertThat(attempts).contains("picky: b");
  }
}
