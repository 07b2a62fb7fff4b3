package io.echofield.swarmkit.feature.dashboard;

import com.fasterxml.jackson.jr.ob.JSON;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Sends events to open dashboards as server-sent events. Each occupies a thread, so their number is
 * limited. When all slots are taken, a new dashboard gets the slot of the oldest, which reconnects
 * if it is still open: a phone that left the network would otherwise keep its slot for a quarter of
 * an hour.
 */
final class SseBroadcaster implements AutoCloseable {
  static final int READERS_MAX = 16;

  private static final long POLL_INTERVAL_MILLIS = 1_000;

  /** Minimum time that a dashboard keeps its slot when there are more dashboards than slots. */
  private static final long SLOT_NANOS_MIN = TimeUnit.MINUTES.toNanos(1);

  /**
   * Number of unchanged polls after which a dashboard is refreshed anyway, to update the ages that
   * it shows.
   */
  private static final int UNCHANGED_POLLS_MAX = 15;

  private static final int EVENTS_MAX = 200;

  /** Fields that change in every response even if nothing has happened. */
  private static final Set<String> VOLATILE_FIELDS =
      Set.of(
          "time",
          "age_s",
          "uptime_s",
          "machine_uptime_s",
          "sent_frames",
          "sent_bytes",
          "traffic",
          "readings");

  private final AgentCalls calls;
  private final long slotNanosMin;
  private volatile boolean closed;

  // Oldest first. Guarded by itself.
  private final Deque<Reader> readers = new ArrayDeque<>();

  // Guarded by this object's monitor.
  @GuardedBy("this")
  private long lastPollMillis;

  @GuardedBy("this")
  private int overviewHash;

  SseBroadcaster(AgentCalls calls) {
    this(calls, SLOT_NANOS_MIN);
  }

  SseBroadcaster(AgentCalls calls, long slotNanosMin) {
    this.calls = calls;
    this.slotNanosMin = slotNanosMin;
  }

  /** An open dashboard. */
  static final class Reader {
    private final long sinceNanos = System.nanoTime();
    private volatile boolean replaced;
  }

  /**
   * Reserves a slot for a dashboard, which must {@link #release} it later; returns empty if all
   * were taken within the last minute.
   */
  Optional<Reader> admit() {
    if (closed) {
      return Optional.empty();
    }
    synchronized (readers) {
      Reader oldest = readers.peekFirst();
      if (readers.size() >= READERS_MAX) {
        if (System.nanoTime() - oldest.sinceNanos < slotNanosMin) {
          return Optional.empty();
        }
        oldest.replaced = true;
        readers.removeFirst();
      }
      Reader reader = new Reader();
      readers.addLast(reader);
      return Optional.of(reader);
    }
  }

  void release(Reader reader) {
    synchronized (readers) {
      var _ = readers.remove(reader);
    }
  }

  /**
   * Sends events to one dashboard until it is closed.
   *
   * @param lastEventId the ID of the last event that the dashboard received; -1 if none
   * @throws IOException when the connection is closed
   */
  void send(Reader reader, OutputStream out, long lastEventId)
      throws IOException, InterruptedException {
    long newest = latestEventId();
    long lastSentId = lastEventId < 0 || lastEventId > newest ? newest : lastEventId;
    int before = 0;
    int unchanged = 0;
    write(out, "retry: 3000\n\n");
    while (!closed && !reader.replaced) {
      StringBuilder text = new StringBuilder();
      for (Map<String, Object> event : eventsAfter(lastSentId)) {
        lastSentId = Math.max(lastSentId, ((Number) event.get("id")).longValue());
        text.append("event: log\nid: ").append(event.get("id"));
        text.append("\ndata: ").append(JSON.std.asString(event)).append("\n\n");
      }
      int now = overviewHash();
      if (now != before || ++unchanged >= UNCHANGED_POLLS_MAX) {
        text.append("event: changed\ndata: {\"overview\":").append(now).append("}\n\n");
        before = now;
        unchanged = 0;
      }
      if (!text.isEmpty()) {
        write(out, text.toString());
      }
      TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MILLIS);
    }
  }

  private static void write(OutputStream out, String text) throws IOException {
    out.write(text.getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  private long latestEventId() {
    List<Map<String, Object>> events = events(Map.of("limit", 1));
    return events.isEmpty() ? 0 : ((Number) events.getFirst().get("id")).longValue();
  }

  /** Returns the events after the given ID, oldest first. */
  private List<Map<String, Object>> eventsAfter(long lastSentId) {
    List<Map<String, Object>> events =
        new ArrayList<>(events(Map.of("after", lastSentId, "limit", EVENTS_MAX)));
    Collections.reverse(events);
    return events;
  }

  private List<Map<String, Object>> events(Map<String, Object> arguments) {
    ApiAnswer answer = calls.call("log.list", arguments);
    return answer.isError() ? List.of() : answer.rows("events");
  }

  /** Returns a hash that changes when the overview changes. All dashboards share one poll. */
  private synchronized int overviewHash() {
    long nowMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    if (lastPollMillis == 0 || nowMillis - lastPollMillis >= POLL_INTERVAL_MILLIS / 2) {
      overviewHash = withoutVolatileFields(calls.call("overview", Map.of()).document()).hashCode();
      lastPollMillis = nowMillis;
    }
    return overviewHash;
  }

  /** Removes the fields that always differ. */
  private static Object withoutVolatileFields(Object value) {
    if (value instanceof Map<?, ?> fields) {
      List<Object> kept = new ArrayList<>();
      fields.forEach((name, each) -> {
        if (!VOLATILE_FIELDS.contains(name)) {
          kept.add(name);
          kept.add(withoutVolatileFields(each));
        }
      });
      return kept;
    }
    return value instanceof List<?> list
        ? list.stream().map(SseBroadcaster::withoutVolatileFields).toList()
        : value;
  }

  /** Ends all streams within a second. */
  @Override
  public void close() {
    closed = true;
  }
}
