package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.data.delivery.station.RetiredSources;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.feature.collect.files.station.RemovedFolder;
import io.echofield.swarmkit.feature.collect.messages.station.SpoolSummaries;
import io.echofield.swarmkit.feature.collect.setting.FolderSetting;
import io.echofield.swarmkit.feature.collect.setting.SourceSetting;
import io.echofield.swarmkit.wire.collect.SourceReport;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads the last report of a removed source of either kind.
 *
 * @param collectedFolders the folders of the sources that run
 */
record RemovedSourceReader(Set<String> collectedFolders) implements RetiredSources.Reader {
  static RemovedSourceReader beside(List<SourceSetting> running) {
    return new RemovedSourceReader(
        running.stream()
            .filter(FolderSetting.class::isInstance)
            .map(source -> ((FolderSetting) source).folder())
            .collect(Collectors.toSet()));
  }

  @Override
  public SourceReport.Builder read(FileTree state) throws IOException {
    SourceReport.Builder report = RemovedFolder.report(state, collectedFolders);
    SpoolSummaries.ofRemoved(state).ifPresent(report::setFinalMessages);
    return report;
  }
}
