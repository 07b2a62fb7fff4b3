package io.echofield.swarmkit.feature.collect.status;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.problem.ProblemCode;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.delivery.SourceRow;
import io.echofield.swarmkit.data.delivery.base.ToldLosses;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.CountedLoss;
import io.echofield.swarmkit.wire.collect.FileLoss;
import io.echofield.swarmkit.wire.collect.KnownSource;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The files or messages of a source that the base lacks for one cause.
 *
 * @param provisional whether the station must get a receipt before its count can be trusted
 * @param canBeSentAgain whether the station may still have files of this loss, in a removed source
 */
public record SourceLoss(
    SourceKey key,
    FileLoss.Cause cause,
    LossExtent extent,
    boolean estimated,
    boolean provisional,
    boolean ofMessages,
    boolean canBeSentAgain) {
  /**
   * The start of the year 9999. It limits a station's times and counts, so that they can be shown.
   */
  private static final long REPORTED_MAX = 253_370_764_800L;

  /** Returns the losses of a source, at most one for each cause. */
  static List<SourceLoss> of(KnownSource source) {
    List<SourceLoss> found = new ArrayList<>();
    boolean ofMessages = source.getSummary().hasMessages();
    for (CountedLoss told : ofMessages ? lostRows(source) : ToldLosses.of(source)) {
      FileLoss loss = told.getLoss();
      boolean deleted = loss.getCause() == FileLoss.Cause.DELETED;
      long counted = clamp(loss.getFiles());
      long files = counted - told.getFoundFiles();
      if (files > 0) {
        found.add(
            new SourceLoss(
                SourceKey.of(source),
                loss.getCause(),
                new LossExtent(counted, files, clamp(loss.getEarliest()), clamp(loss.getLatest())),
                loss.getEstimated(),
                !deleted && isOutOfStep(source),
                ofMessages,
                source.hasLacking() && source.getLacking().getCause() == loss.getCause()));
      }
    }
    return List.copyOf(found);
  }

  private static List<CountedLoss> lostRows(KnownSource source) {
    return source.getRows().getLossesList().stream()
        .map(loss -> CountedLoss.newBuilder().setLoss(loss).build())
        .toList();
  }

  /** The summary keeps this hold while the receiver has another, such as the quota. */
  private static boolean isOutOfStep(KnownSource source) {
    return source.getHold() == CollectHold.OUT_OF_STEP
        || source.getSummary().getHold() == CollectHold.OUT_OF_STEP;
  }

  private static long clamp(long reported) {
    return Math.clamp(reported, 0, REPORTED_MAX);
  }

  /** Returns the number of files that a source has lost, without provisional counts. */
  static long total(KnownSource source) {
    return of(source).stream()
        .filter(loss -> !loss.provisional)
        .mapToLong(loss -> loss.extent.files())
        .sum();
  }

  /** Returns the name of its problem for {@code ack}, such as {@code camera-deleted}. */
  public String subject() {
    return key.source() + "-" + causeWord().replace('_', '-');
  }

  private String causeWord() {
    return cause.name().toLowerCase(Locale.ROOT);
  }

  ProblemCode code() {
    return switch (cause) {
      case DELETED, NONE, UNRECOGNIZED -> ProblemCode.COLLECT_LOST;
      case RESTORED -> ProblemCode.COLLECT_LOST_IN_RESTORE;
      case FORMER_DISK -> ProblemCode.COLLECT_ON_FORMER_DISK;
    };
  }

  Reason problem() {
    return code()
        .reason()
        .with("node", key.station())
        .with("source", key.source())
        .with("count", extent.files())
        .with("items", items())
        .with("roughly", roughly())
        .with("restored", estimated ? key.station() : "")
        .with("removed", canBeSentAgain ? key.source() : "")
        .with("second_copy", ofMessages ? "" : "folder")
        .with("period", period())
        .withTime("earliest", 1_000 * extent.earliestSeconds())
        .withTime("latest", 1_000 * extent.latestSeconds())
        .with("about", subject())
        .with("extent", extent.text());
  }

  SourceRow.Loss row() {
    return new SourceRow.Loss(
        causeWord(),
        extent.files(),
        Documents.time(1_000 * extent.earliestSeconds()),
        Documents.time(1_000 * extent.latestSeconds()),
        Documents.unlessFalse(estimated),
        Documents.unlessFalse(provisional));
  }

  /** Returns the loss in a few words. */
  String text() {
    String fate =
        switch (cause) {
          case DELETED, NONE, UNRECOGNIZED -> "lost";
          case RESTORED -> "lost in a restore";
          case FORMER_DISK -> "on the former disk";
        };
    return Texts.format(
        "%s%d %s %s (%s)",
        estimated ? roughly() + " " : "",
        extent.files(),
        items(),
        provisional ? "may be missing" : fate,
        period());
  }

  private String roughly() {
    if (!estimated) {
      return "";
    }
    return cause == FileLoss.Cause.DELETED ? "up to" : "about";
  }

  private String items() {
    return (ofMessages ? "message" : "file") + (extent.files() == 1 ? "" : "s");
  }

  private String period() {
    LocalDateTime first = minuteOf(extent.earliestSeconds());
    LocalDateTime last = minuteOf(extent.latestSeconds());
    if (ofMessages && extent.earliestSeconds() == 0) {
      return "up to " + last.toLocalDate() + " " + last.toLocalTime();
    }
    String lastDay = first.toLocalDate().equals(last.toLocalDate()) ? "" : last.toLocalDate() + " ";
    return first.toLocalDate()
        + " "
        + first.toLocalTime()
        + (first.equals(last) ? "" : " to " + lastDay + last.toLocalTime());
  }

  private static LocalDateTime minuteOf(long seconds) {
    return LocalDateTime.ofInstant(Instant.ofEpochSecond(seconds), ZoneId.systemDefault())
        .withSecond(0);
  }
}
