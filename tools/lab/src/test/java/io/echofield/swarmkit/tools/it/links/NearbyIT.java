package io.echofield.swarmkit.tools.it.links;

import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.tools.it.harness.InLab;
import org.junit.jupiter.api.Test;

/** Machines that share a network and nothing else. It is made for them, and gone afterwards. */
@Needs.Root
@Needs.Tools
class NearbyIT extends InLab {
  private static final long IDLE_SECONDS_MAX = 150;

  @Test
  @Shows("N-1")
  void threeMachinesFindEachOtherByMulticastAlone() throws Exception {
    runApart("nearby/steps.sh", IDLE_SECONDS_MAX);
  }

  @Test
  @Shows({"N-7", "N-8", "S-6"})
  @Gate
  void aSecondOperatorGivesOrdersOnSiteAndTheBaseReturnsElsewhere() throws Exception {
    runApart("nearby/dead-base.sh", IDLE_SECONDS_MAX);
  }

  @Test
  void aNeighbourIsFoundBehindContainerNetworksAndNamedWhileItsPortIsBlocked() throws Exception {
    runApart("nearby/late-adapter.sh", IDLE_SECONDS_MAX);
  }

  @Test
  @Needs.Mosquitto
  @Needs.Servers
  void afterAnAdapterResetDoctorNamesAnnouncedBrokersWithALinkThatWorks() throws Exception {
    runApart("nearby/announced-brokers.sh", IDLE_SECONDS_MAX);
  }

  @Test
  void aNodeWithoutPeersAsksForABrokerWhoseAnnouncementItMissed() throws Exception {
    runApart("nearby/missed-announcement.sh", IDLE_SECONDS_MAX);
  }

  @Test
  void aBrokerOfTheSwarmIsFoundAfterAdapterResets() throws Exception {
    runApart("nearby/adapter-reset.sh", IDLE_SECONDS_MAX);
  }
}
