package io.echofield.swarmkit.app.settings.links;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StoredLinkTest {
  private static final String PIN = "?pin=MwI5BiIBxRkioL6v_zUgxhz9nxvbxuyOTgfkYJouArw";

  @Test
  void aBrokerThatMovedKeepsItsNameAndTariff() {
    StoredLink earlier = new StoredLink("mqtts://192.0.2.2:8883" + PIN + "&name=base&metered=50MB");
    StoredLink newer = new StoredLink("mqtts://192.0.2.9:8883" + PIN);
    assertThat(newer.replaces(earlier)).isTrue();
    assertThat(newer.inPlaceOf(earlier).text())
        .isEqualTo("mqtts://192.0.2.9:8883" + PIN + "&name=base&metered=50MB");
  }

  @Test
  void explicitOptionsOfTheNewLinkAreKept() {
    StoredLink earlier = new StoredLink("mqtts://192.0.2.2:8883" + PIN + "&name=base&metered=50MB");
    StoredLink newer = new StoredLink("mqtts://192.0.2.9:8883" + PIN + "&name=mast&metered=false");
    assertThat(newer.inPlaceOf(earlier)).isEqualTo(newer);
  }
}
