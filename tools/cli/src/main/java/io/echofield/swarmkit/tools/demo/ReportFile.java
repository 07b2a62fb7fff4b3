package io.echofield.swarmkit.tools.demo;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.tools.cli.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;

/** A file for the report that a long run writes at its end. */
public final class ReportFile {
  private final Path file;

  public ReportFile(Path file) {
    this.file = file;
  }

  /**
   * Checks before a long run that the report can be written at its end. Leaves the file as it was.
   */
  public void check() {
    if (file.toString().toLowerCase(Locale.ROOT).endsWith(".svg")) {
      throw new Failure(
          Exit.USAGE, "a report is an HTML page, not " + file, "use a name like day.html");
    } else if (Files.isDirectory(file)) {
      throw failure("is a directory", null);
    }
    boolean existed = Files.exists(file);
    try {
      Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND).close();
      if (!existed) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw failure(reason(e), e);
    }
  }

  public void write(String page) {
    try {
      Files.writeString(file, page);
    } catch (IOException e) {
      throw failure(reason(e), e);
    }
  }

  /** Returns the cause of an I/O error, without the path that most such messages begin with. */
  private String reason(IOException e) {
    if (e instanceof NoSuchFileException) {
      Path folder = file.toAbsolutePath().getParent();
      return Files.isDirectory(folder) ? "no file can be created there" : "there is no such folder";
    }
    return FileErrors.of(e);
  }

  private Failure failure(String why, IOException cause) {
    return new Failure(
        Exit.CANNOT_CREATE,
        "cannot write " + file + ": " + why,
        "choose a writable folder with free space",
        cause);
  }
}
