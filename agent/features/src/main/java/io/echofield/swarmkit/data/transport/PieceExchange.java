package io.echofield.swarmkit.data.transport;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.wire.TransferMessage;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Carries pieces and notes in the packets of transfers (Y-10). Thread-safe. */
final class PieceExchange implements PieceTransport {
  private final TransferRouter router;
  private final Sender sender;
  private final DownloadLoop loop;
  private final BiConsumer<Author, Bytes> noteListener;
  private final NoteFragments fragments = new NoteFragments();
  private final Map<Reading, Sender.Served> served = new ConcurrentHashMap<>();

  private record Reading(Author reader, StreamId piece) {}

  PieceExchange(
      TransferRouter router,
      Sender sender,
      DownloadLoop loop,
      BiConsumer<Author, Bytes> noteListener) {

    this.router = router;
    this.sender = sender;
    this.loop = loop;
    this.noteListener = noteListener;
  }

  /** Handles a request for a piece. Never blocks. */
  void onRequest(TransferMessage request) {
    Sender.Served piece = served.get(new Reading(request.from(), StreamId.of(request)));
    if (piece != null) {
      sender.servePiece(request, piece);
    }
  }

  /** Handles a fragment of a note, or the reply to a request. Never blocks. */
  void onMessage(TransferMessage message) {
    if (message.content() instanceof TransferMessage.Receipt fragment) {
      fragments
          .add(message, fragment.error())
          .ifPresent(note -> noteListener.accept(message.from(), note));
    } else {
      loop.enqueue(message);
    }
  }

  @Override
  public void send(Subject subject, Author to, Bytes note) {
    Optional<TransferRouter.NextHop> hop = router.routeTo(to).or(() -> router.returnRouteTo(to));
    boolean metered =
        hop.flatMap(TransferRouter.NextHop::link).filter(link -> link.limits().paid()).isPresent();
    if (hop.isPresent() && !(metered && subject == Subject.CARRY)) {
      NoteFragments.split(
              router.self(), to, subject.prefix().concat(note), hop.get().partBytesMax())
          .forEach(message -> router.send(hop, message));
    }
  }

  @Override
  public Runnable serve(Author reader, Manifest manifest, Manifest.Content content) {
    Reading id = new Reading(reader, StreamId.ofPiece(manifest.id()));
    Sender.Served piece = new Sender.Served(manifest, content);
    served.put(id, piece);
    return () -> served.remove(id, piece);
  }

  @Override
  public Fetching fetch(Wanted piece, Consumer<FetchResult> onEnd) {
    PieceDownload download = new PieceDownload(piece, router, onEnd);
    loop.addPiece(piece.folder(), download);
    return new Fetching() {
      @Override
      public void retry() {
        download.requestRetry();
        loop.wakePieces();
      }

      @Override
      public void close() {
        loop.removePiece(piece.folder(), download);
      }
    };
  }
}
