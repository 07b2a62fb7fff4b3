package io.echofield.swarmkit.tools.it.security;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/** Searches files for words: as bytes, as Base64, and in whatever inflates at any offset. */
final class SecretSearch {
  private static final int INFLATED_BYTES_MAX = 65_536;

  private final List<String> words;

  /** A search is slow, and tests repeat it while they wait. */
  private final Map<ByteBuffer, Set<String>> searched = new ConcurrentHashMap<>();

  SecretSearch(String... words) {
    this.words = List.of(words);
  }

  /** Returns the words that are in a file, or in any file below a folder. */
  Set<String> in(Path place) throws IOException {
    Set<String> found = new TreeSet<>();
    Files.walkFileTree(
        place,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            try {
              found.addAll(in(Files.readAllBytes(file)));
            } catch (NoSuchFileException e) {
              return visitFileFailed(file, e);
            }
            return FileVisitResult.CONTINUE;
          }

          // Running nodes rename and delete files.
          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
            if (e instanceof NoSuchFileException && !file.equals(place)) {
              return FileVisitResult.CONTINUE;
            }
            throw e;
          }
        });
    return found;
  }

  Set<String> in(byte[] bytes) {
    return searched.computeIfAbsent(ByteBuffer.wrap(bytes), key -> search(bytes));
  }

  private Set<String> search(byte[] bytes) {
    StringBuilder all = new StringBuilder(new String(bytes, StandardCharsets.ISO_8859_1));
    Inflater inflater = new Inflater(true);
    byte[] out = new byte[INFLATED_BYTES_MAX];
    for (int at = 0; at < bytes.length; at++) {
      inflater.reset();
      inflater.setInput(bytes, at, bytes.length - at);
      all.append(new String(out, 0, inflate(inflater, out), StandardCharsets.ISO_8859_1));
    }
    inflater.end();
    return words.stream()
        .filter(word -> forms(word).anyMatch(form -> all.indexOf(form) >= 0))
        .collect(Collectors.toSet());
  }

  private static int inflate(Inflater inflater, byte[] out) {
    try {
      return inflater.inflate(out);
    } catch (DataFormatException e) {
      return (int) inflater.getBytesWritten();
    }
  }

  /** Base64 has three forms of a word, by its offset. */
  private static Stream<String> forms(String word) {
    Stream<String> encoded =
        IntStream.range(0, 3)
            .mapToObj(skip -> word.substring(skip, skip + (word.length() - skip) / 3 * 3))
            .map(part ->
                Base64.getEncoder().encodeToString(part.getBytes(StandardCharsets.US_ASCII)));
    return Stream.concat(Stream.of(word), encoded);
  }
}
