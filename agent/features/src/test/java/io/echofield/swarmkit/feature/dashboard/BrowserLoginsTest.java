package io.echofield.swarmkit.feature.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BrowserLoginsTest {
  @TempDir private Path folder;
  private long epoch = 1;
  private Instant now = Instant.parse("2026-12-21T02:10:00Z");

  private BrowserLogins started() {
    return new BrowserLogins(folder, () -> now, () -> epoch, false);
  }

  private static String token(BrowserLogins logins, String name) {
    return logins.logIn(logins.invite(name)).orElseThrow().token();
  }

  @Test
  void aCodeServesOnceAndForMinutes() {
    BrowserLogins logins = started();
    String used = logins.invite("phone");
    String late = logins.invite("tablet");
    assertThat(logins.of(used)).as("a code is no token").isEmpty();
    assertThat(logins.logIn(used).orElseThrow().login().name()).isEqualTo("phone");
    assertThat(logins.logIn(used)).isEmpty();
    now = now.plus(BrowserLogins.CODE_LIFE).plusSeconds(1);
    assertThat(logins.logIn(late)).isEmpty();
  }

  @Test
  void aLoginOutlastsARestartUntilItIsEnded() throws IOException {
    BrowserLogins logins = started();
    String kept = token(logins, "Wache Süd");
    String ended = token(logins, "phone");
    String unused = logins.invite("phone");
    assertThat(logins.end(Optional.of("phone"))).hasSize(1);
    assertThat(logins.logIn(unused)).isEmpty();
    assertThat(Files.readString(folder.resolve("page-logins"))).doesNotContain(kept);

    assertThat(started().of(kept).orElseThrow().name()).isEqualTo("Wache Süd");
    assertThat(started().of(ended)).isEmpty();
  }

  @Test
  void onlyAnUnusedLoginExpires() {
    BrowserLogins logins = started();
    String used = token(logins, "phone");
    String unused = token(logins, "tablet");
    now = now.plus(BrowserLogins.UNUSED_MAX);
    assertThat(logins.of(used)).isPresent();
    now = now.plusSeconds(1);
    assertThat(logins.of(unused)).isEmpty();
    assertThat(started().all()).extracting(BrowserLogins.Login::name).containsExactly("phone");
  }

  @Test
  void aDamagedLineCostsOnlyItsLogin() throws IOException {
    String token = token(started(), "phone");
    Path file = folder.resolve("page-logins");
    Files.writeString(file, "junk 1 2\n" + Files.readString(file));
    assertThat(started().of(token)).isPresent();
  }

  @Test
  void theNumberOfLoginsIsLimited() {
    BrowserLogins logins = started();
    for (int i = 0; i < BrowserLogins.LOGINS_MAX; i++) {
      assertThat(token(logins, "phone")).isNotEmpty();
    }
    assertThatThrownBy(() -> logins.invite("phone")).hasMessageContaining("64 browsers");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        "a\nb",
        "a\"b",
        "<b>",
        "an operator whose name is longer than forty letters"
      })
  void aNameCannotForgeALine(String name) {
    assertThatThrownBy(() -> started().invite(name)).hasMessageContaining("1 to 40 letters");
  }

  @Test
  void loginsEndWhenTheRunningNodeLearnsOfARestore() {
    BrowserLogins logins = started();
    String before = token(logins, "phone");
    epoch++;
    assertThat(logins.of(before)).isEmpty();
    String after = token(logins, "tablet");
    assertThat(started().of(before)).isEmpty();
    assertThat(started().of(after)).isPresent();
  }

  @Test
  void loginsOfAnEarlierReleaseOutlastAnUpgradeButNoRestore() throws Exception {
    String token = token(started(), "phone");
    Path file = folder.resolve("page-logins");
    String released = Files.readString(file).replace("epoch 1\n", "");
    Files.writeString(file, released);
    assertThat(started().of(token)).isPresent();
    Files.writeString(file, released);
    assertThat(new BrowserLogins(folder, () -> now, () -> epoch, true).of(token)).isEmpty();
  }
}
