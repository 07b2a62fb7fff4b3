package io.echofield.swarmkit.data.delivery.base;

import io.echofield.swarmkit.core.text.Tails;
import io.echofield.swarmkit.data.delivery.FileLosses;
import io.echofield.swarmkit.wire.collect.FileLoss;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.KnownSourceOrBuilder;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Counts the files that a source reports as deleted, but that have arrived nevertheless. */
public final class FoundFiles {
  /** More hashes are remembered than listed, because carriers bring the lists in any order. */
  private static final int REMEMBERED_MAX = 2 * FileLosses.HASHES_MAX;

  private FoundFiles() {}

  /** Returns the listed hashes that are not counted yet, once for each file. */
  public static List<Long> missing(KnownSourceOrBuilder known) {
    List<Long> missing = new ArrayList<>(known.getLostHashesList());
    known.getFoundHashesList().forEach(missing::remove);
    return missing;
  }

  /**
   * Whether a file that its source has left on a carrier may be lost. An empty list is not final
   * yet, and a full one is not complete.
   */
  public static boolean mayBeLost(KnownSource known, long hash) {
    return known.getLostHashesList().contains(hash)
        || known.getLostHashesCount() == 0
        || known.getLostHashesCount() >= FileLosses.HASHES_MAX;
  }

  /**
   * Relates a new summary to the one before it. A station that was restored, reinstalled or
   * downgraded forgets its deleted files. They stay in the summary, and can still be found, until
   * it counts others. Then {@link ToldLosses} keeps them.
   */
  static void follow(KnownSource.Builder known, SourceSummary before) {
    Optional<FileLoss> earlier = deletedLoss(before);
    Optional<FileLoss> reported = deletedLoss(known.getSummary());
    if (earlier.isPresent() && reported.isEmpty()) {
      known.setLossForgotten(true).getSummaryBuilder().addLosses(earlier.get());
    } else if (earlier.isPresent()
        && (known.getLossForgotten()
            || !FileLosses.isIncluded(earlier.get(), List.of(reported.get())))) {
      known.clearLossForgotten().clearLostHashes().clearFoundFiles();
    }
  }

  /** Takes over a reported list. An empty one says nothing while the summary has such losses. */
  static void setListed(KnownSource.Builder known, List<Long> hashes) {
    if (deleted(known.getSummary()) == 0) {
      known.clearLostHashes();
    } else if (!hashes.isEmpty()) {
      known.clearLostHashes().addAllLostHashes(FileLosses.listedHashes(hashes));
    }
    add(known, Set.of());
  }

  static void add(KnownSource.Builder known, Set<Long> arrived) {
    List<Long> found = new ArrayList<>(known.getFoundHashesList());
    missing(known).stream().filter(arrived::contains).forEach(found::add);
    long total = known.getFoundFiles() + found.size() - known.getFoundHashesCount();
    known.clearFoundHashes().addAllFoundHashes(Tails.last(found, REMEMBERED_MAX));
    // The source's own number falls if files turn up, or if it is restored.
    long missing = missing(known).size();
    long most = Math.max(0, deleted(known.getSummary()) - missing);
    known.setFoundFiles(Math.min(most, Math.max(total, known.getLostHashesCount() - missing)));
  }

  static long deleted(SourceSummary summary) {
    return deletedLoss(summary).map(FileLoss::getFiles).orElse(0L);
  }

  private static Optional<FileLoss> deletedLoss(SourceSummary summary) {
    return summary.getLossesList().stream()
        .filter(loss -> loss.getCause() == FileLoss.Cause.DELETED)
        .findAny();
  }
}
