package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.feature.collect.setting.FolderSetting;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.PlannedPiece;
import io.echofield.swarmkit.wire.collect.RemainingAge;
import io.echofield.swarmkit.wire.collect.SourceCheckpoint;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * The data of a folder that has no receipt at one moment: that of its fixed pieces, and the files
 * that are not packed yet.
 */
record FolderBacklog(
    FolderSetting source,
    FileTally tally,
    OptionalLong earliestUnpackedSeconds,
    FixedPieces fixed,
    SourceCheckpoint checkpoint,
    long nowMillis) {
  long waitedMillis() {
    return ageMillis(fixed.oldestMillis(nowMillis));
  }

  private long ageMillis(long packedSinceMillis) {
    return Math.max(0, nowMillis - Math.min(packedSinceMillis, tally.oldestMillis(nowMillis)));
  }

  SourceSummary.Builder summary() {
    FileSegment unfinished = checkpoint.getUnfinished();
    long sentBytes = PieceFormat.end(unfinished) - unfinished.getBase();
    return SourceSummary.newBuilder()
        .setWaitingFiles(Math.max(tally.waitingFiles() + fixed.files(), fixed.isEmpty() ? 0 : 1))
        .setWaitingBytes(Math.max(0, tally.waitingBytes() - sentBytes) + fixed.bytes())
        .setOldestAgeSeconds(waitedMillis() / 1_000)
        .setEarliestWaiting(fixed.isEmpty() ? earliestUnpackedSeconds.orElse(0) : 0);
  }

  /**
   * Returns the age of what stays behind if a carrier takes all fixed pieces, or all but the last.
   */
  List<RemainingAge> remainingAges() throws IOException {
    long last = checkpoint.getPosition().getNumber();
    RemainingAge unpacked = ageAfter(last, nowMillis, List.of());
    if (fixed.isEmpty()) {
      return List.of(unpacked);
    }
    PlannedPiece piece = fixed.get(last);
    return List.of(
        ageAfter(last - 1, piece.getWaitingSince(), piece.getHeader().getSegmentsList()), unpacked);
  }

  private RemainingAge ageAfter(long piece, long packedSinceMillis, List<FileSegment> packed) {
    long millis = ageMillis(packedSinceMillis);
    LongStream modified =
        LongStream.concat(
            earliestUnpackedSeconds.stream(),
            packed.stream().mapToLong(one -> TimeUnit.NANOSECONDS.toSeconds(one.getModified())));
    return RemainingAge.newBuilder()
        .setPiece(piece)
        .setSeconds(millis / 1_000)
        .setEarliestWaiting(Math.max(0, modified.min().orElse(0)))
        .setLate(millis > source.maxWaitMillis())
        .build();
  }
}
