package io.echofield.swarmkit.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.Verifier;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.lab.swarm.KeyRing;
import io.echofield.swarmkit.lab.swarm.ToyKeys;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSettings;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A signature costs more than all else that a node does for a new task. */
class TaskSignaturesTest {
  private int signatures;

  @Test
  void aTaskThatIsCheckedAndThenAddedIsSignedOnce() {
    VirtualSwarm swarm =
        new VirtualSwarm(new VirtualSettings(1, false, new CountingKeys(), 10_000, 30_000, false));
    VirtualNode node = swarm.node();
    VirtualNode absent = swarm.node();
    node.start();
    swarm.run(1_000);
    Command.AddTask task =
        new Command.AddTask(new ActionName("noop"), absent.author(), Spec.of(Map.of()), false);
    signatures = 0;

    for (Command command : List.of(new Command.CheckTask(task), task)) {
      assertThat(node.command(command)).containsInstanceOf(Reply.Accepted.class);
    }

    assertThat(signatures).isEqualTo(1);
  }

  private final class CountingKeys implements KeyRing {
    @Override
    public Signer key(String name) {
      Signer key = ToyKeys.RING.key(name);
      return new Signer() {
        @Override
        public Author author() {
          return key.author();
        }

        @Override
        public Bytes publicKey() {
          return key.publicKey();
        }

        @Override
        public Bytes sign(Bytes message) {
          signatures++;
          return key.sign(message);
        }
      };
    }

    @Override
    public Verifier verifier() {
      return ToyKeys.RING.verifier();
    }
  }
}
