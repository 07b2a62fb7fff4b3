package io.echofield.swarmkit.data.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.wire.collect.CollectNote;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class NoteCodecTest {
  private static final SwarmId SWARM = new SwarmId(Bytes.copyOf(new byte[SwarmId.BYTES]));
  private static final Signer BASE = Ed25519Signer.generate(new SplittableRandom(1));
  private static final Signer STATION = Ed25519Signer.generate(new SplittableRandom(2));
  private static final CollectNote NOTE =
      CollectNote.newBuilder().setSource("camera").setSerial(7).build();

  private final NoteCodec base = new NoteCodec(SWARM, BASE);
  private final NoteCodec station = new NoteCodec(SWARM, STATION);

  @Test
  @Shows("Y-11")
  void aNoteIsValidOnlyFromItsAuthorToItsAddressee() {
    Bytes signed = base.encode(STATION.author(), NOTE);
    assertThat(station.decode(BASE.publicKey(), signed)).contains(NOTE);
    assertThat(station.decode(STATION.publicKey(), signed)).isEmpty();
    assertThat(base.decode(BASE.publicKey(), signed)).isEmpty();
    assertThat(station.decode(BASE.publicKey(), signed.slice(8, signed.size()))).isEmpty();
  }

  @Test
  void theNameOfASourceCannotLeaveTheStationsFolder() {
    Bytes signed = station.encode(BASE.author(), NOTE.toBuilder().setSource("../other").build());
    assertThat(base.decode(STATION.publicKey(), signed)).isEmpty();
  }
}
