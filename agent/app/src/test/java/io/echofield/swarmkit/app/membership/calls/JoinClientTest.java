package io.echofield.swarmkit.app.membership.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.membership.JoinMessages;
import io.echofield.swarmkit.app.membership.keys.Invitation;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.link.Incoming;
import io.echofield.swarmkit.link.Link;
import io.echofield.swarmkit.link.LinkEvents;
import io.echofield.swarmkit.link.LinkHello;
import io.echofield.swarmkit.link.LinkStatus.State;
import io.echofield.swarmkit.link.LinkStatusRecorder;
import io.echofield.swarmkit.link.Outgoing;
import io.echofield.swarmkit.link.RecordingLink;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.wire.EnrolMessage;
import io.echofield.swarmkit.wire.EnrolWire;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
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
    base.setState(State.DOWN, "no answer in time", "");
    Map<String, String> denials = denial == null ? Map.of() : Map.of("base", denial);

    assertThat(JoinClient.noAnswerError(List.of(base.status()), denials, false, 90_000))
        .hasMessageStartingWith(said);
  }

  @Test
  void silenceOnAWorkingLinkSuggestsThatTheInviterLacksThatLink() {
    LinkStatusRecorder hub = new LinkStatusRecorder(new LinkName("hub"), "mqtt", "mqtt://hub:1883");
    hub.setState(State.UP, "", "");
    AgentException silence =
        JoinClient.noAnswerError(List.of(hub.status()), Map.of(), true, 90_000);
    assertThat(silence)
        .hasMessage("reached mqtt://hub:1883, but the inviting node did not answer within 90 s");
    assertThat(silence.next()).contains("has the same link: echofield link list", "--offline");
  }

  /** The broker's key is stored for a typed address only if that link has met it. */
  @Test
  void aLinkThatIsDroppedWithTheLastUseOfTheCodeHasMetItsBroker() throws AgentException {
    Invitation invitation =
        new Invitation(
            Bytes.ofHex("07".repeat(Invitation.SECRET_BYTES)),
            Optional.empty(),
            1,
            Long.MAX_VALUE,
            List.of());
    Ed25519Signer self = Ed25519Signer.generate(new Random(1));
    Link dropped = new DroppedAfterAnswer(invitation, self.publicKey());
    JoinClient client =
        new JoinClient(
            invitation, self, List.of(dropped), Set.of(), link -> false, List::of, states -> true);

    JoinClient.Answer answer =
        client.requestJoin(new NodeId("van"), Optional.empty(), 1, false, 60_000, () -> false);

    assertThat(answer.links().get(dropped.name()).state()).isEqualTo(State.DOWN);
    assertThat(answer.reachedLinks()).containsExactly(dropped.name());
  }

  private static final class DroppedAfterAnswer extends RecordingLink {
    private final Invitation invitation;
    private final Bytes joiner;
    private LinkEvents events;

    DroppedAfterAnswer(Invitation invitation, Bytes joiner) {
      super(new LinkStatusRecorder(new LinkName("inviter"), "mqtt", "mqtts://base:8883"));
      this.invitation = invitation;
      this.joiner = joiner;
    }

    @Override
    public LinkLimits limits() {
      return new LinkLimits(LinkLimits.LAN_FRAME_BYTES, true, LinkLimits.LAN_FRAME_BYTES);
    }

    @Override
    public void start(LinkHello hello, LinkEvents listener) {
      events = listener;
      recorder.setState(State.UP, "", "");
      events.up();
    }

    @Override
    public boolean offer(Outgoing outgoing) {
      EnrolMessage request =
          ((Decoded.Accepted<EnrolMessage>) EnrolWire.decode(outgoing.payload())).value();
      Bytes answer =
          JoinMessages.createAnswer(
              invitation,
              (EnrolMessage.JoinRequest) request,
              joiner,
              EnrolMessage.Grant.refused("any answer", ""),
              new SecureRandom());
      recorder.setState(State.DOWN, "closed by the broker", "");
      return events.received(new Incoming(Channel.SYNC, Optional.empty(), false, answer));
    }

    @Override
    public void stop(long graceMillis) {
      recorder.markStopped();
    }
  }
}
