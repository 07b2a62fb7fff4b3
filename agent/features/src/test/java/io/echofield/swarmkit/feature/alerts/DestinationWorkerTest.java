package io.echofield.swarmkit.feature.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.AlertSender;
import io.echofield.swarmkit.notice.DeliveryException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DestinationWorkerTest {
  private static final Alert NOTICE = new Alert("base", "hello", "a1", Instant.EPOCH, false);

  private long nanos = 5;
  private Optional<DeliveryException> fault = Optional.empty();
  private final DestinationWorker outlet = new DestinationWorker(new Scripted(), () -> nanos);

  /** Accepts everything unless the test sets a fault. */
  private final class Scripted implements AlertSender {
    @Override
    public String name() {
      return "ntfy at here";
    }

    @Override
    public String send(Alert alert, long deadlineNanos) throws DeliveryException {
      if (fault.isPresent()) {
        throw fault.get();
      }
      return "fine";
    }

    @Override
    public boolean isReachable(long deadlineNanos) {
      return fault.isEmpty();
    }
  }

  private void minutes(int minutes) {
    nanos += TimeUnit.MINUTES.toNanos(minutes);
  }

  @Test
  void aPersonIsNeededAfterAnHourWithoutDelivery() {
    fault = Optional.of(new DeliveryException("no route", null));
    for (int minute = 0; minute < 60; minute += 5) {
      outlet.probe(0);
      assertThat(outlet.needsAttention()).as("after %d min", minute).isFalse();
      minutes(5);
    }
    outlet.probe(0);
    assertThat(outlet.needsAttention()).isTrue();
    assertThat(outlet.hasPermanentError()).isFalse();
    assertThat(outlet.lastError()).contains("ntfy at here cannot be reached");

    minutes(30);
    assertThat(outlet.needsAttention()).as("nothing waits any more").isFalse();
  }

  @Test
  void aPersonIsNeededImmediatelyIfTheAddressIsWrong() throws DeliveryException {
    fault = Optional.of(new DeliveryException("wrong password", true, null));
    assertThatThrownBy(() -> outlet.send(NOTICE, 0)).hasMessage("wrong password");
    minutes(600);
    assertThat(outlet.needsAttention()).isTrue();
    assertThat(outlet.hasPermanentError()).isTrue();

    fault = Optional.empty();
    assertThat(outlet.send(NOTICE, 0)).isEqualTo("fine");
    assertThat(outlet.needsAttention()).isFalse();
    assertThat(outlet.lastError()).isEmpty();
  }

  @Test
  void onlyAttemptsThatMayHaveArrivedCountAgainstTheHourlyLimit() {
    for (boolean unknown : List.of(false, true)) {
      fault =
          Optional.of(
              unknown ? DeliveryException.unknown("no", null) : new DeliveryException("no", null));
      for (int i = 0; i < DestinationWorker.MESSAGES_PER_HOUR_MAX; i++) {
        assertThatThrownBy(() -> outlet.send(NOTICE, 0)).hasMessage("no");
      }
      minutes(10);
      assertThat(outlet.isReady()).isEqualTo(!unknown);
    }
    minutes(50);
    assertThat(outlet.isReady()).isTrue();
  }

  @Test
  void nothingIsSentForAsLongAsTheServiceAsks() throws DeliveryException {
    fault = Optional.of(DeliveryException.busy("too many", Duration.ofHours(2)));
    assertThatThrownBy(() -> outlet.send(NOTICE, 0)).hasMessage("too many");
    fault = Optional.empty();
    minutes(119);
    outlet.endBackoff();
    assertThat(outlet.isReady()).isFalse();
    assertThat(outlet.needsAttention()).isTrue();
    assertThatThrownBy(() -> outlet.send(NOTICE, 0)).hasMessage("too many");
    minutes(1);
    assertThat(outlet.isReady()).isTrue();
    assertThat(outlet.send(NOTICE, 0)).isEqualTo("fine");
  }

  /** Otherwise the dead man's switch would be called while alerts do not get out. */
  @Test
  void aServerThatCanBeReachedButFailsDoesNotCountAsWorking() {
    fault = Optional.of(new DeliveryException("answered 500", null));
    assertThatThrownBy(() -> outlet.send(NOTICE, 0)).hasMessage("answered 500");
    fault = Optional.empty();
    minutes(1);
    outlet.probe(0);
    assertThat(outlet.reachableSinceNanos()).isPresent();
    assertThat(outlet.isWorking()).isFalse();
    minutes(1);
    assertThat(outlet.isWorking()).as("nothing waits any more").isTrue();
  }

  /** Otherwise {@code status} would wait for a server that does not answer. */
  @Test
  void itsStateCanBeReadDuringACall() throws Exception {
    CountDownLatch begun = new CountDownLatch(1);
    CountDownLatch end = new CountDownLatch(1);
    AlertSender slow =
        new AlertSender() {
          @Override
          public String name() {
            return "slow";
          }

          @Override
          public String send(Alert alert, long deadlineNanos) throws DeliveryException {
            begun.countDown();
            try {
              end.await();
            } catch (InterruptedException e) {
              throw new DeliveryException("interrupted", e);
            }
            return "fine";
          }

          @Override
          public boolean isReachable(long deadlineNanos) {
            return true;
          }
        };
    DestinationWorker busy = new DestinationWorker(slow, System::nanoTime);
    Thread sender =
        new Thread(() -> {
          try {
            busy.send(NOTICE, 0);
          } catch (DeliveryException e) {
            throw new AssertionError(e);
          }
        });
    sender.start();
    begun.await();
    assertThat(busy.needsAttention()).isFalse();
    assertThat(busy.isReady()).isTrue();
    assertThat(busy.reachableSinceNanos()).isEmpty();
    end.countDown();
    sender.join();
    assertThat(busy.reachableSinceNanos()).isPresent();
  }
}
