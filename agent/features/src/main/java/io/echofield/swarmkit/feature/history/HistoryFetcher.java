package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.sync.SlowLine;
import io.echofield.swarmkit.wire.HistoryMessage;
import io.echofield.swarmkit.wire.HistoryMessage.Kind;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the missing parts of peers' histories, newest first, and stores them. It also uses
 * replies addressed to other nodes, and sends no requests while those arrive. Not thread-safe.
 */
final class HistoryFetcher {
  private static final Logger LOG = LoggerFactory.getLogger(HistoryFetcher.class);

  /**
   * Initial reply timeout, doubled after each unanswered request. Metered links may be slow and get
   * a longer one.
   */
  private static final long RETRY_MILLIS = 2_000;

  private static final long PAID_RETRY_MILLIS = 10_000;

  /**
   * Maximum number of consecutive unanswered requests for a user (14 s in total). After a peer's
   * return, the limit is higher (17 minutes).
   */
  private static final int TRIES = 3;

  private static final int TRIES_AFTER_RETURN = 9;

  /**
   * Time within which all nodes notice a peer's return. Waiting for it lets them share the same
   * replies.
   */
  private static final long NOTICE_MILLIS = 2 * SilenceTracker.LOOK_MILLIS;

  private static final long HOUR_MILLIS = TimeUnit.HOURS.toMillis(1);

  // Set at construction.
  private final Author self;
  private final HistoryMessenger post;
  private final Function<Author, HistoryCopy> copies;
  private final Consumer<Author> settled;

  private final Map<Author, Wish> wishes = new LinkedHashMap<>();

  /** A period that is being fetched. */
  private static final class Wish {
    final boolean paid;
    final boolean afterReturn;
    Window period;
    long dueMono;
    int tries;
    int answers;

    /** Completes with the reason why something is still missing; ASKING if nothing is. */
    CompletableFuture<HistoryGap> outcome = new CompletableFuture<>();

    Wish(Window period, boolean paid, boolean afterReturn, long dueMono) {
      this.period = period;
      this.paid = paid;
      this.afterReturn = afterReturn;
      this.dueMono = dueMono;
    }
  }

  /**
   * Creates a fetcher. {@code settled} is called for each returned peer that need not be asked
   * again.
   */
  HistoryFetcher(
      Author self,
      HistoryMessenger post,
      Function<Author, HistoryCopy> copies,
      Consumer<Author> settled) {
    this.self = self;
    this.post = post;
    this.copies = copies;
    this.settled = settled;
  }

  boolean wishes(Author about) {
    return wishes.containsKey(about);
  }

  /** Schedules a fetch from a peer that has returned, unless one is already in progress. */
  void afterReturn(Author about, Window period, long nowMono) {
    long spread = NOTICE_MILLIS + 500L * wishes.size();
    long dueMono = nowMono + NOTICE_MILLIS + ThreadLocalRandom.current().nextLong(spread);
    wishes.putIfAbsent(about, new Wish(period, false, true, dueMono));
  }

  /** Fetches a period for a waiting user. */
  CompletableFuture<HistoryGap> forPerson(Author about, Window period, boolean paid, long nowMono) {
    Wish wish = wishes.get(about);
    if (wish == null || (paid && !wish.paid)) {
      Optional.ofNullable(wish).ifPresent(before -> before.outcome.complete(HistoryGap.ASKING));
      wish = new Wish(period, paid, false, nowMono);
      wishes.put(about, wish);
      // A request that does not allow metered links must not widen one that does.
    } else if (paid == wish.paid) {
      wish.period = new Window(Math.min(period.from(), wish.period.from()), period.until());
      if (wish.outcome.isDone() || wish.answers + wish.tries == 0) {
        wish.outcome = wish.outcome.isDone() ? new CompletableFuture<>() : wish.outcome;
        wish.tries = 0;
        wish.dueMono = nowMono;
      }
    }
    return wish.outcome;
  }

