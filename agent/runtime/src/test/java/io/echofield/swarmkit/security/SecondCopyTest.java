package io.echofield.swarmkit.security;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecondCopyTest {
  private static final String TEXT = "accept:\n  orders: true\n  scripts: true\n";

  @TempDir Path folder;
  private Path file;
  private Path copy;

  @BeforeEach
  void writeBoth() throws IOException {
    file = folder.resolve("accept.yaml");
    copy = folder.resolve("copy-of-accept.yaml");
    update();
  }

  private void update() throws IOException {
    SecondCopy.update(file, () -> PrivateText.write(file, TEXT));
  }

  private boolean repair() throws IOException {
    return SecondCopy.repair(file, CopiedContent.DECISION, () -> true);
  }

  @Test
  void zerosJunkAndACutWithinALineAreRepaired() throws IOException {
    for (String damaged :
        List.of("\0".repeat(39), "\377".repeat(9), "x".repeat(512), TEXT.substring(0, 12))) {
      Files.writeString(file, damaged, ISO_8859_1);
      assertThat(SecondCopy.readIfDamaged(file, CopiedContent.DECISION)).isPresent();
      assertThat(repair()).isTrue();
      assertThat(file).hasContent(TEXT);
      assertThat(repair()).isFalse();
    }
  }

  @Test
  void randomBytesAreDamage() {
    Random random = new Random(1);
    byte[] text = TEXT.repeat(5).getBytes(UTF_8);
    for (int i = 0; i < 2_000; i++) {
      byte[] junk = new byte[text.length];
      random.nextBytes(junk);
      assertThat(CopiedContent.DECISION.isDamaged(junk, text)).isTrue();
    }
  }

  @Test
  void anEditWinsAndReplacesTheCopyEvenWithATypo() throws IOException {
    for (byte[] edited :
        List.of(
            new byte[0],
            "accept:\n  orders: true\n".getBytes(UTF_8),
            "accept:\n  orders: true".getBytes(UTF_8),
            "accept: {scripts: flase\033\n".getBytes(UTF_8),
            "# für später\n".getBytes(ISO_8859_1),
            "accept: {}\r\n".getBytes(UTF_16))) {
      update();
      Files.write(file, edited);
      assertThat(repair()).isFalse();
      Files.write(file, new byte[40]);
      assertThat(repair()).isTrue();
      assertThat(file).hasBinaryContent(edited);
    }
  }

  @Test
  void anyChangeThatNobodyWroteIsDamage() throws IOException {
    FileTime written = FileTime.fromMillis(1_000_000);
    for (String damaged : List.of("", "accept:\n", TEXT.replace('o', 'n'))) {
      Files.setLastModifiedTime(file, written);
      assertThat(repair()).isFalse();
      Files.setLastModifiedTime(Files.writeString(file, damaged), written);
      assertThat(repair()).isTrue();
      assertThat(file).hasContent(TEXT);
    }
  }

  @Test
  void consentThatAnEarlierReleaseWithdrewDoesNotReturnWithDamage() throws IOException {
    PrivateText.write(file, "accept: {}\n");
    Files.write(file, new byte[11]);
    assertThat(repair()).isFalse();
    assertThat(copy).content(ISO_8859_1).doesNotContain("scripts");
  }

  @Test
  void aRestoredBackupIsRepairedToo(@TempDir Path restored) throws IOException {
    Files.copy(copy, restored.resolve(copy.getFileName()));
    file = Files.write(restored.resolve(file.getFileName()), new byte[11]);
    assertThat(repair()).isTrue();
  }

  @Test
  void aDeletedFileStaysDeletedAndLosesItsCopy() throws IOException {
    Files.delete(file);
    Files.copy(copy, Path.of(copy + ".new"));
    assertThat(repair()).isFalse();
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void aKillDuringAnUpdateLeavesNoOldCopy() throws IOException {
    SecondCopy.update(file, () -> assertThat(copy).doesNotExist());
    assertThat(copy).exists();
  }

  @Test
  void aDamagedCopyIsWrittenAgainWithTheFilesPermissions() throws IOException {
    Files.write(copy, new byte[100]);
    assertThat(repair()).isFalse();
    assertThat(copy).content(ISO_8859_1).contains(TEXT);
    assertThat(Files.getPosixFilePermissions(copy)).isEqualTo(Files.getPosixFilePermissions(file));
  }
}
