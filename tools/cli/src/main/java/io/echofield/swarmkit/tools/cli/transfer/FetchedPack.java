package io.echofield.swarmkit.tools.cli.transfer;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.feature.transfer.answers.TaskOutput;
import io.echofield.swarmkit.feature.transfer.storage.FolderContents;
import io.echofield.swarmkit.feature.transfer.storage.FolderPack;
import io.echofield.swarmkit.tools.cli.Failure;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Reads a {@link FolderPack} that the local agent has fetched. */
final class FetchedPack {
  private final Fetch fetch;
  private final TaskOutput output;
  private final Map<String, FolderContents> listingByPath = new HashMap<>();
  private final Map<String, FolderPack.Content> fileByPath = new HashMap<>();
  private final Map<String, String> errorByPath = new HashMap<>();
  private final FolderPack index;

  private FetchedPack(Fetch fetch, TaskOutput output) throws IOException {
    this.fetch = fetch;
    this.output = output;
    this.index = FolderPack.read(output.id(), fetch.read(output.id(), 0, 0).size(), this::read);
    index.listings().forEach(one -> listingByPath.put(one.path(), one.contents()));
    index.files().forEach(one -> fileByPath.put(one.path(), one));
    index.errors().forEach(one -> errorByPath.put(one.path(), one.reason()));
  }

  /** Opens what a task has fetched; empty if that is an ordinary file or a text. */
  static Optional<FetchedPack> of(Fetch fetch, TaskOutput output) {
    if (!output.hasFile() || output.folder().isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(new FetchedPack(fetch, output));
    } catch (FolderPack.NoPackException e) {
      throw new Failure(
          Exit.FAILED,
          "the machine's release cannot send a whole folder at once",
          "upgrade it, or fetch single files",
          e);
    } catch (IOException e) {
      throw new Failure(Exit.FAILED, "the listing is damaged", "try again", e);
    }
  }

  TaskOutput output() {
    return output;
  }

  FolderPack index() {
    return index;
  }

  Optional<FolderContents> listing(String path) {
    return Optional.ofNullable(listingByPath.get(path));
  }

  boolean hasFile(String path) {
    return fileByPath.containsKey(path);
  }

  /** Returns why the machine could not read a file or folder. */
  Optional<String> error(String path) {
    return Optional.ofNullable(errorByPath.get(path));
  }

  LocalFile.Saved store(String path, LocalFile destination, String modified) {
    FolderPack.Content file = fileByPath.get(path);
    // The remote machine must not make a file executable.
    Optional<String> mode = Optional.of(Texts.format("%03o", file.mode() & 0664));
    return destination.store(
        output.id(),
        mode,
        modified,
        out -> {
          copy(file.offset(), file.size(), out);
          return file.size();
        });
  }

  private Bytes read(long offset, int length) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    copy(offset, length, bytes);
    return Bytes.copyOf(bytes.toByteArray());
  }

  private void copy(long start, long length, OutputStream out) throws IOException {
    for (long done = 0; done < length; ) {
      byte[] bytes = fetch.read(output.id(), start + done, length - done).piece();
      if (bytes.length == 0) {
        throw new EOFException("the pack was truncated");
      }
      out.write(bytes);
      done += bytes.length;
    }
  }
}
