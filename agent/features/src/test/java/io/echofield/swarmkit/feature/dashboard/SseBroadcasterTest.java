package io.echofield.swarmkit.feature.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.feature.dashboard.SseBroadcaster.Reader;
import java.io.ByteArrayOutputStream;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SseBroadcasterTest {
  private static final AgentCalls NOTHING =
      new AgentCalls() {
        @Override
        public ApiAnswer call(String call, Map<String, Object> arguments) {
          return ApiAnswer.error(Exit.FAILED, "no agent", "");
        }

        @Override
        public void close() {}
      };

  @Test
  void anExtraPageTakesTheSlotOfTheOldest() throws Exception {
    SseBroadcaster news = new SseBroadcaster(NOTHING, 0);
    Reader oldest = news.admit().orElseThrow();
    for (int i = 0; i < SseBroadcaster.READERS_MAX; i++) {
      assertThat(news.admit()).isPresent();
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    news.send(oldest, out, -1); // returns, since its place is gone
    assertThat(out.toString(UTF_8)).isEqualTo("retry: 3000\n\n");
  }

  @Test
  void aPageKeepsItsSlotForAWhile() {
    SseBroadcaster news = new SseBroadcaster(NOTHING);
    Reader first = news.admit().orElseThrow();
    for (int i = 1; i < SseBroadcaster.READERS_MAX; i++) {
      assertThat(news.admit()).isPresent();
    }
    assertThat(news.admit()).isEmpty();
    news.release(first);
    assertThat(news.admit()).isPresent();
  }
}
