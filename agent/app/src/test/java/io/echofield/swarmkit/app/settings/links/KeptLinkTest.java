package io.echofield.swarmkit.app.settings.links;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class KeptLinkTest {
  private static final String PIN = "?pin=MwI5BiIBxRkioL6v_zUgxhz9nxvbxuyOTgfkYJouArw";

  @Test
  void aBrokerThatMovedKeepsItsNameAndTariff() {
    KeptLink earlier = new KeptLink("mqtts://192.0.2.2:8883" + PIN + "&name=base&metered=50MB");
    KeptLink newer = new KeptLink("mqtts://192.0.2.9:8883" + PIN);
    assertThat(newer.replaces(earlier)).isTrue();
    assertThat(newer.inPlaceOf(earlier).text())
        .isEqualTo("mqtts://192.0.2.9:8883" + PIN + "&name=base&metered=50MB");
  }

  @Test
  void explicitOptionsOfTheNewLinkAreKept() {
    KeptLink earlier = new KeptLink("mqtts://192.0.2.2:8883" + PIN + "&name=base&metered=50MB");
    KeptLink newer = new KeptLink("mqtts://192.0.2.9:8883" + PIN + "&name=mast&metered=false");
    assertThat(newer.inPlaceOf(earlier)).isEqualTo(newer);
  }
}
