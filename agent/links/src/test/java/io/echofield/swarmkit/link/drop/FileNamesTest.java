package io.echofield.swarmkit.link.drop;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.link.drop.FileNames.Batch;
import io.echofield.swarmkit.link.drop.FileNames.RetainedSlot;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FileNamesTest {
  @ParameterizedTest
  @CsvSource({
    "BEACON, 0, beacon",
    "HEAD, 0, head",
    "TAIL, 0, tail-0",
    "TAIL, 15, tail-15",
    "HEALTH, 0, health.json"
  })
  void retainedSlotsAndFileNamesMapOneToOne(Channel channel, int slot, String name) {
    RetainedSlot place = new RetainedSlot(channel, slot);
    assertThat(FileNames.nameOf(place)).isEqualTo(name);
    assertThat(FileNames.parseRetainedSlot(name)).contains(place);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "Beacon",
        "tail-16",
        "tail-00",
        "tail--1",
        "beacon.tmp",
        "..",
        "out",
        "health"
      })
  void otherFileNamesAreNotRecognised(String name) {
    assertThat(FileNames.parseRetainedSlot(name)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1, 1-1.frames",
    "0, 7, 0-7.frames",
    "999999999999999999, 12, 999999999999999999-12.frames"
  })
  void batchesAndFileNamesMapOneToOne(long session, long counter, String name) {
    assertThat(FileNames.nameOf(new Batch(session, counter))).isEqualTo(name);
    assertThat(FileNames.parseBatch(name)).contains(new Batch(session, counter));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "1-1",
        "1-0.frames",
        "01-1.frames",
        "1-01.frames",
        "-1-1.frames",
        "1-1.frames.tmp",
        ".1-1.frames",
        "1--1.frames",
        "9999999999999999999-1.frames",
        "1-1.frames\n",
        "../1-1.frames"
      })
  void otherBatchNamesAreNotRecognised(String name) {
    assertThat(FileNames.parseBatch(name)).isEmpty();
  }

  @Test
  void batchesAreOrderedBySessionThenCounterAsNumbers() {
    assertThat(
            Stream.of("10-1.frames", "9-10.frames", "9-9.frames")
                .map(FileNames::parseBatch)
                .flatMap(b -> b.stream())
                .sorted())
        .extracting(FileNames::nameOf)
        .containsExactly("9-9.frames", "9-10.frames", "10-1.frames");
  }
}
