package io.echofield.swarmkit.link.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DirectHostsTest {
  @ParameterizedTest(name = "{0}: {1}:{2} {3}")
  @CsvSource({
    "*, hq, 1, true",
    "*, 192.0.2.7, 1, true",
    "example.org, example.org, 1, true",
    "example.org, hq.example.org, 1, true",
    "example.org, notexample.org, 1, false",
    ".example.org, example.org, 1, true",
    ".local, mast.local, 1, true",
    "*.example.org, hq.example.org, 1, true",
    "EXAMPLE.org., hq.Example.org, 1, true",
    "example.org, hq.example.org., 1, true",
    "hq:8080, hq, 8080, true",
    "hq:8080, hq, 8081, false",
    "10.0.0.0/8, 10.200.3.4, 1, true",
    "10.0.0.0/8, 11.0.0.1, 1, false",
    "10.0.0.0/8, 10.example.org, 1, false",
    "192.0.2.0/25, 192.0.2.127, 1, true",
    "192.0.2.0/25, 192.0.2.128, 1, false",
    "192.0.2.7, 192.0.2.7, 1, true",
    "192.0.2.7, 192.0.2.70, 1, false",
    "192.0.2.7:1883, 192.0.2.7, 8883, false",
    "2.7, 192.0.2.7, 1, false",
    "2001:db8::/32, 2001:db8:1::7, 1, true",
    "2001:db8::/32, 2001:db9::7, 1, false",
    "2001:db8:0::7, 2001:db8::7, 1, true",
    "[2001:db8::7]:443, 2001:db8::7, 443, true",
    "[2001:db8::7]:443, 2001:db8::7, 80, false",
    "0.0.0.0/0, 192.0.2.7, 1, true",
    "0.0.0.0/0, 2001:db8::7, 1, false",
    "10.0.0.0/33, 10.0.0.1, 1, false",
  })
  void anEntryMatchesTheSameHostsAsInCurlAndGo(
      String entry, String host, int port, boolean covered) {
    assertThat(DirectHosts.of("a.test, " + entry + ",b.test").contains(host, port))
        .isEqualTo(covered);
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.0.0.0/33", "http://hq", "a/b", "h*q", "", "192.0.2.0/24/1"})
  void otherTextsAreNoEntries(String text) {
    assertThat(DirectHosts.isValidEntry(text)).isFalse();
  }

  /** Compares with arithmetic on whole numbers. */
  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4})
  void networkMatchingAgreesWithPrefixArithmetic(long seed) throws UnknownHostException {
    Random random = new Random(seed);
    for (int i = 0; i < 2_000; i++) {
      byte[] network = new byte[random.nextBoolean() ? 4 : 16];
      random.nextBytes(network);
      byte[] host = network.clone();
      int flipped = random.nextInt(8 * host.length);
      host[flipped / 8] ^= (byte) (0x80 >> flipped % 8);
      int bits = random.nextInt(8 * host.length + 1);
      int rest = 8 * host.length - bits;
      boolean same =
          new BigInteger(1, host)
              .shiftRight(rest)
              .equals(new BigInteger(1, network).shiftRight(rest));
      String entry = InetAddress.getByAddress(network).getHostAddress() + "/" + bits;
      String address = InetAddress.getByAddress(host).getHostAddress();
      assertThat(DirectHosts.of(entry).contains(address, 1))
          .as(entry + " " + address)
          .isEqualTo(same);
    }
  }
}
