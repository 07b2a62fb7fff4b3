package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.feature.collect.setting.Deletion;
import io.echofield.swarmkit.feature.collect.setting.FolderSetting;
import io.echofield.swarmkit.feature.collect.status.CollectStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A source and its base, with the steps that stories about them share. */
abstract class SourceStory {
  static final long HOUR = 3_600;

  final CollectSimulation sim =
      new CollectSimulation(1, CollectSimulation.source(Optional.empty()));

  private long dateSeconds;

  void configure(String folder, Optional<Deletion> deletion, String... except) {
    sim.source =
        new FolderSetting(
            "camera",
            folder,
            List.of(),
            List.of(except),
            30_000,
            deletion,
            Optional.of(Long.MAX_VALUE),
            Optional.of(1_000 * HOUR),
            false,
            false);
    sim.station.stop(false);
    sim.run(1);
  }

  void delete(Deletion rule) {
    configure("/camera", Optional.of(rule));
  }

  /**
   * Writes files of 10 kB. The first of a test is dated 1 s after 1970, the next 2 s, and so on.
   */
  void take(String... paths) {
    Stream.of(paths).forEach(path -> write(path, sim.randomBytes(10_000)));
  }

  void write(String path, Bytes content) {
    sim.write(path, content, ++dateSeconds);
  }

  void append(String path, int bytes) {
    write(path, content(path).concat(sim.randomBytes(bytes)));
  }

  Bytes content(String path) {
    return sim.folder.files().get(path);
  }

  /** Cuts the link, and writes files that settle. */
  void letWait(String... paths) {
    sim.linkUp = false;
    take(paths);
    sim.run(60);
  }

  void reconnect() {
    sim.run(120);
    sim.linkUp = true;
    sim.run(120);
    assertAllAtHome();
  }

  CollectStatus statusOnBase() {
    return new CollectStatus("base", false, Map.of(), sim.receivedSources(), 0);
  }

  /** Returns the losses in the base's row, like {@link #losses}. */
  List<String> lossesOnBase() {
    return statusOnBase().losses().stream()
        .map(loss ->
            Texts.format(
                "%s %d %d..%d",
                loss.cause(),
                loss.extent().files(),
                loss.extent().earliestSeconds(),
                loss.extent().latestSeconds()))
        .toList();
  }

  void assertAllAtHome() {
    sim.folder
        .files()
        .forEach((path, content) ->
            assertThat(content.equals(sim.collected.files().get(CollectSimulation.HOME + path)))
                .as(path)
                .isTrue());
    assertThat(sim.summary().getWaitingFiles()).isZero();
  }

  /** Returns the losses like {@code DELETED 2 1..2}, with the dates of the files. */
  List<String> losses() {
    return sim.summary().getLossesList().stream()
        .map(loss ->
            Texts.format(
                "%s %d %d..%d",
                loss.getCause(), loss.getFiles(), loss.getEarliest(), loss.getLatest()))
        .toList();
  }
}
