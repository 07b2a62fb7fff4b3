package io.echofield.swarmkit.app.membership.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.LinkStatus.State;
import io.echofield.swarmkit.link.LinkStatusRecorder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JoinClientTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "this code has expired | this code has expired",
        "wrong | base does not accept this code: ",
        "'' | base does not accept this code: ",
        " | cannot reach the inviting node: base (no answer in time)"
      })
  void aRefusedCodeIsNoFaultOfTheNetwork(String denial, String said) {
    LinkStatusRecorder base = new LinkStatusRecorder(new LinkName("inviter"), "mqtt", "base");
    base.enter(State.DOWN, "no answer in time", "");
    Map<String, String> denials = denial == null ? Map.of() : Map.of("base", denial);

    assertThat(JoinClient.silence(List.of(base.status()), denials, 90_000))
        .hasMessageStartingWith(said);
  }

  @Test
  void silenceOnAWorkingLinkSuggestsThatTheInviterLacksThatLink() {
    LinkStatusRecorder hub = new LinkStatusRecorder(new LinkName("hub"), "mqtt", "mqtt://hub:1883");
    hub.enter(State.UP, "", "");
    AgentException silence = JoinClient.silence(List.of(hub.status()), Map.of(), 90_000);
    assertThat(silence)
        .hasMessage("reached mqtt://hub:1883, but the inviting node did not answer within 90 s");
    assertThat(silence.next()).contains("has the same link: echofield link list", "--offline");
  }
}
