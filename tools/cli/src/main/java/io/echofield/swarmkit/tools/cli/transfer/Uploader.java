package io.echofield.swarmkit.tools.cli.transfer;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.call.ApiServer;
import io.echofield.swarmkit.feature.transfer.answers.FileUpload;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;
import java.util.function.LongConsumer;

/** Copies a stream to the agent, in several calls of {@code file.upload}. */
public final class Uploader {
  /**
   * Maximum size of a piece. Larger ones overflow the agent's young generation, and then cause full
   * collections.
   */
  private static final int CALL_BYTES = 256 * 1_024;

  private Uploader() {}

  /**
   * Sends {@code size} bytes, and returns the last answer, which names the stored file.
   *
   * @param progress gets the offset of each piece that was sent
   * @throws IOException if the stream fails or ends early
   */
  public static FileUpload upload(
      AgentCalls agent, InputStream in, long size, LongConsumer progress) throws IOException {
    String id = UUID.randomUUID().toString();
    for (long offset = 0; ; offset += CALL_BYTES) {
      byte[] bytes = new byte[(int) Math.min(CALL_BYTES, size - offset)];
      if (in.readNBytes(bytes, 0, bytes.length) < bytes.length) {
        throw new IOException("it changed while it was read");
      }
      String text = new String(bytes, StandardCharsets.ISO_8859_1);
      Map<String, Object> piece =
          Map.of("id", id, "size", size, "offset", offset, ApiServer.RAW_ARGUMENT, text);
      FileUpload stored =
          AnswerPrinter.check(agent.call("file.upload", piece)).as(FileUpload.class);
      progress.accept(offset);
      if (stored.file().isPresent()) {
        return stored;
      }
    }
  }
}
