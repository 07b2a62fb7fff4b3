package io.echofield.swarmkit.tools.it.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An empty node joins a full one over a broker that knows nothing. */
@Needs.Mosquitto
class JoinerIT {
  private static final int TASKS = 2_000;

  /** 16 segments of the tail, a beacon, heads and health. */
  private static final double RETAINED_MEGABYTES_MAX = 0.8;

  @Test
  void aJoinerGetsEveryTaskThoughTheBrokerRetainsLittle(@TempDir Path folder) throws Exception {
    try (Lab lab = new Lab(folder)) {
      Lab.Result result =
          lab.run("bench", "joiner-100k", "--tasks=" + TASKS, "--rounds=1", "-q", "-o", "json");
      // It ends with 1 unless ledger hash, heads and number of entries are equal on both nodes.
      assertThat(result.exit()).as(result.err()).isZero();
      AnswerFields benchmark = result.json().docs("benchmarks").get(0);
      assertThat(medians(benchmark, "tasks"))
          .isEqualTo(
              Map.of(
                  "echofield",
                  (double) TASKS,
                  "retained map",
                  (double) TASKS,
                  "retained map, signed",
                  (double) TASKS));
      assertThat(medians(benchmark, "retained").get("echofield"))
          .isBetween(0.0, RETAINED_MEGABYTES_MAX);
      assertThat(benchmark.docs("targets")).hasSize(4);
      assertThat(lab.leftovers()).isEmpty();
      assertThat(folder.resolve("tmp")).isEmptyDirectory();
    }
  }

  /** By side. */
  private static Map<String, Double> medians(AnswerFields benchmark, String metric) {
    return benchmark.docs("rows").stream()
        .filter(row -> row.text("metric").equals(metric))
        .collect(Collectors.toMap(row -> row.text("side"), row -> row.doubleValue("median")));
  }
}
