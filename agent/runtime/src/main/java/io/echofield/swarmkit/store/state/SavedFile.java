package io.echofield.swarmkit.store.state;

import com.fasterxml.jackson.jr.ob.JSON;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A small state file that is read whole and replaced atomically. Thread-safe.
 *
 * <p>An unreadable or damaged file is logged, and treated as missing. Of consecutive failed writes,
 * only the first is logged. Use {@link #save} if the node can continue with the state in memory,
 * and {@link #write} if it must not.
 */
public final class SavedFile {
  private static final Logger LOG = LoggerFactory.getLogger(SavedFile.class);

  /** How a file differs from a private, durable one in an existing folder. */
  public enum Trait {
    /**
     * Its folder is not synced, so a power cut may bring the old content back. It is not saved on a
     * full disk.
     */
    CACHE,
    /** A write creates its folder if that is missing. */
    CREATES_FOLDER,
    /** The umask decides who may read it. */
    NOT_PRIVATE
  }

  /** The disk operations on one file. */
  public interface Storage {
    Path path();

    /** Returns the content; empty if the file is missing. */
    Optional<Bytes> read() throws IOException;

    void replace(Bytes content) throws IOException;

    void delete() throws IOException;
  }

  /** Parses a file's content. Any exception, also an unchecked one, means that it is damaged. */
  public interface ContentParser<C, T> {
    T parse(C content) throws IOException;
  }

  private final Storage storage;

  /** The content on disk, if it is known. A missing file has no bytes. */
  @GuardedBy("this")
  private Optional<Bytes> known = Optional.empty();

  @GuardedBy("this")
  private boolean failing;

  public SavedFile(Storage storage) {
    this.storage = storage;
  }

  /** Returns the file at a path. It is unreadable if it is a symbolic link or too long. */
  public static SavedFile at(Path path, int bytesMax, Trait... traits) {
    return new SavedFile(new PathStorage(path, bytesMax, Set.of(traits)));
  }

  /** Returns the parsed content; empty if the file is missing, unreadable or damaged. */
  public synchronized <T> Optional<T> read(ContentParser<Bytes, T> parser) {
    try {
      Optional<Bytes> content = storage.read();
      // After a failed write, the content may be visible without being durable.
      known = failing ? Optional.empty() : Optional.of(content.orElse(Bytes.EMPTY));
      return content.flatMap(bytes -> parse(bytes, parser));
    } catch (IOException e) {
      known = Optional.empty();
      warn("not-read", FileErrors.of(e));
      return Optional.empty();
    }
  }

  /** Like {@link #read}, for UTF-8. */
  public <T> Optional<T> readText(ContentParser<String, T> parser) {
    return read(bytes -> parser.parse(new String(bytes.toArray(), StandardCharsets.UTF_8)));
  }

  private <T> Optional<T> parse(Bytes content, ContentParser<Bytes, T> parser) {
    try {
      return Optional.of(parser.parse(content));
    } catch (IOException | RuntimeException e) {
      // A parser's message may quote secrets from the file.
      warn("not-read", "damaged: " + e.getClass().getSimpleName());
      return Optional.empty();
    }
  }

  /** Whether the last access found or left the file missing or empty. */
  public synchronized boolean isEmpty() {
    return known.filter(Bytes::isEmpty).isPresent();
  }

  /**
   * Replaces the content unless it is unchanged, and returns whether the file has it now. An
   * interrupt does not prevent this, because a stopping node must still save its state.
   */
  @CanIgnoreReturnValue
  public synchronized boolean save(Bytes content) {
    boolean interrupted = false;
    try {
      while (!known.equals(Optional.of(content))) {
        interrupted |= Thread.interrupted();
        try {
          write(content);
        } catch (IOException | CancellationException e) {
          if (!Thread.currentThread().isInterrupted()) {
            return false;
          }
        }
      }
      return true;
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @CanIgnoreReturnValue
  public boolean save(String text) {
    return save(utf8(text));
  }

  /** Replaces the content. If this throws, the file has either the old or the new content. */
  public synchronized void write(Bytes content) throws IOException {
    known = Optional.empty();
    try {
      storage.replace(content);
    } catch (IOException e) {
      onFailure(e);
      throw e;
    }
    known = Optional.of(content);
    failing = false;
  }

  public void write(String text) throws IOException {
    write(utf8(text));
  }

  /** Deletes the file if it exists. A failure is only logged. */
  public synchronized void delete() {
    known = Optional.empty();
    try {
      storage.delete();
      known = Optional.of(Bytes.EMPTY);
      failing = false;
    } catch (IOException e) {
      onFailure(e);
    }
  }

  public Path path() {
    return storage.path();
  }

  /** Returns the JSON text of maps, lists, strings, numbers and booleans. */
  public static String json(Object document) {
    try {
      return JSON.std.asString(document);
    } catch (IOException e) {
      throw new IllegalArgumentException("not a JSON document", e);
    }
  }

  @GuardedBy("this")
  private void onFailure(IOException e) {
    if (!failing && !Thread.currentThread().isInterrupted()) {
      failing = true;
      warn("not-saved", FileErrors.of(e));
    }
  }

  private void warn(String state, String reason) {
    LOG.warn("file={} state={} reason=\"{}\"", path(), state, reason);
  }

  private static Bytes utf8(String text) {
    return Bytes.copyOf(text.getBytes(StandardCharsets.UTF_8));
  }

  private record PathStorage(Path path, int bytesMax, Set<Trait> traits) implements Storage {
    @Override
    public Optional<Bytes> read() throws IOException {
      if (!Files.exists(path)) {
        return Optional.empty();
      }
      try (InputStream in = Files.newInputStream(path, LinkOption.NOFOLLOW_LINKS)) {
        byte[] content = in.readNBytes(bytesMax + 1);
        if (content.length > bytesMax) {
          throw new IOException("more than " + bytesMax + " bytes");
        }
        return Optional.of(Bytes.copyOf(content));
      }
    }

    @Override
    public void replace(Bytes content) throws IOException {
      if (traits.contains(Trait.CREATES_FOLDER)) {
        AtomicFile.createFolders(path.getParent());
      }
      boolean isPrivate = !traits.contains(Trait.NOT_PRIVATE);
      if (traits.contains(Trait.CACHE)) {
        try (AtomicFile draft =
            isPrivate ? AtomicFile.privateBeside(path) : AtomicFile.beside(path)) {
          draft.out().write(content.toArray());
          draft.commitWithoutFolderSync(path);
        }
      } else if (isPrivate) {
        AtomicFile.writePrivate(path, draft -> content.toArray());
      } else {
        AtomicFile.write(AtomicFile.draftOf(path), path, content.toArray());
      }
    }

    @Override
    public void delete() throws IOException {
      AtomicFile.delete(path);
    }
  }
}
