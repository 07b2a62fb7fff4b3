package io.echofield.swarmkit.link.nearby;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Shows;
import java.net.InetAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests only the rule; connects to no address. */
class NetworkTest {
  @ParameterizedTest(name = "{0}/{1} has {2}: {3}")
  @CsvSource({
    "10.77.0.1, 24, 10.77.0.2, true",
    "10.77.0.1, 24, 10.77.0.254, true",
    "10.77.0.1, 24, 10.77.1.2, false",
    "10.77.0.1, 23, 10.77.1.2, true",
    "10.77.0.1, 24, 10.77.0.1, false",
    "10.77.0.1, 24, 10.77.0.0, false",
    "10.77.0.1, 24, 10.77.0.255, false",
    "10.77.0.1, 31, 10.77.0.0, true",
    "10.77.0.1, 32, 10.77.0.2, false",
    "10.77.0.1, 0, 127.0.0.1, false",
    "10.77.0.1, 0, 0.0.0.0, false",
    "10.77.0.1, 0, 224.0.0.251, false",
    "10.77.0.1, 24, fd00::2, false",
    "fd00::1, 64, fd00::2, true",
    "fd00::1, 64, fd00:1::2, false",
    "fd00::1, 64, fe80::2, false",
    "fd00::1, 0, ::1, false"
  })
  @Shows("N-3")
  void onlyAddressesInTheLocalSubnetAreDialled(
      String own, int prefix, String other, boolean neighbour) throws UnknownHostException {
    Network network = new Network(InetAddress.getByName(own), prefix);
    assertThat(network.hasNeighbour(InetAddress.getByName(other))).isEqualTo(neighbour);
  }
}
