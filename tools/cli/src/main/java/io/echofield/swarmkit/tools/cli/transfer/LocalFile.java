package io.echofield.swarmkit.tools.cli.transfer;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.JsonRecords.Inlined;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.data.io.FileAccess;
import io.echofield.swarmkit.feature.transfer.answers.TaskOutput;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Format;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.PathArgument;
import io.echofield.swarmkit.tools.cli.RemoteStream;
import io.echofield.swarmkit.tools.show.Table;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.UserPrincipal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The local destination of a fetched file. Paths are interpreted as by cp. */
public final class LocalFile {
  static final Path STDOUT = Path.of("-");

  private static final int REPLACEMENT_CHARACTER = 0xFFFD;

  private final Globals globals;
  private final Path file;

  public LocalFile(Globals globals, Path file) {
    this.globals = globals;
    this.file = file;
  }

  public Path file() {
    return file;
  }

  /** Parses a path literally, expanding only a leading ~ and no variables. */
  public static Path parsePath(String typed) {
    boolean isHome = (typed + "/").startsWith("~/") && !new File(typed).exists();
    Path path = isHome ? Path.of(PathArgument.parse("~") + typed.substring(1)) : Path.of(typed);
    return typed.indexOf(REPLACEMENT_CHARACTER) < 0 ? path : recoverRawName(path);
  }

  /**
   * Recovers a file name with invalid UTF-8 from its directory entry, since Java replaces such
   * bytes in arguments.
   */
  private static Path recoverRawName(Path path) {
    String name = String.valueOf(path.getFileName());
    try (Stream<Path> all = Files.list(path.toAbsolutePath().getParent())) {
      List<Path> alike = all.filter(one -> one.getFileName().toString().equals(name)).toList();
      return alike.size() == 1 ? alike.getFirst() : path;
    } catch (IOException e) {
      return path; // The caller reports the missing file.
    }
  }

  /**
   * Resolves and validates the destination before anything is fetched.
   *
   * @param name the file name to use if {@code destination} is a folder
   */
  static LocalFile of(Globals globals, String destination, String name) {
    if (isStdout(destination)) {
      if (globals.format() != Format.TABLE) {
        throw new Failure(
            Exit.USAGE,
            "cannot write both the file and JSON to standard output",
            "choose a file with --to");
      }
      return new LocalFile(globals, STDOUT);
    }
    Path target = parsePath(destination);
    return ofExactPath(
        globals,
        destination.endsWith("/") || Files.isDirectory(target) ? target.resolve(name) : target);
  }

