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
    return logins.logIn(logins.createCode(name)).orElseThrow().token();
  }

  @Test
  void aCodeServesOnceAndForMinutes() {
    BrowserLogins logins = started();
    String used = logins.createCode("phone");
    String late = logins.createCode("tablet");
    assertThat(logins.findByToken(used)).as("a code is no token").isEmpty();
    assertThat(logins.logIn(used).orElseThrow().login().name()).isEqualTo("phone");
    assertThat(logins.logIn(used)).isEmpty();
    now = now.plus(BrowserLogins.CODE_LIFETIME).plusSeconds(1);
    assertThat(logins.logIn(late)).isEmpty();
  }

  @Test
  void aLoginOutlastsARestartUntilItIsEnded() throws IOException {
    BrowserLogins logins = started();
    String kept = token(logins, "Wache Süd");
    String ended = token(logins, "phone");
    String unused = logins.createCode("phone");
    assertThat(logins.revoke(Optional.of("phone"))).hasSize(1);
    assertThat(logins.logIn(unused)).isEmpty();
    assertThat(Files.readString(folder.resolve("page-logins"))).doesNotContain(kept);

    assertThat(started().findByToken(kept).orElseThrow().name()).isEqualTo("Wache Süd");
    assertThat(started().findByToken(ended)).isEmpty();
  }

  @Test
  void onlyAnUnusedLoginExpires() {
    BrowserLogins logins = started();
    String used = token(logins, "phone");
    String unused = token(logins, "tablet");
    now = now.plus(BrowserLogins.IDLE_TIMEOUT);
    assertThat(logins.findByToken(used)).isPresent();
    now = now.plusSeconds(1);
    assertThat(logins.findByToken(unused)).isEmpty();
    assertThat(started().all()).extracting(BrowserLogins.Login::name).containsExactly("phone");
  }

  @Test
  void aDamagedLineCostsOnlyItsLogin() throws IOException {
    String token = token(started(), "phone");
    Path file = folder.resolve("page-logins");
    Files.writeString(file, "junk 1 2\n" + Files.readString(file));
    assertThat(started().findByToken(token)).isPresent();
  }

  @Test
  void theNumberOfLoginsIsLimited() {
    BrowserLogins logins = started();
    for (int i = 0; i < BrowserLogins.LOGINS_MAX; i++) {
      assertThat(token(logins, "phone")).isNotEmpty();
    }
    assertThatThrownBy(() -> logins.createCode("phone")).hasMessageContaining("64 browsers");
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
    assertThatThrownBy(() -> started().createCode(name)).hasMessageContaining("1 to 40 letters");
  }

  @Test
  void loginsEndWhenTheRunningNodeLearnsOfARestore() {
    BrowserLogins logins = started();
    String before = token(logins, "phone");
    epoch++;
    assertThat(logins.findByToken(before)).isEmpty();
    String after = token(logins, "tablet");
    assertThat(started().findByToken(before)).isEmpty();
    assertThat(started().findByToken(after)).isPresent();
  }

  @Test
  void loginsOfAnEarlierReleaseOutlastAnUpgradeButNoRestore() throws Exception {
    String token = token(started(), "phone");
    Path file = folder.resolve("page-logins");
    String released = Files.readString(file).replace("epoch 1\n", "");
    Files.writeString(file, released);
    assertThat(started().findByToken(token)).isPresent();
    Files.writeString(file, released);
    assertThat(new BrowserLogins(folder, () -> now, () -> epoch, true).findByToken(token))
        .isEmpty();
  }
}
