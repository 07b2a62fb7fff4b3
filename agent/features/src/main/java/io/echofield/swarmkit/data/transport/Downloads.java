package io.echofield.swarmkit.data.transport;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.data.transport.TransferRouter.NextHop;
import io.echofield.swarmkit.link.Link;
import io.echofield.swarmkit.wire.TransferMessage.Content;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Schedules downloads. The sources on a link take turns, and each source's shortest download goes
 * first. This keeps few files open, and prevents a large file from delaying a log. Not thread-safe.
 */
public final class Downloads {
  /**
   * Maximum number of open files. Half are reserved for files of up to {@link #SHORT_BYTES_MAX}.
   */
  public static final int OPEN_MAX = 16;

  private static final long SHORT_BYTES_MAX = 1 << 20;

  /** Idle time after which an open file is closed if another download needs its slot. */
  private static final long IDLE_MILLIS = 10_000;

  private static final long POLL_MILLIS = 500;

  // Set at construction.
  private final Function<Author, Optional<NextHop>> nextHops;
  private final Consumer<Download> changed;

  private Map<Key, Download> all = Map.of();
  private final Set<Download> open = new HashSet<>();
  private final Map<Optional<Link>, RequestWindow.Limit> links = new HashMap<>();

  /** The sources in round-robin order, starting with the next one to be served. */
  private final Map<Author, Source> sources = new LinkedHashMap<>();

  /**
   * Identifies a download. Its ID alone is not enough, because two vans may bring the same piece.
   */
  record Key(Author source, StreamId id) {
    static Key of(Download download) {
      return new Key(download.source(), download.stream());
    }
  }

  private record Source(Author author, RequestWindow window, List<Download> queue) {}

  /** {@code changed} is called with each download that may have progressed or ended. */
  public Downloads(Function<Author, Optional<NextHop>> nextHops, Consumer<Download> changed) {
    this.nextHops = nextHops;
    this.changed = changed;
  }

  public Optional<Download> of(Author source, StreamId id) {
    return Optional.ofNullable(all.get(new Key(source, id)));
  }

  /** Replaces the set of downloads. Closes the downloads that were removed. */
  public void keep(List<Download> downloads, long nowMillis) {
    Map<Key, Download> before = new HashMap<>(all);
    all = new HashMap<>();
    sources.values().forEach(source -> source.queue().clear());

    for (Download download : downloads) {
      all.put(Key.of(download), download);
      Source source =
          sources.computeIfAbsent(
              download.source(),
              author -> new Source(author, new RequestWindow(), new ArrayList<>()));
      boolean retries = download.pollRetry();
      if (!before.remove(Key.of(download), download) || retries) {
        source.window().markActive(nowMillis);
      }
      if (!download.isHeldBack()) {
        source.queue().add(download);
      }
    }
    for (Download gone : before.values()) {
      gone.close();
      open.remove(gone);
      sourceOf(gone).window().forget(gone.stream());
    }
    sources
        .keySet()
        .retainAll(downloads.stream().map(Download::source).collect(Collectors.toSet()));
    if (downloads.isEmpty()) {
      links.clear();
    }
  }

  /** Whether any download is unfinished, apart from those in the background. */
  boolean anyWaits() {
    return sources.values().stream()
        .flatMap(source -> source.queue().stream())
        .anyMatch(one -> !one.isBackground());
  }

  private Source sourceOf(Download download) {
    return sources.get(download.source());
  }

  /** Handles a message from the source of a download. */
  public void take(Download download, Content content, long nowMillis) {
    download.receive(content, sourceOf(download).window(), nowMillis);
    touch(download);
  }

  /** Performs any due work, and returns when to call again. */
  public long step(long nowMillis) {
    for (Download download : List.copyOf(open)) {
      download.check(nowMillis);
      touch(download);
    }
    boolean waits = false;
    for (Source source : List.copyOf(sources.values())) {
      for (RequestWindow.SentRequest lost : source.window().expire(nowMillis)) {
        Download download = all.get(new Key(source.author(), lost.stream));
        if (download.losses() == 0) {
          source.window().resetBackoff(nowMillis);
        }
        download.onLoss(lost.round);
      }
      source.queue().removeIf(one -> one.end().isPresent());
      Optional<NextHop> nextHop =
          source.queue().isEmpty() ? Optional.empty() : nextHops.apply(source.author());
      if (nextHop.isPresent()) {
        request(source, nextHop.get(), nowMillis);
      } else {
        source.window().markActive(nowMillis);
        source.queue().forEach(Download::forgetRefusal);
      }
      waits |= !source.queue().isEmpty();
    }
    if (open.stream().anyMatch(Download::isChecking)) {
      return nowMillis;
    }
    return waits ? nowMillis + POLL_MILLIS : Long.MAX_VALUE;
  }

  private void request(Source source, NextHop nextHop, long nowMillis) {
    source.window().setSlow(nextHop.slow());
    RequestWindow.Limit link =
        links.computeIfAbsent(nextHop.link(), any -> new RequestWindow.Limit());
    if (source.window().nextLength(link) == 0) {
      return;
    }
    source.queue().sort(Download.PRIORITY);
    for (Download download : source.queue()) {
      if (source.window().nextLength(link) == 0) {
        break;
      } else if (!download.isRefused(nextHop, nowMillis)) {
        if (download.isNew() && !download.holdsFile() && placesFor(download).hasRoom()) {
          download.askAhead(nowMillis);
        }
        if (download.needsFile() && !download.holdsFile() && !makeRoom(download, nowMillis)) {
          break;
        } else if (download.request(nextHop, source.window(), link, nowMillis)) {
          sources.put(source.author(), sources.remove(source.author()));
        }
      }
      touch(download);
    }
  }

  /** The open files that a download competes with, and how many of them there may be. */
  private record Places(List<Download> rivals, int max) {
    boolean hasRoom() {
      return rivals.size() < max;
    }
  }

  /**
   * Pieces have their own places, so that a backlog keeps no operator waiting. Short files do not
   * count against the half for long ones, or those of many sources would keep a long one out.
   */
  private Places placesFor(Download download) {
    List<Download> rivals =
        open.stream().filter(one -> one.isBackground() == download.isBackground()).toList();
    if (download.missingBytes() > SHORT_BYTES_MAX) {
      List<Download> longOnes =
          rivals.stream().filter(one -> one.sizeBytes() > SHORT_BYTES_MAX).toList();
      if (longOnes.size() >= OPEN_MAX / 2) {
        return new Places(longOnes, OPEN_MAX / 2);
      }
    }
    return new Places(rivals, OPEN_MAX);
  }

  private boolean makeRoom(Download download, long nowMillis) {
    Places places = placesFor(download);
    if (!places.hasRoom()) {
      Download idle =
          places.rivals().stream()
              .min(Comparator.comparingLong(Download::progressMillis))
              .orElseThrow();
      if (nowMillis - idle.progressMillis() >= IDLE_MILLIS) {
        idle.close();
        open.remove(idle);
        // A long file needs a place among the long ones and one among all.
        return placesFor(download).hasRoom();
      }
    }
    return places.hasRoom();
  }

  /** Records that a download may have progressed, ended, or opened its file. */
  void touch(Download download) {
    changed.accept(download);
    var _ = download.holdsFile() ? open.add(download) : open.remove(download);
    if (download.end().isPresent()) {
      sourceOf(download).window().forget(download.stream());
    }
  }
}
