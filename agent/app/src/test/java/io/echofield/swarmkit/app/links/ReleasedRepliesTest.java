package io.echofield.swarmkit.app.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.record.MemberAnswer;
import io.echofield.swarmkit.check.CheckFault;
import io.echofield.swarmkit.feature.encryption.EncryptionPoll;
import io.echofield.swarmkit.feature.retention.KeepPoll;
import io.echofield.swarmkit.wire.EnrolMessage;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Released nodes parse these exact words in replies. Never change the expected values. */
class ReleasedRepliesTest {
  @Test
  void aRefusalAsksForANewKey() {
    EnrolMessage.Grant refusal = EnrolMessage.Grant.refusedKey("");

    assertThat(refusal.error())
        .isEqualTo("this machine was an operator and was removed, so it needs a new key");
    assertThat(refusal.needsNewKey()).isTrue();
    assertThat(EnrolMessage.Grant.refused("no", "").needsNewKey()).isFalse();
  }

  @Test
  void membersAnswerRecordsAndPolls() {
    assertThat(
            Stream.of(MemberAnswer.State.values())
                .map(state -> new MemberAnswer(state, "why").note()))
        .containsExactly("applied: why", "waiting: why", "refused: why");
    assertThat(new AddressAnswer(List.of("abc"), true).detail()).isEqualTo("pin=abc keeps-earlier");
    assertThat(EncryptionPoll.ANSWER).isEqualTo("reads encrypted");
    assertThat(KeepPoll.ANSWER).isEqualTo("knows floors");
  }

  @Test
  void aFaultNamesItsCheck() {
    CheckFault fault = new CheckFault("web", "no file: x");

    assertThat(fault.text()).isEqualTo("check web: no file: x");
    assertThat(CheckFault.read(fault.text())).contains(fault);
  }
}
