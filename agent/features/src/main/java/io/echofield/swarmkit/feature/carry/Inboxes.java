package io.echofield.swarmkit.feature.carry;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.feature.FeatureContext;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** The node's links to removable media, one per mount point. Thread-safe. */
public final class Inboxes {
  /** Longest wait for media in {@link #poll}; commands wait 10 s for their answer. */
  private static final long POLL_TIMEOUT_MILLIS = 4_000;

  private static final long REMOVE_GRACE_MILLIS = 30_000;

  private final FeatureContext node;
  private final CarryKeys keys;
  private final CarryCalls carryCalls;
  private final ParcelFeature parcels;
  private final MediaInUse mediaInUse = new MediaInUse();
  private final List<InboxLink> links = new CopyOnWriteArrayList<>();
  private volatile Map<InboxLink, CompletableFuture<Void>> latestPolls = Map.of();

  /** Creates an instance with no inboxes. */
  Inboxes(FeatureContext node, CarryKeys keys, CarryCalls carryCalls, ParcelFeature parcels) {
    this.node = node;
    this.keys = keys;
    this.carryCalls = carryCalls;
    this.parcels = parcels;
  }

  /** Starts to read and write media that are mounted at the given path. */
  public void add(LinkName name, Path mountPoint) {
    node.driver().addLink(create(name, mountPoint));
  }

  /**
   * Like {@link #add}, until {@link #remove}. What other links have delivered is not pending on it.
   */
  InboxLink addTemporary(LinkName name, Path mountPoint) {
    InboxLink link = create(name, mountPoint);
    node.driver().addLink(link, true);
    return link;
  }

  private InboxLink create(LinkName name, Path mountPoint) {
    InboxLink link = new InboxLink(name, mountPoint, node, keys, carryCalls, mediaInUse, parcels);
    links.add(link);
    return link;
  }

  /** Stops a link, and waits until it has left its media. */
  void remove(InboxLink link) {
    links.remove(link);
    try {
      link.stop(REMOVE_GRACE_MILLIS);
      node.driver()
          .removeLink(link.name())
          .completeOnTimeout(null, REMOVE_GRACE_MILLIS, TimeUnit.MILLISECONDS)
          .join();
    } finally {
      mediaInUse.keepOnly(link.name(), List.of());
    }
  }

  /**
   * Polls all media and waits until each link's state shows whether its medium is up to date. Links
   * that time out are marked as unknown.
   *
   * @param settle whether a medium also needs the files that are settling now
   */
  public void poll(boolean settle) {
    Map<InboxLink, CompletableFuture<Void>> polls = new LinkedHashMap<>();
    links.forEach(link -> polls.put(link, link.pollNow(settle ? Long.MAX_VALUE : 0)));
    latestPolls = polls;
    await(polls);
  }

  /**
   * Waits once more for the latest {@link #poll}. A new one might never end in time on a slow
   * drive.
   */
  void awaitLatestPoll() {
    await(latestPolls);
  }

  private static void await(Map<InboxLink, CompletableFuture<Void>> polls) {
    CompletableFuture<Void> all =
        CompletableFuture.allOf(polls.values().toArray(CompletableFuture[]::new));
    var _ = all.completeOnTimeout(null, POLL_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    all.join();
    polls.forEach((link, poll) -> {
      if (!poll.isDone()) {
        link.markUnknown();
      }
    });
  }

  /** Whether some files did not fit onto a medium of the link with this name. */
  boolean isFull(String name) {
    return links.stream().anyMatch(link -> link.name().text().equals(name) && link.isFull());
  }

  /** As {@link #poll}, without waiting. */
  public void pollAsync() {
    for (InboxLink link : links) {
      var _ = link.pollNow(0);
    }
  }

  /**
   * Writes the missing entries to the media and stops the links, with the given grace period for
   * each.
   */
  public void finish(long graceMillis) {
    links.forEach(link -> link.finish(graceMillis));
  }
}
