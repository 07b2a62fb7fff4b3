package io.echofield.swarmkit.feature.transfer.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.data.transport.StreamId;
import io.echofield.swarmkit.data.transport.TransferRouter;
import io.echofield.swarmkit.feature.transfer.model.TestNode;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.machine.process.LiveOutput;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.wire.TransferMessage;
import io.echofield.swarmkit.wire.TransferMessage.Part;
import io.echofield.swarmkit.wire.TransferMessage.Request;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LiveWatchTest {
  private static final int ROOM_BYTES = 8_000;

  private final Queue<TransferMessage> requests = new ArrayDeque<>();
  private final LiveOutput output = new LiveOutput();
  private LiveWatch watch;

  @BeforeEach
  void connect() {
    TestNode node = new TestNode(Path.of("unused"));
    Author self = node.signer().author();
    TransferRouter router = node.router();
    router.deliverTo(StreamId.Kind.LIVE, requests::add, answer -> {});
    TaskId task = new TaskId(TestNode.random(1, TaskId.BYTES));
    watch = new LiveWatch(self, self, RunningOutputs.Attempt.of(task, 0, 1), router, 0);
    watch.setRoute(router.routeTo(self), false);
  }

  private void answer(TransferMessage message, long nowMillis) {
    Request request = (Request) message.content();
    Bytes bytes = output.read(request.offset(), request.length());
    if (!bytes.isEmpty()) {
      watch.onReply(message.reply(new Part(request.round(), request.offset(), bytes)), nowMillis);
    }
  }

  @Test
  @Shows("Y-9")
  void lostAndRepeatedAnswersChangeNothing() {
    Bytes printed = TestNode.random(2, 150_000);
    output.append(LiveOutput.STDOUT, printed.toArray(), printed.size());
    ByteArrayOutputStream read = new ByteArrayOutputStream();
    Random random = new Random(1);
    long offset = 0;
    for (long now = 0; now < 100_000; now += 250) {
      offset +=
          LiveOutput.decode(
              watch.poll(offset, ROOM_BYTES, now),
              piece -> read.writeBytes(piece.bytes().toArray()));
      while (!requests.isEmpty()) {
        TransferMessage message = requests.remove();
        Request request = (Request) message.content();
        assertThat(request.paid() && request.offset() >= Transfer.UNCONFIRMED_BYTES_MAX).isFalse();
        for (int times = random.nextInt(3); times > 0; times--) {
          answer(message, now);
        }
      }
    }
    assertThat(read.toByteArray()).isEqualTo(printed.toArray());
  }

  @Test
  void nothingIsRequestedOnceTheWatcherHasLeft() {
    assertThat(watch.poll(0, ROOM_BYTES, 0)).isEqualTo(Bytes.EMPTY);
    output.append(LiveOutput.STDERR, new byte[5_000], 5_000);
    answer(requests.remove(), LiveWatch.IDLE_TIMEOUT_MILLIS);
    assertThat(requests).isEmpty();
  }

  @Test
  void recordingEndsAtItsLimit() {
    output.append(LiveOutput.STDOUT, new byte[2 * LiveOutput.BYTES_MAX], 2 * LiveOutput.BYTES_MAX);
    assertThat(output.read(LiveOutput.BYTES_MAX, ROOM_BYTES).size()).isBetween(0, 256);
  }
}
