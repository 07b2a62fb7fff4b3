package io.echofield.swarmkit.feature.collect.files.base;

import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.delivery.base.FoundFiles;
import io.echofield.swarmkit.data.delivery.base.SourceRegistry;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the files that a source counts as deleted, but that have arrived. The registry is on
 * another disk than they are, so the inbox names the latest of them. Not thread-safe.
 */
final class LostFileFinder {
  private final SourceKey key;
  private final SourceInbox inbox;
  private final SourceRegistry registry;

  LostFileFinder(SourceKey key, SourceInbox inbox, SourceRegistry registry) {
    this.key = key;
    this.inbox = inbox;
    this.registry = registry;
  }

  /**
   * Searches the catalogue if a report has listed files, or if a restore may have taken found ones.
   */
  void search(boolean hasNewList) throws IOException {
    Optional<Long> latest = latestFound();
    boolean isRestored = latest.isPresent() && !inbox.hasFoundMarker(latest.get());
    if (isRestored) {
      registry.forgetFound(key);
    }
    if (hasNewList || isRestored) {
      record(inbox.catalogue().arrived(FoundFiles.missing(registry.get(key))));
    }
  }

  /** Takes note of files that are synced to the disk, by the prefixes of their hashes. */
  void record(Set<Long> arrived) {
    if (arrived.isEmpty()) {
      return;
    }
    Optional<Long> before = latestFound();
    registry.recordFound(key, arrived);
    Optional<Long> latest = latestFound();
    try {
      if (!latest.equals(before)) {
        inbox.setFoundMarker(latest.orElseThrow());
      }
    } catch (IOException e) {
      // The next report leads to another search.
    }
  }

  private Optional<Long> latestFound() {
    List<Long> found = registry.get(key).getFoundHashesList();
    return found.isEmpty() ? Optional.empty() : Optional.of(found.getLast());
  }
}
