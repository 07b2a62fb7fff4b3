package io.echofield.swarmkit.tools.it;

import org.junit.jupiter.api.Test;

/** Machines that join over a network made for them, to a base with a broker of its own. */
class JoiningIT extends InLab {
  private static final long SECONDS_MAX = 200;

  @Test
  void anInvitationAdmitsMachinesUntilItIsWithdrawn() throws Exception {
    runApart("joining/steps.sh", SECONDS_MAX);
  }
}
