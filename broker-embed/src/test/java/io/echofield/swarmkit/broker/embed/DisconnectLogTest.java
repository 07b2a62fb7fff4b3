package io.echofield.swarmkit.broker.embed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DisconnectLogTest {
  private final List<String> lines = new ArrayList<>();
  private long now;
  private final DisconnectLog log = new DisconnectLog(lines::add, () -> now);

  @Test
  void aToolThatKeepsFailingIsReportedOnceAMinute() {
    for (; now <= DisconnectLog.WINDOW_MILLIS; now += 1_000) {
      log.onClosed(ClientIds.ofTool("tank", "id-" + now), "192.0.2.7", "too large");
    }

    assertThat(lines)
        .hasSize(2)
        .containsOnly("account=\"tank\" from=192.0.2.7 reason=\"too large\"");
  }

  @Test
  void strangersNeitherFloodTheLogNorHideATool() {
    for (int host = 1; host < 200; host++) {
      log.onClosed("scanner", "192.0.2." + host, "no TLS");
    }
    log.onClosed(ClientIds.ofTool("tank", ""), "192.0.2.7", "too large");

    assertThat(lines).hasSize(DisconnectLog.LINES_MAX + 1).last().asString().contains("tank");
  }

  @Test
  void aClientCannotForgeLinesOrFields() {
    log.onClosed("a\"\nb" + "c".repeat(60_000), "192.0.2.7", "d\re");

    assertThat(lines.get(0)).doesNotContain("\n", "\r", "a\"").hasSizeLessThan(400);
  }

  @Test
  void aToolThatHasLoggedInIsNotBlamedForAFailedHandshake() {
    log.onClosed(ClientIds.ofTool("tank", ""), "192.0.2.7", "SSL handshake failed on port: 8883");

    assertThat(lines).isEmpty();
  }
}
