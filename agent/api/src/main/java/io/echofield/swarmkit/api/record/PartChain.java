package io.echofield.swarmkit.api.record;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.TaskView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Splits a text that does not fit into one entry among the parameters of several tasks, and joins
 * it again. Each part may name the next one.
 *
 * @param chunkParameters the names of the parameters that hold the text's chunks in each part, in
 *     order
 * @param chunkLength the length of each chunk; the text must be ASCII
 * @param nextParameter the parameter with the key of the next part
 * @param partsMax the maximum number of parts that a reader follows
 */
public record PartChain(
    List<String> chunkParameters, int chunkLength, String nextParameter, int partsMax) {
  /**
   * The result of reading a chain from the ledger.
   *
   * @param keys the keys of the parts, including the first missing one
   * @param text empty while a part is missing or not verified
   */
  public record ReadResult(List<TaskKey> keys, Optional<String> text) {}

  /**
   * Splits a text and returns the parameters of each part. There is at least one part, and there
   * may be more than {@link #partsMax}.
   */
  public List<SortedMap<String, String>> split(String text) {
    List<SortedMap<String, String>> parts = new ArrayList<>();
    for (int i = 0; i == 0 || i * chunkLength < text.length(); i++) {
      if (i % chunkParameters.size() == 0) {
        parts.add(new TreeMap<>());
      }
      String piece =
          text.substring(i * chunkLength, Math.min(text.length(), (i + 1) * chunkLength));
      parts.getLast().put(chunkParameters.get(i % chunkParameters.size()), piece);
    }
    return parts;
  }

  /** Reassembles the text from its parts. */
  public String join(List<SortedMap<String, String>> parts) {
    StringBuilder text = new StringBuilder();
    parts.forEach(
        part -> chunkParameters.forEach(name -> text.append(part.getOrDefault(name, ""))));
    return text.toString();
  }

  /**
   * Writes all parts except the first in reverse order, so that no part refers to a missing
   * successor. Returns the first part, which the caller must write.
   */
  public Map<String, String> writeRest(
      List<SortedMap<String, String>> parts, Function<Map<String, String>, TaskKey> write) {
    for (int i = parts.size() - 1; i > 0; i--) {
      parts.get(i - 1).put(nextParameter, write.apply(parts.get(i)).bytes().hex());
    }
    return parts.getFirst();
  }

  /** Reads all parts of the chain that starts at the given task. */
  public ReadResult follow(TaskView first, Function<TaskKey, Optional<TaskView>> tasks) {
    TaskKey own = first.id().key();
    return follow(
        own, first.creator(), key -> key.equals(own) ? Optional.of(first) : tasks.apply(key));
  }

  /** Reads the chain that begins at this key, accepting only parts written by {@code author}. */
  public ReadResult follow(
      TaskKey first, Author author, Function<TaskKey, Optional<TaskView>> tasks) {
    List<TaskKey> keys = new ArrayList<>();
    List<SortedMap<String, String>> parts = new ArrayList<>();
    Optional<TaskKey> key = Optional.of(first);
    while (key.isPresent() && keys.size() < partsMax) {
      keys.add(key.get());
      Optional<SortedMap<String, String>> part = part(tasks.apply(key.get()), author);
      if (part.isEmpty()) {
        return new ReadResult(keys, Optional.empty());
      }
      parts.add(part.get());
      key = parseKey(part.get().getOrDefault(nextParameter, ""));
    }
    return new ReadResult(keys, Optional.of(join(parts)));
  }

  /** Returns the parameters of a part, if it is verified and this author wrote it. */
  public static Optional<SortedMap<String, String>> part(Optional<TaskView> task, Author author) {
    return task.filter(one -> one.accepted() && one.creator().equals(author))
        .map(one -> one.body().spec().parameters());
  }

  /** Parses the hex key of a part; empty if it is malformed. */
  public static Optional<TaskKey> parseKey(String hex) {
    return hex.matches("[0-9a-f]{16}")
        ? Optional.of(new TaskKey(Bytes.ofHex(hex)))
        : Optional.empty();
  }

  /**
   * Splits a list of independent items, such as the machines of a request, into sublists of at most
   * {@code max}.
   */
  public static <T> List<List<T>> slices(List<T> all, int max) {
    List<List<T>> slices = new ArrayList<>();
    for (int from = 0; from < all.size(); from += max) {
      slices.add(all.subList(from, Math.min(all.size(), from + max)));
    }
    return slices;
  }
}
