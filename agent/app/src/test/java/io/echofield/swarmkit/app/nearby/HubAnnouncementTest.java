package io.echofield.swarmkit.app.nearby;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.membership.keys.SwarmCredentials;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.testing.Shows;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class HubAnnouncementTest {
  private static final Ed25519Signer VAN = Ed25519Signer.generate(new SplittableRandom(1));
  private static final Ed25519Signer STRANGER = Ed25519Signer.generate(new SplittableRandom(2));
  private static final SwarmId SWARM = SwarmCredentials.open("one").swarmId();
  private static final Bytes ADDRESS = Bytes.ofHex("c0000207");
  private static final HubAnnouncement NOTICE =
      new HubAnnouncement(
          VAN.author(), 70_000, 48_480, 8883, Bytes.ofHex("ab".repeat(32)), true, false);
  private static final Bytes DATAGRAM = NOTICE.toSignedDatagram(VAN, SWARM, ADDRESS);

  @Test
  @Shows("N-8")
  void aNoticeIsValidOnlyForItsKeySwarmAndAddress() {
    SwarmId other = SwarmCredentials.open("other").swarmId();

    assertThat(HubAnnouncement.read(DATAGRAM)).contains(NOTICE);
    assertThat(HubAnnouncement.isSigned(DATAGRAM, VAN.publicKey(), SWARM, ADDRESS)).isTrue();
    assertThat(HubAnnouncement.isSigned(DATAGRAM, STRANGER.publicKey(), SWARM, ADDRESS)).isFalse();
    assertThat(HubAnnouncement.isSigned(DATAGRAM, VAN.publicKey(), other, ADDRESS)).isFalse();
    assertThat(HubAnnouncement.isSigned(DATAGRAM, VAN.publicKey(), SWARM, Bytes.ofHex("c0000208")))
        .isFalse();
  }

  @Test
  void aChangedOrShortenedDatagramIsIgnored() {
    for (int at = 0; at < DATAGRAM.size(); at++) {
      byte[] bytes = DATAGRAM.toArray();
      bytes[at] ^= 1;
      Bytes changed = Bytes.copyOf(bytes);

      assertThat(
              HubAnnouncement.read(changed)
                  .filter(
                      any -> HubAnnouncement.isSigned(changed, VAN.publicKey(), SWARM, ADDRESS)))
          .isEmpty();
      assertThat(HubAnnouncement.read(DATAGRAM.slice(0, at))).isEmpty();
    }
  }
}
