package io.echofield.swarmkit.app.root;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Decoded;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RootRequestTest {
  private static final long SEED = 20_261_221;

  @Test
  void aRequestIsReadAsItWasWritten() {
    RootRequest request =
        new RootRequest(
            new ActionName("reset-modem"),
            false,
            false,
            new TreeMap<>(Map.of("port", "a=b ü", "speed", "")),
            Optional.empty());
    assertThat(request.text()).isEqualTo("reset-modem\nport=a=b ü\nspeed=\n");
    assertThat(RootRequest.read(request.text())).isEqualTo(new Decoded.Accepted<>(request));
  }

  @Test
  void aRequestForAnOrderIsMarkedAsSuch() {
    RootRequest order =
        new RootRequest(new ActionName("order"), true, false, new TreeMap<>(), Optional.empty());
    assertThat(order.text()).isEqualTo("order order\n");
    assertThat(RootRequest.read(order.text())).isEqualTo(new Decoded.Accepted<>(order));
  }

  @Test
  void theAttemptIsInTheLastLine() {
    String text = "order restart\nservice=web\n" + "0f".repeat(16) + " 1 2147483647\n";
    RootRequest request = ((Decoded.Accepted<RootRequest>) RootRequest.read(text)).value();
    assertThat(request.values()).containsOnlyKeys("service");
    assertThat(request.attempt().orElseThrow().term()).isEqualTo(Integer.MAX_VALUE);
    assertThat(request.text()).isEqualTo(text);
    assertThat(RootRequest.read(text.replace("647", "648"))).isInstanceOf(Decoded.Rejected.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "\n",
        "/bin/sh\n",
        "order ../maps\n",
        "order \n",
        "reset",
        "reset\nport=a",
        "reset\nport\n",
        "reset\n=a\n",
        "reset\nPort=a\n",
        "reset\nport=a\nport=b\n"
      })
  void anythingElseIsRefused(String text) {
    assertThat(RootRequest.read(text)).isInstanceOf(Decoded.Rejected.class);
  }

  @Test
  void junkIsRefusedOrReadWithoutLoss() {
    Random random = new Random(SEED);
    String letters = "ab-=\n\r /\0ü";
    for (int i = 0; i < 50_000; i++) {
      StringBuilder junk = new StringBuilder();
      random
          .ints(random.nextInt(12), 0, letters.length())
          .forEach(at -> junk.append(letters.charAt(at)));
      RootRequest.read(junk.toString())
          .fold(
              request -> assertThat(request.text().length()).isEqualTo(junk.length()),
              reason -> assertThat(reason).startsWith("the request"));
    }
  }
}
