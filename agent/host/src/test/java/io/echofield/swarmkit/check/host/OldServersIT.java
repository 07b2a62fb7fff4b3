package io.echofield.swarmkit.check.host;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.machine.service.Services;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Web servers as old routers have them: they answer, though nobody would call them secure. */
@Needs.Tools
class OldServersIT {
  private static final String EVERYTHING = " -cipher ALL:@SECLEVEL=0";

  @TempDir private Path folder;
  private final List<Process> started = new ArrayList<>();

  @AfterEach
  void end() throws InterruptedException {
    for (Process process : started) {
      process.destroyForcibly().waitFor();
    }
  }

  private Process run(String command) throws IOException {
    Path log = folder.resolve("openssl.log");
    Process process =
        new ProcessBuilder(command.split(" "))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    started.add(process);
    return process;
  }

  /** Starts a server with a certificate that has expired. */
  private Target serve(String key, String digest, String options) throws Exception {
    String request = "openssl req -new -nodes -subj /CN=router -keyout key -out request -newkey ";
    assertThat(run(request + key).waitFor()).isZero();
    String sign = "openssl x509 -req -in request -signkey key -days -1 -out cert ";
    assertThat(run(sign + digest).waitFor()).isZero();
    int port = FreePort.find();
    Process server =
        run("openssl s_server -www -key key -cert cert -accept 127.0.0.1:" + port + options);
    await("the server listens", Duration.ofSeconds(20))
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> {
          assertThat(server.isAlive()).as(Files.readString(folder.resolve("openssl.log"))).isTrue();
          new Socket(InetAddress.getLoopbackAddress(), port).close();
          return true;
        });
    return Target.parse("https://127.0.0.1:" + port).fold(target -> target, reason -> null);
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"-tls1", "-tls1_1", "-tls1_2"})
  void aServerOfAnyAgeIsUp(String version) throws Exception {
    bothAreUp(serve("rsa:2048", "-sha256", " " + version + EVERYTHING));
  }

  @Test
  void aWeakKeyAndSignatureDoNotMatter() throws Exception {
    bothAreUp(serve("rsa:1024", "-sha1", " -tls1_2" + EVERYTHING));
  }

  private static void bothAreUp(Target target) throws Exception {
    long deadline = Waits.ampleDeadlineNanos();
    assertThat(new ReachCheck("site", List.of(target)).look(deadline).readings())
        .containsExactly(new Reading("site_up", 1_000, HealthState.OK));
    LocalService router =
        new LocalService(
            "none-of-this-name", new ServiceProbe.Answer(target), LocalService.START_MILLIS);
    assertThat(new ServiceCheck("web", router, new Services()).look(deadline).readings())
        .containsExactly(new Reading("web_up", 1_000, HealthState.OK));
  }
}
