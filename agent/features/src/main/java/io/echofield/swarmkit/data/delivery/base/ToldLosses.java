package io.echofield.swarmkit.data.delivery.base;

import io.echofield.swarmkit.core.text.Tails;
import io.echofield.swarmkit.data.delivery.FileLosses;
import io.echofield.swarmkit.wire.collect.CountedLoss;
import io.echofield.swarmkit.wire.collect.FileLoss;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.KnownSourceOrBuilder;
import io.echofield.swarmkit.wire.collect.Retraction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * All that the receiver was ever told of a source's lost files. A station that is reinstalled,
 * restored or downgraded forgets its losses, so only a retraction takes one back. Repeated and late
 * reports change no number. Has no side effects.
 */
public final class ToldLosses {
  /** Enough for ten reinstallations. The oldest losses are dropped. */
  private static final int FORGOTTEN_MAX = 30;

  private ToldLosses() {}

  /** Returns at most one loss for each cause. */
  public static Collection<CountedLoss> of(KnownSourceOrBuilder known) {
    Map<FileLoss.Cause, CountedLoss> sums = new EnumMap<>(FileLoss.Cause.class);
    List<CountedLoss> losses = withoutOverlaps(all(known));
    losses.replaceAll(told -> told.getSharedFiles() > 0 ? unshared(told, known) : told);
    losses.replaceAll(told -> mayBeCountedAgain(told.getLoss(), known) ? asEstimate(told) : told);
    countOnce(losses, known);
    if (known.hasLacking()) {
      losses.add(CountedLoss.newBuilder().setLoss(known.getLacking()).build());
    }
    addUnreturned(losses, known.getUnreturned().getLoss());
    for (CountedLoss told : losses) {
      sums.merge(told.getLoss().getCause(), told, ToldLosses::sum);
    }
    return sums.values();
  }

  /**
   * A restored source may count the files of a forgotten loss again, as deleted or for the other
   * cause. This takes them out of that loss.
   */
  private static void countOnce(List<CountedLoss> losses, KnownSourceOrBuilder known) {
    long taken = 0;
    for (int i = 0; i < losses.size(); i++) {
      FileLoss loss = losses.get(i).getLoss();
      long doubtful =
          losses.stream()
              .filter(
                  other -> isDeleted(other.getLoss()) && FileLosses.mayShare(other.getLoss(), loss))
              .mapToLong(
                  other -> Math.max(0, other.getLoss().getDoubtful() - other.getFoundFiles()))
              .sum();
      long forOtherCause =
          known.getSummary().getLossesList().stream()
              .filter(other -> !isDeleted(other) && other.getCause() != loss.getCause())
              .filter(other -> FileLosses.mayShare(other, loss))
              .mapToLong(FileLoss::getFiles)
              .sum();
      long reported =
          known.getSummary().getLossesList().stream()
              .filter(other -> FileLosses.overlap(other, loss))
              .mapToLong(FileLoss::getFiles)
              .sum();
      long twice =
          Math.min(
              loss.getFiles() - reported,
              Math.max(doubtful, known.getUnreturned().getDeletedHashesCount())
                  + forOtherCause
                  - taken);
      if (!isDeleted(loss) && twice > 0) {
        losses.set(i, withFiles(loss, loss.getFiles() - twice));
        taken += twice;
      }
    }
  }

  /**
   * Adds the files by which the receiver's own count exceeds that of the source for their period.
   * If both have counted and they differ, neither is certain. Even a lower count may include files
   * that the source has forgotten, so its period always applies.
   */
  private static void addUnreturned(List<CountedLoss> losses, FileLoss unreturned) {
    List<CountedLoss> ofPeriod =
        losses.stream()
            .filter(told -> !isDeleted(told.getLoss()) && told.getLoss().getFiles() > 0)
            .filter(told -> FileLosses.sharePeriod(told.getLoss(), unreturned))
            .toList();
    FileLoss counted =
        ofPeriod.stream()
            .map(CountedLoss::getLoss)
            .reduce(FileLoss.getDefaultInstance(), FileLosses::sum);
    if (unreturned.getFiles() > counted.getFiles()) {
      CountedLoss rest = withFiles(unreturned, unreturned.getFiles() - counted.getFiles());
      losses.add(counted.getFiles() > 0 ? asEstimate(rest) : rest);
    } else if (unreturned.getFiles() > 0 && !FileLosses.coversPeriod(counted, unreturned)) {
      CountedLoss told = ofPeriod.getFirst();
      FileLoss both = FileLosses.sum(unreturned, told.getLoss());
      losses.set(losses.indexOf(told), asEstimate(withFiles(both, told.getLoss().getFiles())));
    }
  }

  private static CountedLoss withFiles(FileLoss loss, long files) {
    return CountedLoss.newBuilder().setLoss(loss.toBuilder().setFiles(files)).build();
  }

  /** Returns the part of a forgotten loss that its restored station does not count. */
  private static CountedLoss unshared(CountedLoss forgotten, KnownSourceOrBuilder known) {
    OptionalLong present = reportedPartOf(forgotten, known);
    long shared =
        Math.min(missingFiles(forgotten), Math.max(forgotten.getSharedFiles(), present.orElse(0)));
    FileLoss loss = forgotten.getLoss();
    CountedLoss rest =
        forgotten.toBuilder().setLoss(loss.toBuilder().setFiles(loss.getFiles() - shared)).build();
    // Along with new files, the station may have counted forgotten ones again.
    return present.isPresent() ? rest : asEstimate(rest);
  }

