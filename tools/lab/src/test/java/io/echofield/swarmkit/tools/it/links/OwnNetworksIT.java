package io.echofield.swarmkit.tools.it.links;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import org.junit.jupiter.api.Test;

/** A machine with many networks for containers and a real one, all made for the test. */
@Needs.Root
@Needs.Tools
class OwnNetworksIT extends InLab {
  private static final long IDLE_SECONDS_MAX = 150;

  @Test
  void theRealNetworkIsAdvertisedInsteadOfContainerBridges() throws Exception {
    runApart("networks/steps.sh", IDLE_SECONDS_MAX);
  }
}
