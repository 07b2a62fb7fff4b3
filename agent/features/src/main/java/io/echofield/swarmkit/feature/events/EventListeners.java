package io.echofield.swarmkit.feature.events;

import io.echofield.swarmkit.machine.Daemons;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls the listeners of a Java program, each on a thread of its own. Thread-safe. */
public final class EventListeners implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EventListeners.class);

  private final Set<CountDownLatch> stopSignals = ConcurrentHashMap.newKeySet();

  /** Passes the events of a feed to a listener, until the result is closed. */
  public AutoCloseable add(EventFeed feed, Consumer<Map<String, Object>> listener) {
    CountDownLatch stopSignal = new CountDownLatch(1);
    stopSignals.add(stopSignal);
    Daemons.start("listener", () -> run(feed, listener, stopSignal));
    return stopSignal::countDown;
  }

  private void run(
      EventFeed feed, Consumer<Map<String, Object>> listener, CountDownLatch stopSignal) {
    try {
      while (!stopSignal.await(EventFeed.POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
        for (Map<String, Object> event : feed.next()) {
          if (stopSignal.getCount() == 0) {
            break;
          }
          notifyListener(listener, event);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      stopSignals.remove(stopSignal);
    }
  }

  private static void notifyListener(
      Consumer<Map<String, Object>> listener, Map<String, Object> event) {
    try {
      listener.accept(event);
    } catch (RuntimeException | AssertionError | LinkageError e) {
      LOG.warn("listener=failed event={} reason=\"{}\"", event.get("event"), e.toString(), e);
    }
  }

  @Override
  public void close() {
    stopSignals.forEach(CountDownLatch::countDown);
  }
}
