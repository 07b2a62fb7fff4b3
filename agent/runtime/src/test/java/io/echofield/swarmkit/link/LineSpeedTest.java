package io.echofield.swarmkit.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.testing.Shows;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LineSpeedTest {
  private final LineSpeed speed = new LineSpeed();
  private long nowMillis;
  private int probes;

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "LAN, 1, 20, 1, false, 0",
    "geostationary satellite, 650, 700, 650, false, 0",
    "a lost SYN, 3000, 20, 1, false, 0",
    "a broker that is starting, 1, 6000, 5, false, 1",
    "1200 bit/s with 2 s each way, 4800, 9000, 5000, true, 0",
    "1200 bit/s without delay, 800, 4000, 1200, true, 0",
    "a slow line behind a proxy, 1, 9000, 5000, true, 2"
  })
  @Shows("X-60")
  void aNewConnectionIsJudgedByItsFirstAnswers(
      String line, long dial, long login, long ping, boolean slow, int pings)
      throws InterruptedException {
    connect(dial, login, ping);
    assertThat(speed.isSlow()).as(line).isEqualTo(slow);
    assertThat(probes).isEqualTo(pings);
    assertThat(speed.timeoutMillis(10_000) > 10_000).isEqualTo(slow);
  }

  @ParameterizedTest
  @CsvSource({"20, 5000", "800, 32000", "2000, 120000", "4800, 192000", "15000, 300000"})
  void theTimeoutOfAHandshakeFollowsTheConnection(long dialMillis, long timeoutMillis) {
    speed.onDialFinished(dialMillis);
    assertThat(speed.timeoutMillis(5_000)).isEqualTo(timeoutMillis);
  }

  @Test
  void longAndShortAttemptsAlternateUntilOneWorks() {
    List<Long> timeouts = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      timeouts.add(speed.retryTimeoutMillis(10_000));
      speed.onTimeout();
    }
    assertThat(timeouts).containsExactly(10_000L, 40_000L, 10_000L, 120_000L, 10_000L);
    assertThat(speed.dialTimeoutMillis(5_000)).isEqualTo(20_000);
    speed.onSuccess();
    assertThat(speed.dialTimeoutMillis(5_000)).isEqualTo(5_000);
  }

  @Test
  void onlyLastingDelaysMakeALineInUseSlow() {
    answers(2, 9_000, 2, 4);
    answers(1, 5, 2, 4);
    answers(2, 5_000, 2, 4);
    assertThat(speed.isSlow()).isFalse();
    answers(1, 5_200, 2, 4);
    assertThat(speed.roundTrip()).contains(new RoundTrip(5_000, true));
  }

  @Test
  void aFastLineThatIsFullIsNotSlow() {
    answers(100, 5_000, 300, 80_000);
    assertThat(speed.isSlow()).isFalse();
  }

  @Test
  void oneQuickAnswerEndsTheSlowState() throws InterruptedException {
    connect(4_800, 9_000, 5_000);
    answers(1, 20, 2, 4);
    assertThat(speed.isSlow()).isFalse();
  }

  @Test
  void aLineNearTheLimitDoesNotFlap() throws InterruptedException {
    connect(1_600, 1_800, 1_600);
    answers(50, 900, 300, 304);
    assertThat(speed.isSlow()).isTrue();
    answers(10, 900, 300, 304);
    assertThat(speed.isSlow()).isFalse();
  }

  @Test
  void theOwnBrokerIsNeverSlow() throws InterruptedException {
    speed.assumeFast();
    connect(4_800, 9_000, 5_000);
    answers(10, 5_000, 2, 4);
    assertThat(speed.roundTrip()).contains(new RoundTrip(5_000, false));
    assertThat(speed.isSlow()).isFalse();
  }

  @Test
  void aServerThatIsGoneIsNotCalledSlow() throws InterruptedException {
    connect(4_800, 9_000, 5_000);
    speed.onDialStarted();
    assertThat(speed.roundTrip()).isEmpty();
  }

  @Test
  void aRetryOverASlowLineShowsAsConnectingUnlessItFailedThereBefore() {
    LinkStatusRecorder link = new LinkStatusRecorder(new LinkName("base"), "mqtt", "base:8883");
    link.setState(LinkStatus.State.DOWN, "no answer in time", "check that its machine is on");
    link.speed().onDialStarted();
    link.speed().onDialFinished(5_200);
    assertThat(link.status().state()).isEqualTo(LinkStatus.State.CONNECTING);
    assertThat(link.status().next()).isEmpty();
    link.setState(LinkStatus.State.DOWN, "wrong password", "correct it");
    link.speed().onDialStarted();
    link.speed().onDialFinished(5_200);
    assertThat(link.status().reason()).isEqualTo("wrong password");
  }

  private void connect(long dial, long login, long ping) throws InterruptedException {
    speed.onDialStarted();
    speed.onDialFinished(dial);
    speed.onAnswer(login, 300, 330, nowMillis);
    speed.classify(
        login,
        () -> {
          probes++;
          return ping;
        },
        nowMillis);
  }

  /** Reports answers that are 10 s apart. */
  private void answers(int count, long millis, int requestBytes, int carriedBytes) {
    for (int i = 0; i < count; i++) {
      nowMillis += 10_000;
      speed.onAnswer(millis, requestBytes, carriedBytes, nowMillis);
    }
  }
}
