package io.echofield.swarmkit.data.io;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.store.state.SavedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A protobuf message in a {@link SavedFile} of a {@link FileTree}. Use it only for state whose loss
 * costs no data. Saving creates a missing folder. Thread-safe.
 */
public final class StateFile<T extends MessageLite> {
  private final SavedFile file;
  private final Parser<T> parser;

  public StateFile(FileTrees disk, Path path, Parser<T> parser) {
    this.file = new SavedFile(new TreeStorage(disk, path));
    this.parser = parser;
  }

  /** Returns the message; empty if the file is missing, unreadable or damaged. */
  public Optional<T> read() {
    return file.read(content -> parser.parseFrom(content.toArray()));
  }

  /** Stores a message durably unless it is unchanged, and returns whether the file has it now. */
  @CanIgnoreReturnValue
  public boolean save(T message) {
    return file.save(Bytes.copyOf(message.toByteArray()));
  }

  private record TreeStorage(FileTrees disk, Path path) implements SavedFile.Storage {
    @Override
    public Optional<Bytes> read() throws IOException {
      if (!disk.exists(path.getParent())) {
        return Optional.empty();
      }
      try (FileTree tree = disk.open(path.getParent())) {
        return tree.readAll(name());
      }
    }

    @Override
    public void replace(Bytes content) throws IOException {
      if (!disk.exists(path.getParent())) {
        disk.createPrivate(path.getParent());
      }
      try (FileTree tree = disk.open(path.getParent())) {
        tree.replace(name() + ".new", name(), content);
      }
    }

    @Override
    public void delete() throws IOException {
      try (FileTree tree = disk.open(path.getParent())) {
        tree.delete(name());
        tree.syncFolder("");
      }
    }

    private String name() {
      return path.getFileName().toString();
    }
  }
}
