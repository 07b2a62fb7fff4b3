package io.echofield.swarmkit.broker.embed;

import static io.echofield.swarmkit.broker.embed.ExpectedSubscribers.FURTHER_MILLIS;
import static io.echofield.swarmkit.broker.embed.ExpectedSubscribers.WAIT_MILLIS_MAX;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExpectedSubscribersTest {
  @TempDir Path folder;

  private ExpectedSubscribers start(String... subscribers) {
    ExpectedSubscribers expected = new ExpectedSubscribers(folder.resolve("subscribers"));
    for (String clientId : subscribers) {
      expected.onSubscribed(clientId, id -> !id.equals("gone"), 0);
    }
    return expected;
  }

  @Test
  void devicesWaitForAsManySubscribersAsTheLastRunHad() {
    assertThat(start().areMissing(0)).isFalse();
    start("gone", "source", "checks");

    assertThat(start("source", "source").areMissing(0)).isTrue();
    assertThat(start("source", "other checks").areMissing(FURTHER_MILLIS)).isFalse();
  }

  @Test
  void aWaitBeginsWithTheAbsenceAndNotWithTheNextMessage() {
    start("source", "checks");
    ExpectedSubscribers expected = start("source");
    expected.onStart(0);
    expected.onLogin("withdrawn");
    expected.onLeave("withdrawn", 0);

    assertThat(expected.isAwaited("former", ExpectedSubscribers.FORMER_MILLIS_MAX)).isFalse();
    assertThat(expected.isAwaited("withdrawn", WAIT_MILLIS_MAX)).isFalse();
    assertThat(expected.areMissing(WAIT_MILLIS_MAX)).isFalse();
  }

  @Test
  void messagesWaitForAllPartsOfASplitSource() {
    ExpectedSubscribers expected = start("whole");
    assertThat(expected.areMissing(0)).isFalse();
    expected.onLeave("whole", 0);

    expected.onSubscribed("first", id -> true, 100);
    assertThat(expected.areMissing(900)).isTrue();
    expected.onSubscribed("second", id -> true, 900);

    assertThat(expected.areMissing(899 + FURTHER_MILLIS)).isTrue();
    assertThat(expected.areMissing(900 + FURTHER_MILLIS)).isFalse();
  }

  @Test
  void eachAbsenceIsAwaitedOnce() {
    ExpectedSubscribers expected = start();
    assertThat(expected.isAwaited("source", 0)).isTrue();
    assertThat(expected.isAwaited("source", WAIT_MILLIS_MAX)).isFalse();
    expected.onLogin("source");
    assertThat(expected.isAwaited("source", WAIT_MILLIS_MAX)).isTrue();
  }

  @Test
  void aRemovedSubscriberDelaysOnlyOneStart() {
    start("source", "checks");
    ExpectedSubscribers second = start("source");

    assertThat(second.areMissing(0)).isTrue();
    assertThat(second.areMissing(WAIT_MILLIS_MAX - 1)).isTrue();
    assertThat(second.areMissing(WAIT_MILLIS_MAX)).isFalse();
    assertThat(start("source").areMissing(FURTHER_MILLIS)).isFalse();
  }

  @Test
  void aSubscriberThatLeftBeforeTheStopIsHardlyAwaited(@TempDir Path other) {
    ExpectedSubscribers first = new ExpectedSubscribers(other.resolve("subscribers"));
    first.onSubscribed("old", id -> true, 0);
    first.onSubscribed("new", id -> true, 0);
    first.onStop("new"::equals);

    ExpectedSubscribers second = new ExpectedSubscribers(other.resolve("subscribers"));
    second.onSubscribed("new", id -> true, 0);
    assertThat(second.areMissing(FURTHER_MILLIS)).isFalse();
    assertThat(second.isAwaited("old", 0)).isTrue();
    assertThat(second.isAwaited("old", ExpectedSubscribers.FORMER_MILLIS_MAX)).isFalse();
  }

  @Test
  void messagesWaitAWhileForTheSuccessorOfASource(@TempDir Path other) {
    ExpectedSubscribers subscribers = new ExpectedSubscribers(other.resolve("subscribers"));
    subscribers.onSubscribed("old", id -> true, 0);
    subscribers.onLeave("old", 0);
    subscribers.onLogin("old");
    assertThat(subscribers.areMissing(1)).isTrue();
    subscribers.onSubscribed("new", id -> true, 0);
    assertThat(subscribers.areMissing(FURTHER_MILLIS)).isFalse();

    subscribers.onLeave("new", 0);
    assertThat(subscribers.areMissing(ExpectedSubscribers.SUCCESSOR_MILLIS_MAX)).isFalse();
  }
}
