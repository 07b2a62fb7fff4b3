package io.echofield.swarmkit.tools.it.membership;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import org.junit.jupiter.api.Test;

/** Machines that join over a network made for them, to a base with a broker of its own. */
@Needs.Root
@Needs.Tools
class JoiningIT extends InLab {
  private static final long IDLE_SECONDS_MAX = 200;

  @Test
  void anInvitationAdmitsMachinesUntilItIsWithdrawn() throws Exception {
    runApart("joining/steps.sh", IDLE_SECONDS_MAX);
  }
}
