package io.echofield.swarmkit.feature.dashboard;

import com.fasterxml.jackson.jr.ob.JSON;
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

  private static final long LOOK_MILLIS = 1_000;

  /** Minimum time that a dashboard keeps its slot when there are more dashboards than slots. */
  private static final long STAY_NANOS_MIN = TimeUnit.MINUTES.toNanos(1);

  /**
   * Number of unchanged polls after which a dashboard is refreshed anyway, to update the ages that
   * it shows.
   */
  private static final int LOOKS_UNCHANGED_MAX = 15;

  private static final int EVENTS_MAX = 200;

  /** Fields that differ in each answer although nothing happened. */
  private static final Set<String> ALWAYS_NEW =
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
  private final long stayNanosMin;
  private volatile boolean closed;

  // Oldest first. Guarded by itself.
  private final Deque<Reader> readers = new ArrayDeque<>();

  // Guarded by this object's monitor.
  private long lookedMillis;
  private int state;

  SseBroadcaster(AgentCalls calls) {
    this(calls, STAY_NANOS_MIN);
  }

  SseBroadcaster(AgentCalls calls, long stayNanosMin) {
    this.calls = calls;
    this.stayNanosMin = stayNanosMin;
  }

  /** An open dashboard. */
  static final class Reader {
    private final long sinceNanos = System.nanoTime();
    private volatile boolean replaced;
  }

  /**
   * Reserves a slot for a dashboard, which must {@link #leave} it later; returns empty if all were
   * taken within the last minute.
   */
  Optional<Reader> admit() {
    if (closed) {
      return Optional.empty();
    }
    synchronized (readers) {
      Reader oldest = readers.peekFirst();
      if (readers.size() >= READERS_MAX) {
        if (System.nanoTime() - oldest.sinceNanos < stayNanosMin) {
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

  void leave(Reader reader) {
    synchronized (readers) {
      boolean unused = readers.remove(reader);
    }
  }

  /**
   * Sends events to one dashboard until it is closed.
   *
   * @param last the ID of the last event that the dashboard received; -1 if none
   * @throws IOException when the connection is closed
   */
  void send(Reader reader, OutputStream out, long last) throws IOException, InterruptedException {
    long newest = newest();
    long known = last < 0 || last > newest ? newest : last;
    int before = 0;
    int unchanged = 0;
    write(out, "retry: 3000\n\n");
    while (!closed && !reader.replaced) {
      StringBuilder text = new StringBuilder();
      for (Map<String, Object> event : after(known)) {
        known = Math.max(known, ((Number) event.get("id")).longValue());
        text.append("event: log\nid: ").append(event.get("id"));
        text.append("\ndata: ").append(JSON.std.asString(event)).append("\n\n");
      }
      int now = state();
      if (now != before || ++unchanged >= LOOKS_UNCHANGED_MAX) {
        text.append("event: changed\ndata: {\"overview\":").append(now).append("}\n\n");
        before = now;
        unchanged = 0;
      }
      if (!text.isEmpty()) {
        write(out, text.toString());
      }
      TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
    }
  }

  private static void write(OutputStream out, String text) throws IOException {
    out.write(text.getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  private long newest() {
    List<Map<String, Object>> events = events(Map.of("limit", 1));
    return events.isEmpty() ? 0 : ((Number) events.get(0).get("id")).longValue();
  }

  /** Returns the events after the given ID, oldest first. */
  private List<Map<String, Object>> after(long known) {
    List<Map<String, Object>> events =
        new ArrayList<>(events(Map.of("after", known, "limit", EVENTS_MAX)));
    Collections.reverse(events);
    return events;
  }

  private List<Map<String, Object>> events(Map<String, Object> arguments) {
    ApiAnswer answer = calls.call("log.list", arguments);
    return answer.isError() ? List.of() : answer.rows("events");
  }

  /** Returns a hash that changes when the overview changes. All dashboards share one poll. */
  private synchronized int state() {
    long nowMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    if (lookedMillis == 0 || nowMillis - lookedMillis >= LOOK_MILLIS / 2) {
      state = steady(calls.call("overview", Map.of()).document()).hashCode();
      lookedMillis = nowMillis;
    }
    return state;
  }

  /** Removes the fields that always differ. */
  private static Object steady(Object value) {
    if (value instanceof Map<?, ?> fields) {
      List<Object> kept = new ArrayList<>();
      fields.forEach(
          (name, each) -> {
            if (!ALWAYS_NEW.contains(name)) {
              kept.add(name);
              kept.add(steady(each));
            }
          });
      return kept;
    }
    return value instanceof List<?> list
        ? list.stream().map(SseBroadcaster::steady).toList()
        : value;
  }

  /** Ends all streams within a second. */
  @Override
  public void close() {
    closed = true;
  }
}
