package io.echofield.swarmkit.feature.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.TaskKey;
import org.junit.jupiter.api.Test;

/** These reasons are stored in the ledger, so their words must not change. */
class ReplacedRollTest {
  @Test
  void aRollNamesItsSuccessor() {
    assertThat(ReplacedRoll.reason(TaskKey.of(0x7c1e04b200000000L)))
        .isEqualTo("replaced by 7c1e04b2")
        .matches(ReplacedRoll::isReason);
  }

  @Test
  void aFailedTaskKeepsItsFailure() {
    assertThat(ReplacedRoll.failureReason("no space"))
        .isEqualTo("replaced after it failed: no space")
        .matches(ReplacedRoll::isFailureReason);
    assertThat(ReplacedRoll.isFailureReason("replaced by 7c1e04b2")).isFalse();
  }
}
