package io.echofield.swarmkit.store.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class SavedFileTest {
  @TempDir Path folder;

  private final Logger logger = (Logger) LoggerFactory.getLogger(SavedFile.class);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private Path path;
  private SavedFile file;

  @BeforeEach
  void open() {
    path = folder.resolve("state");
    file = SavedFile.at(path, 8);
    logger.setLevel(ch.qos.logback.classic.Level.WARN);
    log.start();
    logger.addAppender(log);
  }

  @AfterEach
  void detachLog() {
    logger.detachAppender(log);
  }

  private Path blockWrites() throws IOException {
    return Files.createDirectories(folder.resolve("state.new/in-the-way"));
  }

  @Test
  void aMissingFileIsNoError() {
    assertThat(file.readText(Integer::valueOf)).isEmpty();
    assertThat(file.save("")).isTrue();
    assertThat(folder).isEmptyDirectory();
    assertThat(log.list).isEmpty();
  }

  @Test
  void aSavedFileIsPrivate() throws IOException {
    assertThat(file.save("12345678")).isTrue();
    assertThat(file.readText(Integer::valueOf)).contains(12_345_678);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
        .isEqualTo("rw-------");
  }

  @ParameterizedTest
  @ValueSource(strings = {"secret", "123456789"})
  void aDamagedOrOverlongFileIsLoggedWithoutItsContent(String text) throws IOException {
    Files.writeString(path, text);
    assertThat(file.readText(Integer::valueOf)).isEmpty();
    assertThat(log.list).singleElement().asString().contains("not-read").doesNotContain(text);
  }

  @Test
  void everyFailedWriteIsReportedButOnlyTheFirstInARowIsLogged() throws IOException {
    file.write("1");
    Path obstacle = blockWrites();
    assertThat(file.save("2")).isFalse();
    assertThatThrownBy(() -> file.write("2")).isInstanceOf(IOException.class);
    assertThat(path).hasContent("1");
    assertThat(log.list).hasSize(1);

    Files.delete(obstacle);
    assertThat(file.save("2")).isTrue();
    blockWrites();
    assertThat(file.save("3")).isFalse();
    assertThat(log.list).hasSize(2);
  }

  @Test
  void unchangedContentIsWrittenAgainOnlyAfterAFailure() throws IOException {
    file.write("1");
    blockWrites();
    assertThat(file.save("1")).isTrue();
    assertThat(file.save("2")).isFalse();
    assertThat(file.save("1")).isFalse();
  }

  @Test
  void anInterruptStopsAWriteButNotASave() {
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> file.write("1")).isInstanceOf(IOException.class);
    file.save("2");
    assertThat(Thread.interrupted()).isTrue();
    assertThat(path).hasContent("2");
    assertThat(log.list).isEmpty();
  }

  @Test
  void aFolderIsCreatedOnlyOnRequest() {
    Path nested = folder.resolve("a/state");
    assertThat(SavedFile.at(nested, 8).save("1")).isFalse();
    assertThat(SavedFile.at(nested, 8, SavedFile.Trait.CREATES_FOLDER).save("1")).isTrue();
  }
}
