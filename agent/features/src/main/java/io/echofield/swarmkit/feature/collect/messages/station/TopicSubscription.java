package io.echofield.swarmkit.feature.collect.messages.station;

import com.google.common.util.concurrent.Uninterruptibles;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.feature.MachineBrokers;
import io.echofield.swarmkit.feature.collect.setting.TopicSetting;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.mqtt.DurableSubscriber;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings;
import io.echofield.swarmkit.wire.collect.SourceFault;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * Moves the messages of a source from its broker into the spool. Confined to the source's thread.
 *
 * <p>It acknowledges a message once it is written, not once it is synced. HiveMQ delivers nothing
 * while an acknowledgement is outstanding, so waiting would cost either a flush for each message or
 * a delay of seconds.
 */
final class TopicSubscription implements AutoCloseable {
  /** Maximum number of messages in one step, so that a flood does not hold up sending. */
  private static final int STEP_MESSAGES_MAX = 1_000;

  /** A shorter interruption is no problem, because brokers restart. */
  private static final long GRACE_MILLIS = 60_000;

  /** After this long without a message, the broker has none left for a removed source. */
  private static final long QUIET_MILLIS = 5_000;

  private static final long WRITE_RETRY_MILLIS = 30_000;

  /** Time for the messages under way at a stop, which waits 2 s for a source. */
  private static final long FINISH_MILLIS_MAX = 1_200;

  private static final Duration FINISH_POLL = Duration.ofMillis(5);

  private final TopicSetting source;
  private final MachineBrokers brokers;
  private final String clientId;
  private final FileTree tree;
  private final MessageIntake intake;
  private final KnownFilters filters;
  private final Runnable wake;
  private final LongSupplier wallClock;
  private final CompletableFuture<MqttLinkSettings> broker;

  private Optional<DurableSubscriber> subscriber = Optional.empty();
  private Optional<DurableSubscriber.Received> unspooled = Optional.empty();
  private OptionalLong downMillis = OptionalLong.empty();
  private Optional<IOException> writeError = Optional.empty();
  private long retryMillis = Long.MIN_VALUE;
  private long activeMillis = LinkThread.monoMillis();
  private boolean ended;

  /** False once a write has failed for the present subscriber. */
  private boolean writable;

  TopicSubscription(
      TopicSetting source,
      MachineBrokers brokers,
      String clientId,
      FileTree tree,
      MessageSpool spool,
      LongSupplier wallClock,
      Runnable wake)
      throws IOException {
    this.source = source;
    this.brokers = brokers;
    this.clientId = clientId + "-" + source.name();
    this.tree = tree;
    this.wake = wake;
    this.wallClock = wallClock;
    this.intake = new MessageIntake(spool, brokers.ownTopicPrefixes());
    this.filters = new KnownFilters(tree, source.topics());
    this.broker = brokers.clientSettings(source.broker(), new LinkName("collect"));
    var _ = broker.thenRun(wake);
  }

  /** Spools the messages that have arrived, and returns what keeps further ones from arriving. */
  Optional<SourceFault> step() {
    if (ended) {
      return Optional.empty();
    }
    Optional<SourceFault> fault = receive();
    countMissed();
    if (source.isRemoved() && writeError.isEmpty()) {
      boolean isDrained =
          interruption().isEmpty()
              && filters.saved().isEmpty()
              && LinkThread.monoMillis() - activeMillis >= QUIET_MILLIS;
      // The broker of a removed source may be gone for good.
      ended = isDrained || fault.isPresent();
      if (ended) {
        close();
      }
      return Optional.empty();
    }
    return fault;
  }

  /** Whether the source was removed, and has fetched what its broker had queued. */
  boolean hasEnded() {
    return ended;
  }

