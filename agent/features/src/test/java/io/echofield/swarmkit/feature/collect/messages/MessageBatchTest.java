package io.echofield.swarmkit.feature.collect.messages;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.testing.Fuzzer;
import io.echofield.swarmkit.wire.collect.BatchOffer;
import io.echofield.swarmkit.wire.collect.CollectedMessage;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessageBatchTest {
  private static final BatchOffer OFFER =
      BatchOffer.newBuilder().setStream(1).setFirst(1).setEnd(1_000_000).build();

  private static MessageBatch batch(int count, int payloadBytes) throws IOException {
    return MessageBatch.of(
        OFFER,
        Collections.nCopies(
            count,
            CollectedMessage.newBuilder()
                .setTopic("a")
                .setPayload(ProtoBytes.proto(Bytes.copyOf(new byte[payloadBytes])))
                .build()));
  }

  @ParameterizedTest
  @CsvSource({
    "2000, 0, true",
    "2001, 0, false",
    "6, 60000, true",
    "7, 60000, false",
    "1, 60001, false"
  })
  void aBatchThatInflatesBeyondALimitIsRefused(int count, int payloadBytes, boolean valid)
      throws IOException {
    assertThat(batch(count, payloadBytes).messages().isPresent()).isEqualTo(valid);
  }

  @Test
  void aDamagedBatchIsReadOrRefused() throws IOException {
    Fuzzer.test(
        new Fuzzer.Target(
            "batch",
            List.of(batch(5, 9).content().toArray()),
            Fuzzer.NoRefusal.class,
            input ->
                assertThat(
                        new MessageBatch(OFFER, Bytes.copyOf(input)).messages().orElse(List.of()))
                    .hasSizeLessThan(6)));
  }
}
