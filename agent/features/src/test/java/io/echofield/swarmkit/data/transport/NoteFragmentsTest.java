package io.echofield.swarmkit.data.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.wire.TransferMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NoteFragmentsTest {
  private static final Author AUTHOR = new Author(random(1, 6));

  @ParameterizedTest(name = "{0} bytes in parts of {1}")
  @CsvSource({"1, 128", "192, 32768", "193, 32768", "2048, 128"})
  @Shows({"Y-10", "Y-11"})
  void aNoteTravelsInReleasedReceiptsInAnyOrder(int size, int partBytes) {
    Bytes note = random(size, size);
    List<TransferMessage> messages =
        new ArrayList<>(NoteFragments.split(AUTHOR, AUTHOR, note, partBytes));
    Collections.reverse(messages);
    NoteFragments fragments = new NoteFragments();
    List<Bytes> joined = new ArrayList<>();
    for (TransferMessage message : messages) {
      String text = ((TransferMessage.Receipt) message.content()).error();
      assertThat(text).hasSizeLessThanOrEqualTo(Math.min(partBytes, Body.REASON_BYTES_MAX));
      assertThat(StreamId.of(message).kind()).isEqualTo(StreamId.Kind.PIECE);
      fragments.add(message, text).ifPresent(joined::add);
    }
    assertThat(joined).containsExactly(note);
  }

  @Test
  void junkIsIgnored() {
    TransferMessage only = NoteFragments.split(AUTHOR, AUTHOR, random(1, 9), 128).get(0);
    assertThat(new NoteFragments().add(only, "not Base64!")).isEmpty();
  }

  private static Bytes random(int seed, int size) {
    byte[] bytes = new byte[size];
    new SplittableRandom(seed).nextBytes(bytes);
    return Bytes.copyOf(bytes);
  }
}
