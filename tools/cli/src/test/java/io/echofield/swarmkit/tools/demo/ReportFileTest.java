package io.echofield.swarmkit.tools.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.tools.cli.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A report that cannot be written is refused before the run. */
class ReportFileTest {
  @TempDir Path folder;

  @Test
  void theCheckChangesNothing() throws Exception {
    Path page = folder.resolve("day.html");
    new ReportFile(page).check();
    assertThat(page).doesNotExist();
    Files.writeString(page, "yesterday");
    new ReportFile(page).check();
    assertThat(page).hasContent("yesterday");
    new ReportFile(page).write("today");
    assertThat(page).hasContent("today");
  }

  @Test
  void refusesAFolder() {
    refused(folder, Exit.CANNOT_CREATE, "cannot write " + folder + ": is a directory");
  }

  @Test
  void reportsAMissingFolder() {
    Path page = folder.resolve("none/day.html");
    refused(page, Exit.CANNOT_CREATE, "cannot write " + page + ": there is no such folder");
  }

  @Test
  void reportsAFileInPlaceOfAFolder() throws Exception {
    Path page = Files.writeString(folder.resolve("file"), "").resolve("day.html");
    refused(page, Exit.CANNOT_CREATE, "cannot write " + page + ": Not a directory");
  }

  @Test
  void refusesAPictureFile() {
    Path picture = folder.resolve("day.SVG");
    refused(picture, Exit.USAGE, "a report is an HTML page, not " + picture);
  }

  private static void refused(Path file, int exit, String what) {
    assertThatThrownBy(() -> new ReportFile(file).check())
        .isInstanceOfSatisfying(Failure.class, e -> assertThat(e.exit()).isEqualTo(exit))
        .hasMessage(what);
  }
}
