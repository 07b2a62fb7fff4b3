package io.echofield.swarmkit.feature.transfer;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.wire.TransferMessage;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Carries pieces and notes in the packets of transfers (Y-10). Thread-safe. */
final class PieceExchange implements PieceTransport {
  /**
   * The upper 16 bits of {@code attempt} in all piece and note messages: a generation number that
   * no task reaches.
   */
  static final int ATTEMPT = 0x7fff_0000;

  private final Author self;
  private final TransferRouter router;
  private final Sender sender;
  private final TransferRunner runner;
  private final BiConsumer<Author, Bytes> noteListener;
  private final NoteFragments fragments = new NoteFragments();
  private final Map<Reading, Served> served = new ConcurrentHashMap<>();

  private record Reading(Author reader, TaskId piece) {}

  private record Served(Manifest manifest, Manifest.Content content) {}

  PieceExchange(
      Author self,
      TransferRouter router,
      Sender sender,
      TransferRunner runner,
      BiConsumer<Author, Bytes> noteListener) {
    this.self = self;
    this.router = router;
    this.sender = sender;
    this.runner = runner;
    this.noteListener = noteListener;
  }

  /** Whether a message is about a piece or a note, and not about a task. */
  static boolean concerns(TransferMessage message) {
    return message.attempt() >= ATTEMPT;
  }

  /** Derives a pseudo task ID from a hash, for the {@code task} field of a message. */
  static TaskId taskId(Bytes hash) {
    return new TaskId(hash.slice(0, TaskId.BYTES));
  }

  /** Handles a message for this node. Never blocks. */
  void receive(TransferMessage message) {
    if (message.content() instanceof TransferMessage.Receipt fragment) {
      fragments
          .add(message, fragment.error())
          .ifPresent(note -> noteListener.accept(message.from(), note));
    } else if (message.content() instanceof TransferMessage.Request) {
      Served piece = served.get(new Reading(message.from(), message.task()));
      if (piece != null) {
        sender.servePiece(message, piece.manifest(), piece.content());
      }
    } else {
      runner.enqueue(message);
    }
  }

  @Override
  public void send(Subject subject, Author to, Bytes note) {
    Optional<TransferRouter.NextHop> hop = router.routeTo(to).or(() -> router.returnRouteTo(to));
    boolean metered =
        hop.flatMap(TransferRouter.NextHop::link).filter(link -> link.limits().paid()).isPresent();
    if (hop.isPresent() && !(metered && subject == Subject.CARRY)) {
      NoteFragments.split(self, to, subject.prefix().concat(note), hop.get().partBytesMax())
          .forEach(message -> router.send(hop, message));
    }
  }

  @Override
  public Runnable serve(Author reader, Manifest manifest, Manifest.Content content) {
    Reading id = new Reading(reader, taskId(manifest.id()));
    Served piece = new Served(manifest, content);
    served.put(id, piece);
    return () -> served.remove(id, piece);
  }

  @Override
  public Fetching fetch(Wanted piece, Consumer<FetchResult> onEnd) {
    PieceDownload download = new PieceDownload(self, piece, router, onEnd);
    runner.addPiece(piece.folder(), download);
    return new Fetching() {
      @Override
      public void retry() {
        download.requestRetry();
        runner.wakePieces();
      }

      @Override
      public void close() {
        runner.removePiece(piece.folder(), download);
      }
    };
  }
}
