package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.node.event.HealthDocument;
import io.echofield.swarmkit.core.time.Backoff;
import java.util.Optional;

/**
 * Decides when a node publishes its health again on one link, after a late MQTT last will, a
 * gateway or a bridge has replaced the document (T-10). Not thread-safe.
 */
final class OwnDocumentRepair {
  private static final long NEVER = Long.MAX_VALUE;

  /**
   * Initial delay before republishing. It doubles each time, because a duplicate node may overwrite
   * the document again.
   */
  private static final long DELAY_MILLIS_MIN = 500;

  private static final long DELAY_MILLIS_MAX = 600_000;

  /** The backoff is reset if the document stays intact for this long beyond the next delay. */
  private static final long BACKOFF_RESET_MILLIS = 30_000;

  private int overwrites;
  private long backoffResetMono = Long.MIN_VALUE;
  private long dueMono = NEVER;

  /** Compares a document on the node's topic with the report that the node published last. */
  void onDocument(HealthDocument document, HealthReport published, long nowMono) {
    HealthDocument own =
        HealthDocument.of(Optional.empty(), published.time().wallMillis(), published.state());
    if (document.via().isEmpty()
        && document.state() == own.state()
        && document.second() >= own.second()) {
      dueMono = NEVER;
    } else if (dueMono == NEVER) {
      overwrites = nowMono >= backoffResetMono ? 1 : overwrites + 1;
      long delayMillis = Backoff.delayMillis(overwrites, DELAY_MILLIS_MIN, DELAY_MILLIS_MAX);
      dueMono = nowMono + delayMillis;
      backoffResetMono = dueMono + 2 * delayMillis + BACKOFF_RESET_MILLIS;
    }
  }

  /** Call when the node has published its document, for any reason. */
  void onPublished() {
    dueMono = NEVER;
  }

  long dueMono() {
    return dueMono;
  }
}