  private Optional<SourceFault> receive() {
    long now = LinkThread.monoMillis();
    if (subscriber.isEmpty() && broker.isDone() && now >= retryMillis) {
      writable = true;
      subscriber =
          Optional.of(
              DurableSubscriber.start(
                  broker.join(),
                  clientId,
                  source.topics(),
                  filters.earlier(),
                  () -> source.broker().isEmpty() ? brokers.beginLeave(clientId) : 0,
                  wake));
    }
    try {
      if (subscriber.isPresent()) {
        drain(subscriber.get());
      }
    } catch (IOException e) {
      if (Thread.currentThread().isInterrupted()) {
        return Optional.empty(); // The source is stopping, and finish() writes the message again.
      }
      // The broker keeps the messages meanwhile, and the backlog can still leave.
      writeError = Optional.of(e);
      retryMillis = now + WRITE_RETRY_MILLIS;
      writable = false;
      subscriber.ifPresent(this::takeRest);
      countMissed();
      close();
    }
    return writeError
        .map(error -> SourceFaults.notRecorded(tree, error))
        .or(() ->
            brokerFailure(now)
                .map(reason -> SourceFaults.of(SourceFault.Kind.NO_BROKER, 1, reason)));
  }

  private void drain(DurableSubscriber from) throws IOException {
    long now = LinkThread.monoMillis();
    filters.setSubscribed(from.failure().isEmpty(), now);
    for (int i = 0; i < STEP_MESSAGES_MAX; i++) {
      if (!spoolNext(from)) {
        filters.onDrained(now);
        return;
      }
      activeMillis = now;
      writeError = Optional.empty();
    }
    wake.run();
  }

  /** Returns false if no message has arrived. */
  private boolean spoolNext(DurableSubscriber from) throws IOException {
    unspooled = unspooled.or(from::poll);
    if (unspooled.isEmpty()) {
      return false;
    }
    DurableSubscriber.Received next = unspooled.get();
    intake.accept(next.message(), wallClock.getAsLong());
    unspooled = Optional.empty();
    filters.onSpooled(next.message().retained());
    next.acknowledge().run();
    return true;
  }

  /**
   * Spools or counts the messages under way, and saves what an interrupted step has left unsaved.
   */
  void finish() throws IOException {
    subscriber.ifPresent(this::takeRest);
    countMissed();
    filters.finish();
  }

  private void countMissed() {
    brokers.takeMissed(clientId).ifPresent(intake::count);
    subscriber.map(DurableSubscriber::takeQos0Lost).ifPresent(intake::countLost);
  }

  /** No broker sends a message at QoS 0 again. Only the embedded one says how many are to come. */
  private void takeRest(DurableSubscriber from) {
    long endMillis = LinkThread.monoMillis() + FINISH_MILLIS_MAX;
    long total = from.beginLeave();
    while (from.qos0Count() < total && LinkThread.monoMillis() < endMillis) {
      if (!takeNext(from)) {
        Uninterruptibles.sleepUninterruptibly(FINISH_POLL);
      }
    }
    long missing = total - from.qos0Count();
    int left = from.waitingCount() + (unspooled.isPresent() ? 1 : 0);
    while (left > 0 && takeNext(from)) {
      left--;
    }
    intake.countLost(missing);
  }

  /**
   * Like {@link #spoolNext}, but after a failed write it leaves messages unacknowledged, and counts
   * those at QoS 0.
   */
  private boolean takeNext(DurableSubscriber from) {
    if (writable) {
      try {
        return spoolNext(from);
      } catch (IOException e) {
        writable = false;
      }
    }
    Optional<DurableSubscriber.Received> next = unspooled.or(from::poll);
    unspooled = Optional.empty();
    next.filter(DurableSubscriber.Received::isQos0)
        .map(DurableSubscriber.Received::message)
        .ifPresent(intake::countUnwritten);
    return next.isPresent();
  }

  /** Returns why the source is not subscribed, even if that is no fault yet. */
  Optional<String> interruption() {
    if (ended || writeError.isPresent()) {
      return Optional.empty();
    }
    return lacksBroker()
        ? Optional.of("it has no embedded broker")
        : subscriber
            .map(DurableSubscriber::failure)
            .orElse(Optional.of("the embedded broker has not started"));
  }

  private boolean lacksBroker() {
    return source.broker().isEmpty() && !brokers.hasEmbedded();
  }

  private Optional<String> brokerFailure(long now) {
    Optional<String> failure = interruption();
    downMillis = failure.isEmpty() ? OptionalLong.empty() : OptionalLong.of(downMillis.orElse(now));
    return now - downMillis.orElse(now) < GRACE_MILLIS && !lacksBroker()
        ? Optional.empty()
        : failure;
  }

  @Override
  public void close() {
    subscriber.ifPresent(DurableSubscriber::close);
    unspooled = Optional.empty();
    subscriber = Optional.empty();
  }
}
