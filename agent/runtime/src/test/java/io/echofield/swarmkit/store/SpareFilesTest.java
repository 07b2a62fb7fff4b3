package io.echofield.swarmkit.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.machine.FolderListing;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpareFilesTest {
  private final IOException full = new IOException("full");
  @TempDir Path top;
  private Path file;
  private Path folder;

  @BeforeEach
  void fill() throws IOException {
    file = top.resolve("state");
    folder = top.resolve(SpareFiles.FOLDER);
    AtomicFile.writePrivate(file, draft -> "old secret".getBytes(UTF_8));
    refill();
  }

  @Test
  void aReplacedOrDeletedFileBecomesASpareWithoutItsContent() throws IOException {
    Object inode = Files.getAttribute(file, "unix:ino");
    replace(file, "secret".repeat(1_000));
    replace(top.resolve("other"), "secret");
    assertThat(AtomicFile.delete(top.resolve("other"))).isTrue();
    assertThat(file).hasContent("secret".repeat(1_000));
    assertThat(spares())
        .anySatisfy(spare -> assertThat(Files.getAttribute(spare, "unix:ino")).isEqualTo(inode));
    assertCompleteAndWiped();
  }

  @Test
  void aCrashBeforeTheRenameLeavesTheOldFile() throws IOException {
    Files.writeString(Files.move(folder.resolve("f0"), folder.resolve("new")), "new secret");
    Files.createLink(folder.resolve("old"), file);
    refill();
    assertThat(file).hasContent("old secret");
    assertThat(FolderListing.of(folder, "{old,new}")).isEmpty();
    assertCompleteAndWiped();
  }

  @Test
  void aBackupWithHardLinksIsNotWiped() throws IOException {
    Path backup = Files.createLink(top.resolve("backup"), file);
    replace(file, "new");
    assertThat(backup).hasContent("old secret");
  }

  @Test
  void aReaderKeepsTheOldContent() throws IOException {
    try (InputStream reader = Files.newInputStream(file)) {
      replace(file, "new");
      assertThat(reader).hasContent("old secret");
    }
  }

  @Test
  void newFilesLeaveTheLastSparesUntilTheRefill() throws IOException {
    for (Path spare : spares().subList(8, 112)) {
      Files.delete(spare);
    }
    assertThatThrownBy(() -> replace(top.resolve("other"), "x")).isSameAs(full);
    replace(file, "new");
    refill();
    assertCompleteAndWiped();
  }

  @Test
  void aFolderThatOthersCanEnterIsNotUsed() throws IOException {
    Files.setAttribute(folder, "unix:mode", 0755);
    assertThatThrownBy(() -> replace(file, "x")).isSameAs(full);
  }

  private void assertCompleteAndWiped() throws IOException {
    assertThat(spares())
        .hasSize(112)
        .allSatisfy(spare -> assertThat(Files.readString(spare).strip()).isEmpty());
  }

  private void refill() {
    new SpareFiles(top).refill(SpareFiles.BYTES_MAX);
  }

  private List<Path> spares() throws IOException {
    return FolderListing.of(folder, "f*");
  }

  private void replace(Path path, String text) throws IOException {
    SpareFiles.replace(path, draft -> text.getBytes(UTF_8), true, full);
  }
}
