package io.echofield.swarmkit.remedy.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.DeliveryException;
import io.echofield.swarmkit.notice.Destination;
import io.echofield.swarmkit.remedy.RemedyException;
import io.echofield.swarmkit.testing.Waits;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NotifyHandlerTest {
  @TempDir Path data;
  private NotifyHandler handler;
  private Path file;

  /** What left this machine, or waits. */
  private final List<String> taken = new ArrayList<>();

  @BeforeEach
  void make() {
    Instant now = Instant.parse("2026-11-23T08:00:00.123Z");
    handler = new NotifyHandler(data, InstantSource.fixed(now), "cam-1", this::take);
    file = data.resolve("notifications.log");
  }

  @Test
  void eachNotificationIsOneLine() throws Exception {
    assertThat(run("hello")).isEqualTo("notified: hello");
    run("two\nlines\tand é");
    assertThat(Files.readString(file))
        .isEqualTo("2026-11-23T08:00:00Z hello\n2026-11-23T08:00:00Z two lines and é\n");
  }

  @Test
  void aLongTextIsCutBetweenCharacters() throws Exception {
    String result = run("é".repeat(400));
    assertThat(result.getBytes(StandardCharsets.UTF_8)).hasSizeLessThanOrEqualTo(512);
    assertThat(Files.readString(file)).endsWith(" " + "é".repeat(256) + "\n");
  }

  @Test
  void aDryRunWritesNothing() throws Exception {
    assertThat(handler.run(new TreeMap<>(Map.of("text", "hello")), true, Long.MAX_VALUE))
        .isEqualTo("would notify: hello");
    assertThat(file).doesNotExist();
  }

  @Test
  void theFileIsBoundedAndOneOldOneIsKept() throws Exception {
    Files.writeString(file, "x".repeat((int) NotifyHandler.FILE_BYTES_MAX));
    run("first of the new");
    assertThat(Files.size(data.resolve("notifications.log.1")))
        .isEqualTo(NotifyHandler.FILE_BYTES_MAX);
    assertThat(Files.readString(file)).endsWith("first of the new\n").hasSizeLessThan(60);
    Files.writeString(file, "y".repeat((int) NotifyHandler.FILE_BYTES_MAX));
    run("again");
    assertThat(Files.readString(data.resolve("notifications.log.1"))).startsWith("y");
    try (var files = Files.list(data)) {
      assertThat(files.count()).isEqualTo(2);
    }
  }

  @Test
  void missingAndUnknownParametersAreRefused() {
    assertThatThrownBy(() -> handler.run(new TreeMap<>(), false, Long.MAX_VALUE))
        .isInstanceOf(RemedyException.class)
        .hasMessage("parameter text is missing");
    assertThatThrownBy(() ->
            handler.run(new TreeMap<>(Map.of("text", "a", "shell", "b")), false, Long.MAX_VALUE))
        .hasMessage("parameter shell is not known to this handler");
  }

  @Test
  void anUnwritableFileIsAFailure() throws Exception {
    Files.createDirectory(file);
    assertThatThrownBy(() -> run("hello"))
        .isInstanceOf(RemedyException.class)
        .hasMessageContaining("notifications.log");
  }

  @Test
  void eachDestinationGetsTheNotice() throws Exception {
    assertThat(run(Map.of("text", "a", "webhook", "http://127.0.0.1/x", "mail", "sendmail -t")))
        .isEqualTo("notified: a");
    run(Map.of("text", "b", "topic", "alarms/cam"));
    assertThat(taken)
        .containsExactly(
            "webhook at 127.0.0.1: cam-1: a",
            "program sendmail: cam-1: a by mail",
            "topic alarms/cam: cam-1: b");
  }

  @Test
  void aNoticeThatWaitsIsNoFailure() throws Exception {
    assertThat(run(Map.of("text", "a", "topic", "down")))
        .isEqualTo("notified: a; but topic waits: no broker");
    assertThat(Files.readString(file)).endsWith(" a\n");
  }

  @Test
  void aFaultThatAPersonMustCorrectIsAFailure() throws Exception {
    assertThatThrownBy(() -> run(Map.of("text", "a", "topic", "wrong")))
        .isInstanceOf(RemedyException.class)
        .hasMessage("logged, but it is refused");
    // A retry would repeat the alert where it arrived.
    assertThat(run(Map.of("text", "a", "topic", "wrong", "mail", "sendmail")))
        .isEqualTo("notified: a; but it is refused");
  }

  /** Takes what a handler sends; returns why it waits. */
  private Optional<String> take(Destination to, Alert alert, String action, long deadlineNanos)
      throws DeliveryException {
    if (to.address().equals("wrong")) {
      throw new DeliveryException("it is refused", true, null);
    }
    String how = to.method().isEmpty() ? "" : " by " + to.method();
    taken.add(to.name() + ": " + alert.text() + how);
    return to.address().equals("down") ? Optional.of("no broker") : Optional.empty();
  }

  private String run(Map<String, String> parameters) throws RemedyException {
    long end = Waits.ampleDeadlineNanos();
    return handler.run(new TreeMap<>(parameters), false, end);
  }

  private String run(String text) throws RemedyException {
    return handler.run(new TreeMap<>(Map.of("text", text)), false, Long.MAX_VALUE);
  }
}
