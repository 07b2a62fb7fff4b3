package io.echofield.swarmkit.feature.events;

import com.fasterxml.jackson.jr.ob.JSON;
import com.sun.net.httpserver.HttpExchange;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.call.ApiServer;
import io.echofield.swarmkit.machine.Daemons;
import java.io.IOException;
import java.io.OutputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles {@code /v1/events} with one line of JSON for each event, until the client disconnects.
 */
public final class EventStreams implements ApiServer.Stream, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EventStreams.class);

  /** Maximum number of concurrent streams. Each stream occupies a thread. */
  static final int STREAMS_MAX = 32;

  private static final long KEEP_ALIVE_NANOS = TimeUnit.SECONDS.toNanos(15);

  private final Supplier<EventFeed> feeds;
  private final Semaphore slots = new Semaphore(STREAMS_MAX);
  private volatile boolean closed;

  public EventStreams(Supplier<EventFeed> feeds) {
    this.feeds = feeds;
  }

  @Override
  public void handle(HttpExchange exchange, Map<String, Object> ignored) throws IOException {
    if (!slots.tryAcquire()) {
      String error = STREAMS_MAX + " programs are already reading events";
      ApiServer.sendAnswer(
          exchange, 503, ApiAnswer.error(Exit.UNAVAILABLE, error, "stop one of them"));
      return;
    }
    Daemons.start("event-stream", () -> stream(exchange, ignored));
  }

  private void stream(HttpExchange exchange, Map<String, Object> ignored) {
    try (exchange) {
      // Create the feed before sending the headers, so that a client that has received them misses
      // no event.
      EventFeed feed = feeds.get();
      exchange.getResponseHeaders().set("Content-Type", "application/x-ndjson");
      exchange.sendResponseHeaders(200, 0);
      Map<String, Object> first = new LinkedHashMap<>(EventFeed.event("alive"));
      first.putAll(ignored);
      write(exchange.getResponseBody(), List.of(first));
      long sentNanos = System.nanoTime();
      while (!closed) {
        List<Map<String, Object>> events = feed.next();
        // Only a write reveals that a client has disconnected, so write sooner when few slots are
        // left.
        boolean keepAliveDue =
            System.nanoTime() - sentNanos >= KEEP_ALIVE_NANOS
                || slots.availablePermits() < STREAMS_MAX / 2;
        if (keepAliveDue || !events.isEmpty()) {
          write(
              exchange.getResponseBody(),
              events.isEmpty() ? List.of(EventFeed.event("alive")) : events);
          sentNanos = System.nanoTime();
        }
        TimeUnit.MILLISECONDS.sleep(EventFeed.POLL_INTERVAL_MILLIS);
      }
    } catch (IOException e) {
      // The client has disconnected.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      LOG.warn("api=events state=ended reason=\"{}\"", e.toString());
    } finally {
      slots.release();
    }
  }

  private static void write(OutputStream out, List<Map<String, Object>> events) throws IOException {
    for (Map<String, Object> event : events) {
      out.write(JSON.std.asBytes(event));
      out.write('\n');
    }
    out.flush();
  }

  /** Ends all streams within a second. */
  @Override
  public void close() {
    closed = true;
  }
}
