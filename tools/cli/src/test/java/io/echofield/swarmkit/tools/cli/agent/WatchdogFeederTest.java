package io.echofield.swarmkit.tools.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** When the service manager's watchdog gets its keep-alive messages. */
class WatchdogFeederTest {
  private final Deque<CompletableFuture<Boolean>> questions = new ArrayDeque<>();
  private final AtomicInteger fed = new AtomicInteger();
  private final WatchdogFeeder watchdog = new WatchdogFeeder(this::ask, fed::incrementAndGet);

  private CompletableFuture<Boolean> ask() {
    questions.add(new CompletableFuture<>());
    return questions.getLast();
  }

  @Test
  void feedsTheWatchdogWhenTheLoopAnswers() {
    for (int round = 1; round <= 3; round++) {
      watchdog.tick();
      assertThat(fed).hasValue(round - 1);
      questions.getLast().complete(true);
      assertThat(fed).hasValue(round);
    }
  }

  @Test
  void doesNotFeedTheWatchdogWhileTheLoopHangs() {
    for (int i = 0; i < 10; i++) {
      watchdog.tick();
    }
    assertThat(fed).hasValue(0);
    assertThat(questions).hasSize(1);
    questions.getLast().complete(true);
    watchdog.tick();
    questions.getLast().complete(true);
    assertThat(fed).hasValue(2);
  }

  @Test
  void doesNotFeedTheWatchdogAfterTheLoopEnded() {
    watchdog.tick();
    questions.getLast().complete(false);
    assertThat(fed).hasValue(0);
  }

  @Test
  void feedsAtHalfTheTimeoutAndOnlyForThisProcess() {
    Map<String, String> on = Map.of("WATCHDOG_USEC", "30000000");
    assertThat(ServiceNotifier.keepAliveMicros(on, 7)).contains(15_000_000L);
    assertThat(feedMicros("30000000", "7")).contains(15_000_000L);
    assertThat(feedMicros("30000000", "8")).isEmpty();
    assertThat(feedMicros("0", "7")).isEmpty();
    assertThat(feedMicros("soon", "7")).isEmpty();
    assertThat(ServiceNotifier.keepAliveMicros(Map.of(), 7)).isEmpty();
  }

  private static Optional<Long> feedMicros(String micros, String pid) {
    return ServiceNotifier.keepAliveMicros(Map.of("WATCHDOG_USEC", micros, "WATCHDOG_PID", pid), 7);
  }
}
