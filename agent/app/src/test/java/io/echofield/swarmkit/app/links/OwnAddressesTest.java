package io.echofield.swarmkit.app.links;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnAddressesTest {
  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"127.0.0.1", "127.3.2.1", "::1", "0.0.0.0", "::", "localhost"})
  void localAddressesAreRecognised(String address) {
    assertThat(OwnAddresses.isOwn(address)).isTrue();
  }

  /** Addresses for documentation (RFC 5737, RFC 3849), and what is no address. */
  @ParameterizedTest(name = "{0}")
  @ValueSource(
      strings = {
        "203.0.113.7",
        "2001:db8::7",
        "1::2::3",
        "127.0.0.999",
        "300.1.1.1",
        "1.2.3",
        "1.2.3.4.",
        "name.invalid",
        "face"
      })
  void remoteAndInvalidAddressesAreNotLocal(String address) {
    assertThat(OwnAddresses.isOwn(address)).isFalse();
  }

  @Test
  void allAdvertisedAddressesAreLocal() {
    assertThat(OwnAddresses.all()).allMatch(OwnAddresses::isOwn);
    assertThat(OwnAddresses.withBridges()).containsAll(OwnAddresses.all());
  }
}
