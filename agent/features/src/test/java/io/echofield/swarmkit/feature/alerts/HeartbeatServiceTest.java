package io.echofield.swarmkit.feature.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.fixtures.FakeWebServer;
import io.echofield.swarmkit.link.proxy.Proxies;
import io.echofield.swarmkit.notice.host.HeartbeatCall;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeartbeatServiceTest {
  private FakeWebServer service;
  private HeartbeatService duty;
  private boolean works = true;
  private long nanos;

  @BeforeEach
  void start() throws IOException {
    service = FakeWebServer.start();
    String url = "http://" + service.hostPort() + "/ping/K3Y";
    duty = new HeartbeatService(url, new HeartbeatCall(Proxies.NONE), () -> works, () -> nanos);
  }

  @AfterEach
  void stop() {
    duty.close();
    service.close();
  }

  @ParameterizedTest
  @CsvSource({
    "404, '', 404",
    "200, OK (not found), 200 with an error: OK (not found)",
    "200, <!DOCTYPE html><title>Uptime Kuma</title>,"
        + " 200 with the dashboard of Uptime Kuma; write the URL of a push monitor"
  })
  void aRefusedCallIsAProblemUntilOneIsAccepted(int status, String body, String answer) {
    service.answer(status, body);
    String cause = "webhook at 127.0.0.1 answered " + answer;
    assertThat(duty.sendHeartbeat()).hasMinutes(5);
    assertThat(AlertReport.heartbeatProblem(duty.row()))
        .contains(AlertProblem.ALIVE_REFUSED.reason().with("cause", cause));
    assertThat(duty.test()).containsEntry("accepted", false).containsEntry("answer", cause);

    service.answer(200, "OK");
    assertThat(duty.test()).containsEntry("accepted", true);
    assertThat(AlertReport.heartbeatProblem(duty.row())).isEmpty();
  }

  @Test
  void aMissedCallIsRetriedSoonAndIsAProblemAfterAPeriod() {
    service.answer(503, "");
    List<Long> delays = new ArrayList<>();
    while (nanos < Duration.ofMinutes(5).toNanos()) {
      Duration delay = duty.sendHeartbeat();
      assertThat(duty.row()).containsKey("fault").containsEntry("needs_you", false);
      delays.add(delay.toSeconds());
      nanos += delay.toNanos();
    }
    assertThat(delays).containsExactly(10L, 20L, 40L, 60L, 60L, 60L, 60L);
    assertThat(AlertReport.heartbeatProblem(duty.row()))
        .contains(
            AlertProblem.ALIVE_MISSED.reason().with("cause", "webhook at 127.0.0.1 answered 503"));

    service.answerRetryAfter(429, "600");
    assertThat(duty.sendHeartbeat()).hasMinutes(10);
    service.answer(200, "");
    assertThat(duty.sendHeartbeat()).hasMinutes(5);
    assertThat(duty.row()).doesNotContainKey("fault");
  }

  @Test
  void aNodeThatCannotSendAlertsMakesNoCall() {
    works = false;
    assertThat(duty.sendHeartbeat()).hasMinutes(1);
    assertThat(service.requests()).isEmpty();
    assertThat(duty.row()).containsEntry("held_back", true);
    works = true;
    assertThat(duty.sendHeartbeat()).hasMinutes(5);
    assertThat(service.takeOnlyRequest().line()).isEqualTo("GET /ping/K3Y");
  }
}
