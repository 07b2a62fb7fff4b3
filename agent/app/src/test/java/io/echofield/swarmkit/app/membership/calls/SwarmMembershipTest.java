package io.echofield.swarmkit.app.membership.calls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SwarmMembershipTest {
  @Test
  void aNodeThatDoesNotRunIsShownAsStoppedNotStarting() {
    assertThat(SwarmMembership.ownState(Optional.empty(), false)).isEqualTo("stopped");
    assertThat(SwarmMembership.ownState(Optional.empty(), true)).isEqualTo("starting");
  }
}
