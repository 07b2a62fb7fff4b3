package io.echofield.swarmkit.link.http;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.link.http.HttpWire.Call;
import io.echofield.swarmkit.link.http.HttpWire.Code;
import io.echofield.swarmkit.link.http.HttpWire.Kind;
import io.echofield.swarmkit.link.http.HttpWire.Opening;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Fuzzer;
import io.echofield.swarmkit.testing.Fuzzer.Target;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Damaged calls, which a hub reads before it knows the caller, and damaged answers. */
@Campaign
class HttpWireFuzzTest {
  private static final Opening OPENING =
      new Opening(
          Bytes.ofHex("01".repeat(HttpWire.CHALLENGE_BYTES)),
          7,
          new NodeId("van"),
          "hq",
          "all",
          Bytes.ofHex("02".repeat(HttpWire.KEY_BYTES)));

  private static final Call CALL =
      new Call(
          Bytes.ofHex("03".repeat(HttpWire.SESSION_BYTES)),
          false,
          Optional.empty(),
          25,
          0,
          65_536,
          7,
          3);

  @Test
  void aDamagedCallIsReadOrRefused() {
    List<byte[]> calls =
        List.of(
            HttpWire.message(Kind.ASK, out -> {}),
            HttpWire.message(
                Kind.OPEN,
                out -> {
                  OPENING.write(out);
                  out.write(new byte[HttpWire.MAC_BYTES + HttpWire.SIGNATURE_BYTES]);
                }),
            HttpWire.message(
                Kind.CALL,
                out -> {
                  CALL.write(out);
                  writeFrames(out, Optional.empty());
                }));
    Fuzzer.test(new Target("a call", calls, IOException.class, HttpWireFuzzTest::readCall));
  }

  @Test
  void aDamagedAnswerIsReadOrRefused() {
    byte[] answer =
        HttpWire.message(
            Code.DONE,
            out -> {
              out.writeLong(7);
              out.writeLong(3);
              writeFrames(out, Optional.of(new NodeId("hub")));
            });
    Fuzzer.test(
        new Target("an answer", List.of(answer), IOException.class, HttpWireFuzzTest::readAnswer));
  }

  private static void writeFrames(DataOutputStream out, Optional<NodeId> writer)
      throws IOException {
    Bytes payload = Bytes.ofHex("c0ffee");
    new HttpFrame(Channel.DELTA, 0, false, writer, payload).write(out);
    new HttpFrame(Channel.TAIL, 15, true, writer, payload).write(out);
  }

  private static void readCall(byte[] input) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(input));
    switch (HttpWire.readKind(in)) {
      case ASK -> {
        // has no content
      }
      case OPEN -> {
        Opening.read(in).statement();
        HttpWire.readBytes(in, HttpWire.MAC_BYTES);
        HttpWire.readBytes(in, HttpWire.SIGNATURE_BYTES);
      }
      case CALL -> {
        Call.read(in);
        readFrames(in);
      }
    }
  }

  private static void readAnswer(byte[] input) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(input));
    HttpWire.code(in);
    in.readLong();
    in.readLong();
    readFrames(in);
  }

  private static void readFrames(DataInputStream in) throws IOException {
    Optional<HttpFrame> frame = HttpFrame.read(in);
    while (frame.isPresent()) {
      frame = HttpFrame.read(in);
    }
  }
}
