package io.echofield.swarmkit.api.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RefusedFramesTest {
  private final VirtualSwarm swarm = VirtualSwarm.ofOneCell(1, 2);
  private final VirtualNode reader = swarm.node(0);
  private final VirtualNode member = swarm.node(1);

  /** As a member would send it that has another key. */
  private Bytes frameOfMember() {
    List<Bytes> frames = new ArrayList<>();
    swarm.watch(
        new SwarmWatcher() {
          @Override
          public void onSend(
              VirtualNode sender, VirtualCell over, Channel channel, int slot, Bytes frame) {
            if (sender.equals(member)) {
              frames.add(frame);
            }
          }
        });
    swarm.run(600_000);
    byte[] bytes = frames.get(0).toArray();
    bytes[bytes.length - 1] ^= 1;
    return Bytes.copyOf(bytes);
  }

  private void read(Bytes frame) {
    reader.receive(swarm.cell(0), Channel.SYNC, member.id(), false, frame);
  }

  @Test
  void aMemberWithAnotherKeyIsNamed() {
    read(frameOfMember());
    assertThat(refused(0))
        .isEqualTo(
            ProblemCode.FRAMES_WITH_OTHER_KEY
                .reason()
                .with("nodes", List.of(reader.core().nameOf(member.author()))));
    assertThat(refused(Long.MAX_VALUE).code()).isEqualTo(ProblemCode.FRAMES_REFUSED);
    assertThat(OwnProblems.refusalReason(reader.core(), FrameCodec.EARLIER_KEY, 0).fields())
        .isEmpty();
  }

  private Reason refused(long sinceMillis) {
    return OwnProblems.refusalReason(reader.core(), FrameCodec.WRONG_MAC, sinceMillis);
  }

  @Test
  void aRefusedMemberIsForgottenWhenItsNextFrameIsAccepted() {
    read(frameOfMember());
    assertThat(reader.core().rejections().occurredSince(FrameCodec.WRONG_MAC, 0)).isTrue();
    swarm.run(600_000);
    assertThat(refused(0).code()).isEqualTo(ProblemCode.FRAMES_REFUSED);
    assertThat(reader.core().rejections().occurredSince(FrameCodec.WRONG_MAC, 0)).isFalse();
  }

  @Test
  void strangersAreNotNamed() {
    read(Bytes.copyOf(new byte[40]));
    assertThat(reader.core().rejections().counts()).containsOnlyKeys(FrameCodec.WRONG_MAC);
    assertThat(refused(0).code()).isEqualTo(ProblemCode.FRAMES_REFUSED);
  }
}
