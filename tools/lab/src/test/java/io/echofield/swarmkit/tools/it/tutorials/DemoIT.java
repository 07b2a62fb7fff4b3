package io.echofield.swarmkit.tools.it.tutorials;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The demo as programs and impatient people use it. */
@Needs.Time
class DemoIT extends InLab {
  @Test
  void threeNodesConvergeAfterARealPartition() throws Exception {
    Path page = folder.resolve("story.html");
    Lab.Result result =
        lab.run(
            "demo",
            "--headless",
            "--seconds",
            "60",
            "--cut",
            "4s",
            "--web",
            "--report",
            page.toString(),
            "-o",
            "json");
    assertThat(result.exit()).as(result.err()).isZero();
    AnswerFields demo = result.json();
    assertThat(demo.text("schema")).isEqualTo("echofield.demo/1");
    assertThat(demo.flag("converged")).isTrue();
    assertThat(demo.docs("nodes")).hasSize(3);
    assertThat(demo.docs("nodes"))
        .extracting(node -> node.text("ledger"))
        .hasSameElementsAs(List.of(demo.docs("nodes").get(0).text("ledger")));
    assertThat(demo.docs("nodes"))
        .allSatisfy(node -> {
          assertThat(node.text("ledger")).hasSize(64);
          assertThat(node.number("tasks")).isGreaterThanOrEqualTo(6);
          assertThat(node.number("done")).isEqualTo(node.number("tasks"));
        });
    assertThat(demo.docs("tasks"))
        .extracting(task -> task.text("side"))
        .contains("together", "repair", "cut-off", "rest");
    assertThat(demo.number("repair_ms")).isBetween(1L, demo.number("total_ms"));
    assertThat(demo.doc("cut").flag("ledgers_differed")).isTrue();
    AnswerFields data = demo.doc("data");
    assertThat(data.number("messages_home")).isPositive().isEqualTo(data.number("messages"));
    assertThat(data.number("pictures_home")).isPositive().isEqualTo(data.number("pictures"));
    assertThat(result.err().replaceAll("\\s+", " "))
        .containsSubsequence("rest waits on demo-c", "The backlog is home");
    assertThat(result.err()).contains("mosquitto_sub -h 127.0.0.1 -p").contains("Converged");
    assertThat(result.err()).contains("Watch it in a browser: http://127.0.0.1:");
    assertThat(page)
        .content()
        .contains("All 3 nodes have the same tasks again.", "cured: shop is up", "class=\"tank\"");
    assertThat(result.err().lines()).allMatch(line -> line.length() <= 80);
    nothingIsLeft();
  }

  /** The cut stays within the limit, but the steps before it take longer than the rest of it. */
  @Test
  void aDemoThatProgressesMayTakeLongerThanItsSeconds() throws Exception {
    Lab.Result result =
        lab.runLong(180, "demo", "--nodes", "2", "--seconds", "60", "--cut", "59s", "-o", "json");
    assertThat(result.exit()).as(result.err()).isZero();
    assertThat(result.json().number("total_ms")).isGreaterThan(60_000);
    nothingIsLeft();
  }

  @Test
  void aDemoWithoutProgressExitsWithCode2() throws Exception {
    Lab.Result result = lab.run("demo", "--seconds", "1", "--cut", "1h", "-o", "json");
    assertThat(result.exit()).as(result.err()).isEqualTo(2);
    assertThat(result.json().flag("converged")).isFalse();
    assertThat(result.err()).contains("not converged: no progress for 1.0 s; waited until ");
    nothingIsLeft();
  }

  @Test
  void aFrozenNodeEndsTheDemoWithCode2() throws Exception {
    Path out = folder.resolve("out");
    Process demo = lab.startCommand(out, out, "demo", "--headless", "--seconds", "10");
    ProcessHandle node =
        await("its first node starts", Lab.START_MAX)
            .pollInterval(Duration.ofMillis(10))
            .until(() -> demo.children().filter(DemoIT::isNode).findAny(), Optional::isPresent)
            .orElseThrow();
    assertThat(lab.runProgram(List.of("bash", "-c", "kill -STOP " + node.pid())).exit()).isZero();

    assertThat(Waits.awaitExit(demo, Duration.ofMinutes(2))).isTrue();
    assertThat(demo.exitValue()).isEqualTo(2);
    assertThat(out).content().contains("no progress for 10.0 s; waited until the broker starts");
    nothingIsLeft();
  }

  @Test
  void aSignalInTheMiddleLeavesNothing() throws Exception {
    Path out = folder.resolve("out");
    Process demo = lab.startCommand(out, out, "demo", "--headless");
    await("its broker runs", Lab.START_MAX).until(() -> lab.leftovers().size() >= 3);
    demo.destroy();
    assertThat(Waits.awaitExit(demo, Duration.ofSeconds(20))).isTrue();
    assertThat(demo.exitValue()).isEqualTo(130);
    nothingIsLeft();
  }

  private static boolean isNode(ProcessHandle process) {
    return Lab.commandLine(process).contains("demo-a");
  }

  private void nothingIsLeft() throws IOException {
    await("no process of it runs", Duration.ofSeconds(2))
        .untilAsserted(() -> assertThat(lab.leftovers()).isEmpty());
    for (String name : List.of("tmp", "echofield")) {
      Path below = folder.resolve(name);
      if (Files.exists(below)) {
        try (Stream<Path> files = Files.list(below)) {
          assertThat(files.filter(file -> !file.toString().contains("hsperf"))).isEmpty();
        }
      }
    }
  }
}
