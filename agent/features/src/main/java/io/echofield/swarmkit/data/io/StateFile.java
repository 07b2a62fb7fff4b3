package io.echofield.swarmkit.data.io;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.security.PrivateText;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes a small message whose loss costs no data, so that errors are not worth stopping
 * for.
 */
public final class StateFile {
  private static final Logger LOG = LoggerFactory.getLogger(StateFile.class);

  private StateFile() {}

  public static <T> Optional<T> read(Path file, Parser<T> parser) {
    try {
      return Optional.of(parser.parseFrom(Files.readAllBytes(file)));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  public static void write(Path file, MessageLite message) {
    try {
      PrivateText.ensureFolder(file.getParent());
      try (AtomicFile draft = AtomicFile.beside(file)) {
        message.writeTo(draft.out());
        draft.commit(file);
      }
    } catch (IOException e) {
      LOG.debug("file={} state=not-saved reason=\"{}\"", file, FileErrors.of(e));
    }
  }
}
