package io.echofield.swarmkit.core.sync.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.peers.ReachablePeers.SenderStatus;
import io.echofield.swarmkit.testing.Shows;
import org.junit.jupiter.api.Test;

class ReachablePeersTest {
  private static final long AGE_MILLIS = 60_000;
  private static final Author PEER = new Author(Bytes.ofHex("a1a2a3a4a5a6"));

  private final ReachablePeers peers = new ReachablePeers();

  @Test
  @Shows("X-28")
  void aMemberIsNewAtFirstAndAfterALongSilence() {
    assertThat(reached(1, 0)).isEqualTo(SenderStatus.NEW);
    assertThat(reached(1, AGE_MILLIS)).isEqualTo(SenderStatus.KNOWN);
    assertThat(reached(1, 2 * AGE_MILLIS + 1)).isEqualTo(SenderStatus.NEW);
  }

  @Test
  void aGreaterSessionIsARestartAndASmallerOneIsIgnored() {
    reached(5, 0);
    assertThat(reached(6, 1)).isEqualTo(SenderStatus.RESTARTED);
    assertThat(reached(5, 2)).isEqualTo(SenderStatus.KNOWN);
    assertThat(reached(6, 3)).isEqualTo(SenderStatus.KNOWN);
  }

  @Test
  @Shows("F-8")
  void aRequestIsNewOnceAndEightAreRemembered() {
    reached(1, 0);
    for (int i = 0; i < 9; i++) {
      Message.Stamp stamp = new Message.Stamp(1, i);
      assertThat(peers.isNewRequest(PEER, stamp)).isTrue();
      peers.recordRequest(PEER, stamp);
      assertThat(peers.isNewRequest(PEER, stamp)).isFalse();
    }
    assertThat(peers.isNewRequest(PEER, new Message.Stamp(1, 0))).isTrue();
    assertThat(peers.isNewRequest(PEER, new Message.Stamp(1, 1))).isFalse();
  }

  @Test
  @Shows("F-8")
  void aBeaconIsNewOnceAndNotAfterANewerOne() {
    assertThat(peers.acceptBeacon(PEER, new Message.Stamp(1, 1))).isFalse();
    reached(1, 0);
    assertThat(peers.acceptBeacon(PEER, new Message.Stamp(1, 2))).isTrue();
    assertThat(peers.acceptBeacon(PEER, new Message.Stamp(1, 2))).isFalse();
    assertThat(peers.acceptBeacon(PEER, new Message.Stamp(1, 1))).isFalse();
    reached(2, 1);
    assertThat(peers.acceptBeacon(PEER, new Message.Stamp(2, 1))).isTrue();
  }

  @Test
  @Shows("X-28")
  void aMemberInAnEarlierSessionIsNewAfterAWhile() {
    reached(15, 0);
    assertThat(peers.acceptBeacon(PEER, new Message.Stamp(15, 900))).isTrue();
    assertThat(reached(11, AGE_MILLIS)).isEqualTo(SenderStatus.KNOWN);
    assertThat(peers.acceptBeacon(PEER, new Message.Stamp(11, 1))).isFalse();
    assertThat(reached(11, AGE_MILLIS + 1)).isEqualTo(SenderStatus.NEW);
    assertThat(peers.acceptBeacon(PEER, new Message.Stamp(11, 2))).isTrue();
  }

  @Test
  @Shows("F-8")
  void messagesOfAnEarlierSessionAreNotNewAfterALaterOne() {
    reached(15, 0);
    reached(16, 1);
    assertThat(peers.acceptBeacon(PEER, new Message.Stamp(15, 900))).isFalse();
    assertThat(peers.acceptBeacon(PEER, new Message.Stamp(16, 1))).isTrue();
  }

  @Test
  @Shows("X-28")
  void aSilentMemberNoLongerCounts() {
    reached(1, 0);
    peers.evictSilent(AGE_MILLIS, AGE_MILLIS);
    assertThat(peers.count()).isOne();
    peers.evictSilent(AGE_MILLIS, 2 * AGE_MILLIS - 1);
    assertThat(peers.count()).as("looked for once in a minute").isOne();
    peers.evictSilent(AGE_MILLIS, 2 * AGE_MILLIS);
    assertThat(peers.count()).isZero();
  }

  private SenderStatus reached(long session, long nowMono) {
    return peers.markReachable(PEER, session, AGE_MILLIS, nowMono);
  }
}
