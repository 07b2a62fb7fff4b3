package io.echofield.swarmkit.broker.embed;

import static io.echofield.swarmkit.broker.embed.AgentBacklogs.BYTES_MAX;
import static io.echofield.swarmkit.broker.embed.AgentBacklogs.STALL_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class AgentBacklogsTest {
  private static final List<String> SLOW = List.of("slow");

  private final AgentBacklogs backlogs = new AgentBacklogs();

  @Test
  void onlyMessagesForASubscriberWithABacklogWait() {
    assertThat(backlogs.tryAdd(SLOW, BYTES_MAX, 0)).isTrue();
    assertThat(backlogs.tryAdd(List.of("other", "slow"), 1, 1)).isFalse();
    assertThat(backlogs.tryAdd(List.of("other"), 1, 1)).isTrue();

    backlogs.onSent("slow", BYTES_MAX, 2);
    assertThat(backlogs.tryAdd(SLOW, 1, 2)).isTrue();
  }

  @Test
  void nothingWaitsForAStalledSubscriberUntilItReadsAgain() {
    assertThat(backlogs.tryAdd(SLOW, BYTES_MAX, 0)).isTrue();
    assertThat(backlogs.tryAdd(SLOW, BYTES_MAX, STALL_MILLIS - 1)).isFalse();
    assertThat(backlogs.tryAdd(SLOW, BYTES_MAX, STALL_MILLIS)).isTrue();
    assertThat(backlogs.tryAdd(SLOW, BYTES_MAX, STALL_MILLIS)).isTrue();

    backlogs.onSent("slow", 1, STALL_MILLIS);
    assertThat(backlogs.tryAdd(SLOW, BYTES_MAX, STALL_MILLIS)).isTrue();
    assertThat(backlogs.tryAdd(SLOW, 1, STALL_MILLIS)).isFalse();
  }
}
