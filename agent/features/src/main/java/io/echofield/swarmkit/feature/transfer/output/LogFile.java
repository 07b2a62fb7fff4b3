package io.echofield.swarmkit.feature.transfer.output;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.FileFailures;
import io.echofield.swarmkit.feature.transfer.storage.AcceptedFolders;
import io.echofield.swarmkit.machine.process.Program;
import io.echofield.swarmkit.machine.service.ServiceLog;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** Reads the last lines of a log file that the owner has named. */
final class LogFile {
  static final String TRUNCATION_NOTICE =
      "[... older lines are left out: a log has at most 1 MB ...]\n";

  private static final int BYTES_MAX = Program.LONG_OUTPUT_BYTES_MAX;

  /**
   * Matches the suffix that logrotate appends: a number or a date, optionally followed by {@code
   * .gz}.
   */
  private static final String ROTATED_SUFFIX = "(\\.[01]|-[0-9][0-9-]{7,18})(\\.gz)?";

  private final AcceptedFolders folders;

  LogFile(AcceptedFolders folders) {
    this.folders = folders;
  }

  /**
   * Returns the last lines of a log. If the file has too few, lines of the latest rotated file are
   * prepended.
   */
  String tail(int lines, String path) throws IOException {
    Optional<String> rotated = latestRotated(new File(path));
    if (rotated.isEmpty() && Files.isSymbolicLink(Path.of(path))) {
      rotated = latestRotated(target(Path.of(path)).toFile());
    }
    boolean isMoved = rotated.isPresent() && Files.notExists(Path.of(path));
    Bytes end = isMoved ? Bytes.EMPTY : readTail(path, false);
    if (rotated.isPresent() && end.size() <= BYTES_MAX && text(end).lines().count() < lines) {
      try {
        end = readTail(rotated.get(), rotated.get().endsWith(".gz")).concat(end);
      } catch (IOException e) {
        String why = FileFailures.reason(e);
        return "[... older lines are left out: " + why + " ...]\n" + text(end);
      }
    }
    String text = text(end.slice(Math.max(0, end.size() - BYTES_MAX), end.size()));
    String last = ServiceLog.lastLines(lines, text);
    if (end.size() <= BYTES_MAX || last.length() < text.length()) {
      return last;
    }
    int second = text.indexOf('\n') + 1;
    return TRUNCATION_NOTICE + (second < text.length() ? text.substring(second) : text);
  }

  private static String text(Bytes bytes) {
    return new String(bytes.toArray(), StandardCharsets.UTF_8);
  }

  private static Optional<String> latestRotated(File log) {
    String pattern = Pattern.quote(log.getName()) + ROTATED_SUFFIX;
    return Stream.ofNullable(log.getParentFile().listFiles((any, name) -> name.matches(pattern)))
        .flatMap(Stream::of)
        .max(Comparator.comparingLong(File::lastModified))
        .map(File::getPath);
  }

  /** Reads the whole file or, if it is large, a tail longer than {@link #BYTES_MAX}. */
  private Bytes readTail(String path, boolean gzipped) throws IOException {
    try (FileChannel file = open(Path.of(path))) {
      long start = gzipped ? 0 : Math.max(0, file.size() - BYTES_MAX - 1);
      InputStream raw = Channels.newInputStream(file.position(start));
      try (InputStream in = gzipped ? new GZIPInputStream(raw) : raw) {
        Bytes before = Bytes.EMPTY;
        Bytes last = Bytes.copyOf(in.readNBytes(BYTES_MAX + 1));
        while (gzipped && last.size() > BYTES_MAX) {
          before = last;
          last = Bytes.copyOf(in.readNBytes(BYTES_MAX + 1));
        }
        return stripLeadingZeros(before.concat(last).toArray());
      }
    }
  }

  /**
   * Strips leading zero bytes. After copytruncate, a program that does not append leaves zeros
   * where its old lines were.
   */
  private static Bytes stripLeadingZeros(byte[] bytes) {
    int start = 0;
    while (start < bytes.length && bytes[start] == 0) {
      start++;
    }
    return Bytes.copyOf(bytes, start, bytes.length);
  }

  private FileChannel open(Path log) throws IOException {
    if (!Files.isSymbolicLink(log)) {
      return folders.readNamed(log.toString());
    }
    Path folder = log.getParent().toRealPath();
    Path real = target(log);
    return folders.read(
        real.toString(), (real.startsWith(folder) ? folder : real.getParent()).toString());
  }

  private static Path target(Path link) throws IOException {
    return resolveLinks(link.getParent().toRealPath().resolve(link.getFileName()));
  }

  /**
   * Resolves symbolic links. A link that leaves its folder must be controlled by root alone, or a
   * program could use it to expose any file.
   */
  private static Path resolveLinks(Path path) throws IOException {
    if (path.getParent() == null) {
      return path;
    }
    Path at = resolveLinks(path.getParent()).resolve(path.getFileName()).normalize();
    if (!Files.isSymbolicLink(at)) {
      return at;
    } else if (!Files.exists(at)) {
      throw new IOException(at + " is a symbolic link whose target is missing or inaccessible");
    }
    Path real = at.toRealPath();
    if (real.startsWith(at.getParent())) {
      return real;
    }
    for (Path part = at; part != null; part = part.getParent()) {
      Map<String, Object> attributes =
          Files.readAttributes(part, "unix:uid,mode", LinkOption.NOFOLLOW_LINKS);
      int mode = (Integer) attributes.get("mode");
      boolean isShared = !part.equals(at) && (mode & 022) != 0 && (mode & 01000) == 0;
      if (isShared || !attributes.get("uid").equals(0)) {
        throw new IOException(
            at
                + " points outside its folder and can be changed by non-root users; accept"
                + " its target instead");
      }
    }
    return resolveLinks(at.resolveSibling(Files.readSymbolicLink(at)));
  }
}