  /** Handles a verified reply about a node for which {@link #wishes} returns true. */
  void take(HistoryMessage reply, long nowMillis, long nowMono) {
    Author about = reply.about();
    Wish wish = wishes.get(about);
    boolean mine = reply.to().equals(self);
    if (Math.abs(reply.clockMillis() - nowMillis) >= HistorySlice.CLOCK_MILLIS) {
      return; // The reply is stale, or its times refer to a different clock.
    } else if (reply.kind() != Kind.ANSWER) {
      if (mine) {
        end(about, HistoryGap.valueOf(reply.kind().name()), reply.kind() != Kind.UNREACHABLE);
      }
      return;
    }
    HistoryCopy copy = copies.apply(about);
    HistorySlice excerpt =
        new HistorySlice(new Window(reply.fromMillis(), reply.untilMillis()), reply.summaries());
    if (copy.missing(wish.period).stream().noneMatch(excerpt.window()::overlaps)
        || !excerpt.isValid()) {
      return;
    }
    try {
      copy.add(excerpt);
    } catch (IOException e) {
      LOG.info("health-history=not-kept of={} reason=\"{}\"", about, e.toString());
      end(about, HistoryGap.DISK, true);
      return;
    }
    wish.tries = 0;
    boolean complete = copy.missing(wish.period).isEmpty();
    long pause = RETRY_MILLIS + ThreadLocalRandom.current().nextLong(RETRY_MILLIS);
    wish.dueMono = nowMono + (mine || complete ? 0 : pause);
    if (++wish.answers > HistoryCopy.PARTS_MAX) {
      end(about, HistoryGap.LIMIT, true);
    }
  }

  /** Sends the requests that are due; returns when to call again. */
  long pump(long nowMillis, long nowMono) {
    for (Author about : List.copyOf(wishes.keySet())) {
      if (wishes.get(about).dueMono <= nowMono) {
        ask(about, wishes.get(about), nowMillis / 1_000 * 1_000, nowMono);
      }
    }
    return wishes.values().stream().mapToLong(wish -> wish.dueMono).min().orElse(Long.MAX_VALUE);
  }

  private void ask(Author about, Wish wish, long nowMillis, long nowMono) {
    HistoryCopy copy = copies.apply(about);
    copy.forgetIfAfter(nowMillis + 2 * HistorySlice.CLOCK_MILLIS);
    List<Window> missing = copy.missing(wish.period);
    if (missing.isEmpty()) {
      end(about, HistoryGap.ASKING, true);
      return;
    } else if (wish.tries >= (wish.afterReturn ? TRIES_AFTER_RETURN : TRIES)) {
      end(about, HistoryGap.NO_ANSWER, true);
      return;
    } else if (wish.tries == TRIES - 1) {
      wish.outcome.complete(HistoryGap.NO_ANSWER);
    }
    Window newest = missing.get(missing.size() - 1);
    // Refetch the last known summary, which has grown since. Start at a full hour, so that frequent
    // requests replace each other's files.
    long from =
        Math.max(0, newest.from() - 3 * HistorySlice.CLOCK_MILLIS) / HOUR_MILLIS * HOUR_MILLIS;
    long until = newest.until() == wish.period.until() ? nowMillis : newest.until();
    wish.dueMono = nowMono + ((wish.paid ? PAID_RETRY_MILLIS : RETRY_MILLIS) << wish.tries++);
    try {
      if (post.isSlowToReach(about)) {
        if (wish.afterReturn) {
          // The slow link is needed for the backlog of tasks.
          end(about, HistoryGap.METERED, false);
          return;
        }
        wish.dueMono += SlowLine.DELAY_MILLIS;
      }
      post.request(
              new HistoryMessage(
                  Kind.REQUEST, about, about, wish.paid, nowMillis, from, until, Bytes.EMPTY),
              nowMono)
          .ifPresent(why -> end(about, HistoryGap.valueOf(why.name()), false));
    } catch (IOException e) {
      // The node is busy or stopping; treat the request as unanswered.
    }
  }

  /**
   * Ends a fetch. Unless {@code forGood} is set, a returned peer is asked again when it is next
   * seen.
   */
  private void end(Author about, HistoryGap why, boolean forGood) {
    Wish wish = wishes.remove(about);
    if (wish.afterReturn && forGood) {
      settled.accept(about);
    }
    wish.outcome.complete(why);
  }
}
