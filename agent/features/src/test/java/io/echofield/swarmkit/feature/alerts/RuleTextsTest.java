package io.echofield.swarmkit.feature.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.alert.RuleAlert;
import io.echofield.swarmkit.core.alert.RuleAlert.Cause;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.notice.Alert;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RuleTextsTest {
  private static final Instant AT = Instant.parse("2026-12-21T02:10:00Z");

  private static RuleAlert alert(Cause cause, String text) {
    return new RuleAlert(
        cause,
        new TaskKey(Bytes.copyOf(new byte[TaskKey.BYTES])),
        new Author(Bytes.copyOf(new byte[Author.BYTES])),
        text,
        "restart-web",
        HybridTime.ofWall(AT.toEpochMilli()));
  }

  private static RuleAlert said(String text) {
    return alert(Cause.NOTIFY, text);
  }

  private static String text(long minutesLater, List<RuleAlert> alerts) {
    return new RuleTexts("base", new AlertTimes(ZoneOffset.UTC))
        .format(alerts, machine -> "van", AT.plus(Duration.ofMinutes(minutesLater)))
        .text();
  }

  @Test
  void anAlertNamesItsMachineAndIfItIsLateItsTime() {
    assertThat(text(1, List.of(said("memory\nis low")))).isEqualTo("van: memory is low");
    assertThat(text(60, List.of(said("memory is low")))).isEqualTo("van: memory is low (02:10)");
    assertThat(text(60, List.of(said("x".repeat(400)))))
        .hasSize(Alert.TEXT_CHARACTERS_MAX)
        .endsWith("x\u2026 (02:10)");
    assertThat(text(1, List.of(alert(Cause.REPAIR, "web down"))))
        .isEqualTo("van: repaired \"web down\" with restart-web");
  }

  @Test
  void aSummaryNamesEachTextOnceAndCountsWhatDoesNotFit() {
    assertThat(text(60, List.of(said("hot"), said("hot"), said("dry"))))
        .isEqualTo("3 rule alerts since 02:10. van: dry; van: hot (2 times)");
    assertThat(text(60, IntStream.range(0, 1_000).mapToObj(i -> said("x".repeat(i))).toList()))
        .hasSizeLessThanOrEqualTo(Alert.TEXT_CHARACTERS_MAX)
        .matches("1000 rule alerts since 02:10. van: x+\u2026 \\(\\d+ times\\); and \\d+ more");
  }
}
