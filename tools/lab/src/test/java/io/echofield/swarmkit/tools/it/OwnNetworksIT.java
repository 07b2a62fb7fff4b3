package io.echofield.swarmkit.tools.it;

import org.junit.jupiter.api.Test;

/** A machine with many networks for containers and a real one, all made for the test. */
class OwnNetworksIT extends InLab {
  private static final long SECONDS_MAX = 150;

  @Test
  void theRealNetworkIsAdvertisedInsteadOfContainerBridges() throws Exception {
    runApart("networks/steps.sh", SECONDS_MAX);
  }
}