  /** Validates a destination that names the file itself. */
  static LocalFile ofExactPath(Globals globals, Path named) {
    Path file = named.equals(STDOUT) ? Path.of("./-") : named;
    Path folder = file.toAbsolutePath().getParent();
    if (!Files.isDirectory(folder)) {
      throw new Failure(
          Exit.CANNOT_CREATE, "no such folder: " + file.getParent(), "create it first");
    } else if (isDevice(file)) {
      return new LocalFile(globals, file);
    } else if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)
        && !(globals.isYes() && Files.isRegularFile(file))) {
      throw new Failure(
          Exit.CANNOT_CREATE,
          file + " exists",
          "choose another name with --to, or replace it with --yes");
    } else if (!Files.isWritable(folder)) {
      throw new Failure(
          Exit.CANNOT_CREATE, "cannot write " + file, "choose another name with --to");
    }
    return new LocalFile(globals, file);
  }

  static boolean isStdout(String destination) {
    return destination.equals("-") || destination.equals("/dev/stdout");
  }

  /**
   * Whether the path is a pipe or a character device such as /dev/null, which is written to and
   * never replaced.
   */
  private static boolean isDevice(Path file) {
    try {
      int type = (Integer) Files.getAttribute(file, "unix:mode") & 0170000;
      return type == 0010000 || type == 0020000;
    } catch (IOException e) {
      return false;
    }
  }

  /** Saves the file of an answer of {@code task.output}, and returns the exit code. */
  int save(Fetch fetch, TaskOutput output) {
    Saved saved = store(fetch, output, output.modified().orElse(""));
    if (file.equals(STDOUT)) {
      return Exit.OK;
    }
    Row document = Documents.of("file.get", saved);
    return AnswerPrinter.print(
        globals, document.ok(), "", (doc, colours, now) -> List.of(saved.describeSaved()));
  }

  /** A saved file, and the ID of the task that fetched it. */
  record Saved(String id, String file, long size, Optional<String> notice) implements Inlined {
    String describeSaved() {
      String remark = notice.map("; "::concat).orElse("");
      return Table.printable("Saved " + file + " (" + Texts.size(size) + ")" + remark + ".");
    }
  }

  /**
   * Saves the file without printing a message. {@code modified} is the source's modification time,
   * or empty if unknown.
   */
  Saved store(Fetch fetch, TaskOutput output, String modified) {
    return store(output.id(), output.mode(), modified, out -> fetch.copy(output.id(), out));
  }

  /** Writes a fetched file's content, and returns its size. */
  interface Source {
    long copyTo(OutputStream out) throws IOException;
  }

  Saved store(String id, Optional<String> sourceMode, String modified, Source source) {
    long[] size = {0};
    String remark;
    try {
      remark = write(sourceMode, out -> size[0] = source.copyTo(out));
      if (!file.equals(STDOUT) && !isDevice(file) && !modified.isEmpty()) {
        FileAccess.setModified(
            Files.getFileAttributeView(file, BasicFileAttributeView.class),
            FileTime.from(Instant.parse(modified)));
      }
    } catch (IOException e) {
      throw Failure.cannotWrite(
          file,
          e,
          "the node still has it: echofield task output " + id.substring(0, 8) + " --to FILE");
    }
    return new Saved(
        id, file.toString(), size[0], Documents.unlessEmpty(remark.replaceFirst("^; ", "")));
  }

  private String write(Optional<String> sourceMode, FileAccess.Writer content) throws IOException {
    if (file.equals(STDOUT)) {
      try (OutputStream out = RemoteStream.toOut(globals.terminal(), "")) {
        content.writeTo(out);
      }
      if (globals.terminal().hasLostOutput()) {
        throw new IOException("the disk may be full");
      }
      return "";
    } else if (isDevice(file)) {
      try (OutputStream out = Files.newOutputStream(file)) {
        content.writeTo(out);
      }
      return "";
    } else if (Files.isRegularFile(file)) {
      return FileAccess.save(file.toRealPath(), FileAccess.PRIVATE, content);
    }
    int mode = sourceMode.map(octal -> Integer.parseInt(octal, 8)).orElse(FileAccess.PRIVATE);
    String remark = FileAccess.save(file, mode, content);
    giveToSudoUser(file);
    return sourceMode.isPresent()
        ? remark
        : "; it is private, because its original mode is unknown";
  }

  /** Creates a folder and any missing parents. */
  static void createFolders(Path folder) {
    if (!Files.isDirectory(folder)) {
      createFolders(folder.toAbsolutePath().getParent());
      try {
        giveToSudoUser(Files.createDirectory(folder));
      } catch (IOException e) {
        throw Failure.cannotWrite(folder, e, "choose another folder with --to");
      }
    }
  }

  /**
   * Under sudo, gives a new file in the invoking user's folder to that user, who needs sudo only to
   * reach the service.
   */
  private static void giveToSudoUser(Path path) throws IOException {
    UserPrincipal owner = Files.getOwner(path.toAbsolutePath().getParent());
    if (ThisUser.isRoot() && owner.getName().equals(System.getenv("SUDO_USER"))) {
      Files.getFileAttributeView(path, FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS)
          .setOwner(owner);
    }
  }
}
