package io.echofield.swarmkit.broker.embed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DropLogTest {
  private final List<DroppedTopic> reports = new ArrayList<>();
  private long now;
  private final DropLog log = new DropLog(reports::add, () -> now);

  @Test
  void aTopicIsReportedOncePerWindow() {
    for (; now <= DropLog.WINDOW_MILLIS; now += 1_000) {
      report("shed", "cmnd");
    }
    assertThat(reports).hasSize(2);
  }

  @Test
  void oneAccountNeitherFloodsTheLogNorHidesAnother() {
    IntStream.range(0, 100).forEach(i -> report("shed", "t/" + i));
    report("well", "t/0");
    assertThat(reports).hasSize(DropLog.TOPICS_MAX + 1);
  }

  @Test
  void aTopicCannotForgeLines() {
    report("shed", "a\"\n" + "b".repeat(60_000));
    assertThat(reports.get(0).topic()).doesNotContain("\n", "\"").hasSizeLessThan(400);
  }

  private void report(String account, String topic) {
    log.report(new Account(Account.Kind.TOOL, account, "-"), DroppedTopic.Cause.DENIED, topic);
  }
}
