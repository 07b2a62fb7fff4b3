package io.echofield.swarmkit.link.nearby;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import javax.jmdns.impl.DNSCache;
import javax.jmdns.impl.DNSIncoming;
import javax.jmdns.impl.DNSRecord;
import javax.jmdns.impl.constants.DNSRecordClass;
import javax.jmdns.impl.util.ByteWrangler;
import org.junit.jupiter.api.Test;

class CachedBrokersTest {
  private static final Bytes KEY = Bytes.copyOf(new byte[32]);
  private static final TxtRecord CLAIM = TxtRecord.of(new NodeId("base"), Bytes.EMPTY, 1883, KEY);
  private static final DNSRecordClass IN = DNSRecordClass.CLASS_IN;

  /** A response that gives base.local the address 10.77.0.1. */
  private static final String ADDRESS =
      "000084000000000100000000" + "0462617365056c6f63616c00" + "0001000100000e1000040a4d0001";

  private final DNSCache cache = new DNSCache();

  @Test
  void aBrokerHasItsClaimInWhateverOrderItsRecordsArrive() throws IOException {
    List<DNSRecord> records = new ArrayList<>(announcement("base", 1883, 3_600));
    Random random = new Random(1);
    for (int round = 0; round < 100; round++) {
      cache.clear();
      Collections.shuffle(records, random);
      records.forEach(cache::addDNSEntry);
      assertThat(read("10.77.0.2"))
          .containsExactly(
              new DiscoveredBroker(
                  "base." + CachedBrokers.TYPE,
                  "base",
                  List.of("10.77.0.1"),
                  1883,
                  false,
                  Optional.of(CLAIM)));
    }
    assertThat(read("10.78.0.2")).isEmpty();
  }

  @Test
  void aWithdrawnBrokerIsNotListed() throws IOException {
    announcement("base", 1883, 0).forEach(cache::addDNSEntry);
    assertThat(read("10.77.0.2")).isEmpty();
  }

  @Test
  void otherBrokersDoNotDisplaceOneOfTheSwarm() throws IOException {
    for (int other = 0; other < CachedBrokers.BROKERS_MAX; other++) {
      announcement("a" + other, 1884, 3_600).forEach(cache::addDNSEntry);
    }
    announcement("base", 1883, 3_600).forEach(cache::addDNSEntry);
    assertThat(read("10.77.0.2"))
        .hasSize(CachedBrokers.BROKERS_MAX)
        .anyMatch(one -> one.port() == 1883);
  }

  private List<DiscoveredBroker> read(String ownAddress) throws IOException {
    Network network = new Network(InetAddress.getByName(ownAddress), 24);
    return new CachedBrokers(cache, network, (claim, port) -> claim.verify(KEY, port)).read();
  }

  private static List<DNSRecord> announcement(String instance, int port, int seconds)
      throws IOException {
    String name = instance + "." + CachedBrokers.TYPE;
    byte[] address = HexFormat.of().parseHex(ADDRESS);
    DatagramPacket packet =
        new DatagramPacket(address, address.length, InetAddress.getLoopbackAddress(), 5353);
    return List.of(
        new DNSRecord.Pointer(CachedBrokers.TYPE, IN, false, seconds, name),
        new DNSRecord.Service(name, IN, true, seconds, 0, 0, port, "base.local."),
        new DNSRecord.Text(name, IN, true, seconds, ByteWrangler.textFromProperties(CLAIM.text())),
        new DNSIncoming(packet).getAllAnswers().get(0));
  }
}
