package io.echofield.swarmkit.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RefusedFilesTest {
  @Test
  void refusalsAreReportedAtFirstWhenTheyDoubleAndWhenTheyEnd() {
    RefusedFiles files = new RefusedFiles();
    long[] rounds = {0, 3, 3, 4, 5, 6, 6, 2, 6, 11, 12, 0, 0, 1};
    assertThat(LongStream.of(rounds).filter(files::shouldLog)).containsExactly(3L, 6L, 12L, 0L, 1L);
  }
}
