package io.echofield.swarmkit.feature.carry;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.LinkName;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks which inbox of a node uses a medium. Two inboxes on one medium, reached through a symbolic
 * link or a parent folder, would write files with the same names. Thread-safe.
 */
public final class MediaInUse {
  @GuardedBy("this")
  private final Map<Object, LinkName> linkByMedium = new LinkedHashMap<>();

  /** Reserves a medium for a link. If another link already uses the medium, returns that link. */
  synchronized Optional<LinkName> reserve(Object medium, LinkName link) {
    LinkName user = linkByMedium.putIfAbsent(medium, link);
    return Optional.ofNullable(user).filter(other -> !other.equals(link));
  }

  /** Releases all media of a link except these. */
  synchronized void keepOnly(LinkName link, Collection<Object> media) {
    linkByMedium
        .entrySet()
        .removeIf(use -> use.getValue().equals(link) && !media.contains(use.getKey()));
  }
}
