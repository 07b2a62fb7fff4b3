package io.echofield.swarmkit.tools.it.transfers;

import static io.echofield.swarmkit.testing.Waits.await;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several transfers at once, for a van that returns. */
@Needs.Time
class TransferRunnerIT {
  @TempDir Path folder;
  private OrderedFleet fleet;
  private TcpProxy cable;
  private Path maps;

  @BeforeEach
  void startBase() throws Exception {
    fleet = new OrderedFleet(folder, 1, "");
    maps = Files.createDirectory(folder.resolve("maps"));
    cable = TcpProxy.to(fleet.port());
    fleet.join(
        "van",
        "accept: {files: ['" + maps + "']}\n",
        "{name: hq, http: \"http://127.0.0.1:" + cable.port() + "\"}");
  }

  @AfterEach
  void stop() {
    fleet.close();
    cable.close();
  }

  private Path random(String name, int bytes) throws IOException {
    byte[] content = new byte[bytes];
    new SplittableRandom(name.hashCode()).nextBytes(content);
    return Files.write(folder.resolve(name), content);
  }

  @CanIgnoreReturnValue
  private String ok(String line) {
    Lab.Result result = fleet.type(line);
    assertThat(result.exit()).as("%s", result).isZero();
    return result.out();
  }

  /** Returns the ID of the van's task. */
  @CanIgnoreReturnValue
  private String put(int bytes, String options) throws IOException {
    ok("file put " + random("maps.tar", bytes) + " --to " + maps + " " + options);
    return await(TIMEOUT)
        .until(
            () -> transfers().stream().filter(one -> one.number("size") == bytes).findAny(),
            found -> found.isPresent())
        .orElseThrow()
        .text("id");
  }

  private List<AnswerFields> transfers() {
    return fleet.ask("file.list", Map.of()).docs("transfers");
  }

  private void awaitText(String id, String text) {
    await(TIMEOUT)
        .untilAsserted(() ->
            assertThat(transfers())
                .filteredOn(one -> one.text("id").equals(id))
                .extracting(one -> one.text("text"))
                .containsExactly(text));
  }

  @Test
  @Shows("Y-7")
  void theLastPutWinsAlsoOverGroupsAndRetries() throws Exception {
    String cancelled = put(10, "--on van");
    ok("task cancel " + cancelled);
    String earlier = put(10_000_000, "--on v*");
    String last = put(200_000, "--on van");
    cable.limitRate(500_000);
    fleet.start("van");
    awaitText(last, "done");
    awaitText(earlier, "replaced");
    assertThat(ok("task show " + earlier)).contains("replaced by the later put");
    assertThat(cable.bytesFromTarget()).isLessThan(1_000_000);

    fleet.stop("van");
    ok("task reopen " + cancelled);
    fleet.start("van");
    awaitText(cancelled, "replaced");
    assertThat(maps.resolve("maps.tar")).hasSameBinaryContentAs(folder.resolve("maps.tar"));
    await(TIMEOUT).until(() -> maps.toFile().list().length == 1);
  }

  @Test
  void aPutThatMustFollowAnotherDoesNotHoldItUp() throws Exception {
    String first = put(10, "--on van");
    String second = put(20, "--on van --after " + first);
    fleet.start("van");
    awaitText(second, "done");
    awaitText(first, "done");
    assertThat(maps.resolve("maps.tar")).hasSize(20);
  }

  @Test
  void manyFilesCostTheirSizeAndFewArePartial() throws Exception {
    StringJoiner files = new StringJoiner(" ");
    for (int i = 0; i < 50; i++) {
      files.add(random(i + ".png", 20_000).toString());
    }
    ok("file put " + files + " --on van --to " + maps);
    cable.limitRate(200_000);
    fleet.start("van");
    await(TIMEOUT)
        .until(
            () -> {
              assertThat(maps.toFile().list((parent, name) -> name.endsWith(".part")))
                  .hasSizeLessThanOrEqualTo(16);
              return transfers().stream().filter(one -> one.text("text").equals("done")).count();
            },
            done -> done == 50);
    assertThat(cable.bytesFromTarget() + cable.bytesToTarget()).isLessThan(1_300_000);
    assertThat(maps.resolve("49.png")).hasSameBinaryContentAs(folder.resolve("49.png"));
  }
}
