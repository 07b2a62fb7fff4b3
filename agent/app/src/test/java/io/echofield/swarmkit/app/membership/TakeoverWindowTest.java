package io.echofield.swarmkit.app.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.broker.UnknownLogins;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TakeoverWindowTest {
  @Test
  void anAdmissionThatCouldNotBeWrittenIsStoredLater(@TempDir Path keys) throws Exception {
    TakeoverWindow.begin(keys, List.of());
    TakeoverWindow window = TakeoverWindow.read(keys);
    UnknownLogins logins = new UnknownLogins();
    logins.add("van-1", /* admitted= */ true);

    Path obstacle = Files.createDirectory(keys.resolve(TakeoverWindow.ADMITTED_FILE_NAME));
    window.recordAdmitted(logins);
    assertThat(window.admitted()).isEmpty();

    Files.delete(obstacle);
    window.recordAdmitted(logins);
    assertThat(window.admitted()).containsExactly("van-1");
    assertThat(logins.unstored()).isEmpty();
  }
}
