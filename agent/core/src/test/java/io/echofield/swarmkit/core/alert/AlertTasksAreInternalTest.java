package io.echofield.swarmkit.core.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.node.RuleNotification;
import org.junit.jupiter.api.Test;

/** Lists for people hide each kind of task that alerts store. */
class AlertTasksAreInternalTest {
  @Test
  void eachActionIsInternalUnlessItsTaskFailed() {
    assertThat(AlertTasks.ACTIONS)
        .isNotEmpty()
        .allMatch(action -> InternalTasks.isInternal(action, TaskStatus.DONE))
        .noneMatch(action -> InternalTasks.isInternal(action, TaskStatus.FAILED));
    assertThat(InternalTasks.isInternal(RuleNotification.ACTION, TaskStatus.DONE)).isTrue();
  }
}
