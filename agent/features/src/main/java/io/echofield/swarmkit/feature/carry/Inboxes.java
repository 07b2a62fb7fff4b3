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
  /** Longest wait for media in {@link #look}; commands wait 10 s for their answer. */
  private static final long LOOK_MILLIS_MAX = 4_000;

  private final FeatureContext node;
  private final CarryKeys keys;
  private final CarryCalls carry;
  private final MediaInUse mediaInUse = new MediaInUse();
  private final List<InboxLink> links = new CopyOnWriteArrayList<>();

  /** Creates an instance with no inboxes. */
  Inboxes(FeatureContext node, CarryKeys keys, CarryCalls carry) {
    this.node = node;
    this.keys = keys;
    this.carry = carry;
  }

  /** Starts to read and write media that are mounted at the given path. */
  public void add(LinkName name, Path place) {
    InboxLink link = new InboxLink(name, place, node, keys, carry, mediaInUse);
    links.add(link);
    node.driver().addLink(link);
  }

  /**
   * Polls all media and waits until each link's state shows whether its medium is up to date. Links
   * that time out are marked as unknown.
   */
  public void look() {
    Map<InboxLink, CompletableFuture<Void>> looks = new LinkedHashMap<>();
    links.forEach(link -> looks.put(link, link.lookNow()));
    CompletableFuture<Void> all =
        CompletableFuture.allOf(looks.values().toArray(CompletableFuture[]::new));
    CompletableFuture<Void> unused =
        all.completeOnTimeout(null, LOOK_MILLIS_MAX, TimeUnit.MILLISECONDS);
    all.join();
    looks.forEach(
        (link, look) -> {
          if (!look.isDone()) {
            link.doubt();
          }
        });
  }

  /** As {@link #look}, without waiting. */
  public void lookSoon() {
    for (InboxLink link : links) {
      CompletableFuture<Void> unused = link.lookNow();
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
