package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.feature.collect.setting.FolderSetting;
import io.echofield.swarmkit.wire.collect.SeriesStart;
import java.io.IOException;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * A source's folder and the records of its files, which the parts of a {@link FolderStream} share.
 *
 * @param state the folder for the source's own files
 * @param clock the source's running time
 */
record SourceFiles(
    FileTree folder,
    SourceDisks disks,
    FileTree state,
    FileIndex index,
    LossRecord losses,
    OfferedFiles offered,
    MissingFiles missing,
    LossDetector lossDetector,
    KeepRules keepRules,
    LargeFiles large,
    LongSupplier clock) {

  /** Opens the records, without touching the source's folder. The caller must close the index. */
  static SourceFiles open(
      FolderSetting source,
      FileTree folder,
      SourceDisks disks,
      FileTree state,
      List<SeriesStart> series,
      long runId,
      long largeBytes,
      LongSupplier clock)
      throws IOException {
    LossRecord losses = new LossRecord(state, runId);
    FileIndex index = new FileIndex(state);
    OfferedFiles offered = new OfferedFiles(index);
    MissingFiles missing = new MissingFiles(source, folder, index, offered, clock);
    return new SourceFiles(
        folder,
        disks,
        state,
        index,
        losses,
        offered,
        missing,
        new LossDetector(source, index, losses, missing, offered, clock),
        new KeepRules(folder, index, series, clock),
        new LargeFiles(largeBytes, source.settleMillis(), folder, state, index, clock),
        clock);
  }
}
