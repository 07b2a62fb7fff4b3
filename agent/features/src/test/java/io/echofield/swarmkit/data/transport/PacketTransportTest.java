package io.echofield.swarmkit.data.transport;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.data.io.Manifest;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node without links, ledger or client fetches pieces from itself. */
class PacketTransportTest {
  private static final Author SELF = new Author(Bytes.ofHex("0000000000a1"));
  private static final Bytes CONTENT = Bytes.ofHex("010203".repeat(10_000));

  @TempDir Path folder;
  private final BlockingQueue<PieceTransport.FetchResult.Kind> ends = new LinkedBlockingQueue<>();
  private final PacketTransport transport =
      new PacketTransport(
          new TransferRouter(SELF, new NodeId("van"), () -> null, null, link -> Optional.empty()),
          (author, note) -> {});

  @AfterEach
  void stop() {
    transport.close();
  }

  private void fetch(String into, Manifest.Content served) throws IOException {
    Manifest manifest = Manifest.of(CONTENT.size(), Manifest.readable(CONTENT));
    Path target = Files.createDirectory(folder.resolve(into));
    Runnable unusedServing = transport.pieces().serve(SELF, manifest, served);
    PieceTransport.Fetching unusedFetching =
        transport
            .pieces()
            .fetch(
                new PieceTransport.Wanted(SELF, manifest.id(), manifest.size(), false, target),
                result -> ends.add(result.kind()));
  }

  @Test
  void theSamePieceArrivesInTwoFolders() throws IOException {
    fetch("a", Manifest.readable(CONTENT));
    fetch("b", Manifest.readable(CONTENT));
    await().until(() -> ends.size() == 2);
    assertThat(ends).containsOnly(PieceTransport.FetchResult.Kind.COMPLETE);
    assertThat(folder.resolve("a/piece")).hasBinaryContent(CONTENT.toArray());
    assertThat(folder.resolve("b/piece")).hasBinaryContent(CONTENT.toArray());
  }

  @Test
  void aPieceThatItsSourceCannotReadHasChanged() throws IOException {
    fetch(
        "a",
        (offset, length) -> {
          throw new EOFException();
        });
    await().until(() -> !ends.isEmpty());
    assertThat(ends).containsExactly(PieceTransport.FetchResult.Kind.CHANGED);
  }
}