  /**
   * Returns the number of missing files in a reported loss that is an earlier state of this one.
   */
  private static OptionalLong reportedPartOf(CountedLoss forgotten, KnownSourceOrBuilder known) {
    return reported(known).stream()
        .filter(told -> FileLosses.isIncluded(told.getLoss(), List.of(forgotten.getLoss())))
        .mapToLong(ToldLosses::missingFiles)
        .findAny();
  }

  /** Whether the source has forgotten a loss, and may count its files for another cause. */
  private static boolean mayBeCountedAgain(FileLoss loss, KnownSourceOrBuilder known) {
    List<FileLoss> reported = known.getSummary().getLossesList();
    return !FileLosses.isIncluded(loss, reported)
        && reported.stream()
            .filter(other -> other.getCause() != loss.getCause())
            .anyMatch(other -> other.getRecord() == loss.getRecord() || maySwap(other, loss));
  }

  /** Whether a backup of a former disk may have brought files back, and another taken them. */
  private static boolean maySwap(FileLoss one, FileLoss other) {
    return !isDeleted(one) && !isDeleted(other) && FileLosses.sharePeriod(one, other);
  }

  private static CountedLoss asEstimate(CountedLoss told) {
    return told.toBuilder().setLoss(told.getLoss().toBuilder().setEstimated(true)).build();
  }

  /**
   * Keeps the losses that a new summary neither includes nor retracts.
   *
   * @param isFresh whether the summary may be later than the one before it
   */
  static void follow(KnownSource.Builder known, KnownSource before, boolean isFresh) {
    List<FileLoss> reported = known.getSummary().getLossesList();
    Retraction retraction = known.getSummary().getRetraction();
    List<CountedLoss> kept = all(before);
    if (isNew(retraction, before.getSummary().getRetraction())) {
      kept.removeIf(told ->
          told.getLoss().getRecord() == retraction.getRecord() && !isDeleted(told.getLoss()));
    }
    kept.removeIf(told ->
        told.getSharedFiles() > 0
            ? reported.contains(told.getLoss())
            : FileLosses.isIncluded(told.getLoss(), reported));
    kept.replaceAll(told ->
        isFresh && before.getForgottenList().contains(told) ? withShared(told, before) : told);
    known.clearForgotten().addAllForgotten(Tails.last(withoutOverlaps(kept), FORGOTTEN_MAX));
  }

  /** One lower count may be late, but a second one shows that the station was restored. */
  private static CountedLoss withShared(CountedLoss forgotten, KnownSource before) {
    long shared = isDeleted(forgotten.getLoss()) ? reportedPartOf(forgotten, before).orElse(0) : 0;
    return forgotten.toBuilder()
        .setSharedFiles(Math.max(forgotten.getSharedFiles(), shared))
        .build();
  }

  static boolean isNew(Retraction reported, Retraction known) {
    return reported.getNumber()
        > (reported.getRecord() == known.getRecord() ? known.getNumber() : 0);
  }

  private static List<CountedLoss> all(KnownSourceOrBuilder known) {
    List<CountedLoss> all = new ArrayList<>(known.getForgottenList());
    all.addAll(reported(known));
    return all;
  }

  private static List<CountedLoss> reported(KnownSourceOrBuilder known) {
    return known.getSummary().getLossesList().stream()
        .map(loss ->
            CountedLoss.newBuilder()
                .setLoss(loss)
                .setFoundFiles(isDeleted(loss) ? known.getFoundFiles() : 0)
                .build())
        .toList();
  }

  private static boolean isDeleted(FileLoss loss) {
    return loss.getCause() == FileLoss.Cause.DELETED;
  }

  /**
   * A restored station counts some files again, so of two such losses only the larger is certain.
   */
  private static List<CountedLoss> withoutOverlaps(List<CountedLoss> losses) {
    List<CountedLoss> apart = new ArrayList<>();
    for (CountedLoss next : losses) {
      CountedLoss joined = next;
      for (CountedLoss earlier : List.copyOf(apart)) {
        if (earlier.getSharedFiles() + next.getSharedFiles() == 0
            && FileLosses.overlap(earlier.getLoss(), next.getLoss())) {
          apart.remove(earlier);
          joined = larger(earlier, joined);
        }
      }
      apart.add(joined);
    }
    return apart;
  }

  /** Returns the numbers of the larger loss, with the period of both. */
  private static CountedLoss larger(CountedLoss one, CountedLoss other) {
    CountedLoss larger = missingFiles(one) > missingFiles(other) ? one : other;
    FileLoss.Builder both = FileLosses.sum(one.getLoss(), other.getLoss()).toBuilder();
    return larger.toBuilder().setLoss(both.setFiles(larger.getLoss().getFiles())).build();
  }

  private static long missingFiles(CountedLoss told) {
    return told.getLoss().getFiles() - told.getFoundFiles();
  }

  private static CountedLoss sum(CountedLoss one, CountedLoss other) {
    return CountedLoss.newBuilder()
        .setLoss(FileLosses.sum(one.getLoss(), other.getLoss()))
        .setFoundFiles(one.getFoundFiles() + other.getFoundFiles())
        .build();
  }
}
