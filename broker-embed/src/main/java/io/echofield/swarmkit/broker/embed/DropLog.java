package io.echofield.swarmkit.broker.embed;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Reports dropped messages, with a rate limit for each account. Thread-safe. */
final class DropLog {
  /** Rate limit window, in which each topic of an account is reported once. */
  static final long WINDOW_MILLIS = 600_000;

  /** Maximum reports per account and window. Further ones are left out. */
  static final int TOPICS_MAX = 10;

  private final Consumer<DroppedTopic> output;
  private final LongSupplier monoMillis;

  @GuardedBy("this")
  private final Map<Account, Set<String>> topicsByAccount = new HashMap<>();

  @GuardedBy("this")
  private long window;

  DropLog(Consumer<DroppedTopic> output, LongSupplier monoMillis) {
    this.output = output;
    this.monoMillis = monoMillis;
  }

  synchronized void report(Account account, DroppedTopic.Cause cause, String topic) {
    long current = monoMillis.getAsLong() / WINDOW_MILLIS;
    if (current != window) {
      window = current;
      topicsByAccount.clear();
    }
    Set<String> reported = topicsByAccount.computeIfAbsent(account, _ -> new HashSet<>());
    String printable = DisconnectLog.sanitise(topic);
    if (reported.size() < TOPICS_MAX && reported.add(printable)) {
      output.accept(new DroppedTopic(account.name(), cause, printable));
    }
  }
}
