package io.echofield.swarmkit.tools.it.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Commands to an agent that is suspended while they wait for its answer. */
@Needs.Time
class UnansweredIT extends InLab {
  private static final String[] ADD = {"task", "add", "notify", "--param", "text=check the pump"};
  private static final String[] ADD_HASTILY = {
    "task", "add", "notify", "--param", "text=check the pump", "--timeout", "1s"
  };

  @Test
  void aTaskThatGotNoAnswerIsThereOnceAfterTheCommandWasTypedAgain() throws Exception {
    Lab.Node node = lab.agent("van-1");
    signal(node, "STOP");
    Lab.Result unanswered = lab.run(ADD_HASTILY);
    signal(node, "CONT");
    assertThat(unanswered.exit()).isEqualTo(69);
    assertThat(unanswered.err())
        .contains("the task may have been added; repeat the command within");

    Lab.Result again = lab.run(ADD);
    assertThat(again.exit()).as(again.err()).isZero();
    assertThat(again.out()).startsWith("already added ");
    assertThat(again.err()).contains("got no answer at", "To add another one");
    assertThat(node.taskIds()).hasSize(1);

    Lab.Result third = lab.run(ADD);
    assertThat(third.out()).startsWith("added ");
    assertThat(third.err()).isEmpty();
    assertThat(node.taskIds()).hasSize(2);
  }

  private static void signal(Lab.Node node, String name) throws IOException, InterruptedException {
    String kill = "kill -" + name + " " + node.process().pid();
    assertThat(new ProcessBuilder("bash", "-c", kill).start().waitFor()).isZero();
  }
}
