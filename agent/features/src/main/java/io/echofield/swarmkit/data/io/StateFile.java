package io.echofield.swarmkit.data.io;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.security.PrivateText;
import io.echofield.swarmkit.store.AtomicFile;
import io.echofield.swarmkit.store.state.SavedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * A protobuf message in a {@link SavedFile} of a {@link FileTree}. Use it only for state whose loss
 * costs no data. Not thread-safe.
 */
public final class StateFile<T extends MessageLite> {
  private final SavedFile file;
  private final Parser<T> parser;

  public StateFile(FileTree tree, String path, Parser<T> parser) {
    this.file = new SavedFile(new TreeStorage(tree, path));
    this.parser = parser;
  }

  /** Returns the message; empty if the file is missing, unreadable or damaged. */
  public Optional<T> read() {
    return file.read(content -> parser.parseFrom(content.toArray()));
  }

  public static <M> Optional<M> read(Path file, Parser<M> parser) {
    return SavedFile.at(file, Integer.MAX_VALUE - 1)
        .read(content -> parser.parseFrom(content.toArray()));
  }

  /** Stores a message durably unless it is unchanged, and returns whether the file has it now. */
  @CanIgnoreReturnValue
  public boolean save(T message) {
    return file.save(Bytes.copyOf(message.toByteArray()));
  }

  public static void write(Path file, MessageLite message) {
    try {
      PrivateText.ensureFolder(file.getParent());
      try (AtomicFile draft = AtomicFile.beside(file)) {
        message.writeTo(draft.out());
        draft.commit(file);
      }
    } catch (IOException e) {
      LoggerFactory.getLogger(StateFile.class)
          .debug("file={} state=not-saved reason=\"{}\"", file, FileErrors.of(e));
    }
  }

  private record TreeStorage(FileTree tree, String name) implements SavedFile.Storage {
    @Override
    public Path path() {
      return tree.locate(name);
    }

    @Override
    public Optional<Bytes> read() throws IOException {
      return tree.readAll(name);
    }

    @Override
    public void replace(Bytes content) throws IOException {
      tree.replace(name + ".new", name, content);
    }

    @Override
    public void delete() throws IOException {
      tree.delete(name);
      tree.syncFolder(TreePaths.parent(name));
    }
  }
}
