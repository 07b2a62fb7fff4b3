package io.echofield.swarmkit.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.Exit;
import java.io.IOException;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Output and exit codes of the monitoring plugin. */
class CheckCommandTest {
  private static final String NUMBER = "-?[0-9]+(?:\\.[0-9]+)?";
  private static final String RANGE = "(?:@?(?:(?:~|" + NUMBER + ")?:)?(?:" + NUMBER + ")?)?";

  /** {@code label=value[UOM];[warn];[crit];[min];[max]}, as the guidelines define it. */
  private static final Pattern DATA =
      Pattern.compile(
          "[^ '=]+=%s(?:us|ms|s|%%|B|KB|MB|TB|c)?(?:;%s){0,2}(?:;(?:%s)?){0,2}"
              .formatted(NUMBER, RANGE, NUMBER));

  private final ScriptedAgent agent = new ScriptedAgent();

  @BeforeEach
  void aSwarm() throws IOException {
    agent.answers(
        "overview",
        """
        {"headline":{"needs":"1 thing needs you;","text":"2 of 3 machines are well."},"needs":1,
         "counts":{"ok":2,"critical":1},"owed":214,
         "tasks":{"failed":2,"open":4,"running":1,"under_way":5},
         "problems":[{"state":"critical","what":"x"}],
         "nodes":[{"node":"a|b","self":true,"state":"degraded","score":60,"ledger":"aa"},
          {"node":"b","state":"ok","ledger":"aa"},{"node":"c","state":"critical","ledger":"bb"},
          {"node":"d","state":"silent","ledger":"cc"}]}
        """);
    agent.answers(
        "health.show",
        """
        {"readings":[{"name":"disk_free_pct","value":8.1,"state":"degraded"},
         {"name":"load1","value":0.5,"state":"ok"}]}
        """);
    agent.answers(
        "outbox.list",
        """
        {"links":[{"owed":214,"oldest_s":7,"counted":true},{"oldest_s":90,"counted":true}]}
        """);
  }

  @ParameterizedTest
  @CsvSource({
    "health, 1, HEALTH WARNING: a/b is degraded: the disk has 8.1 % free | score=60;;;0;100",
    "health -w 50:, 0, HEALTH OK: a/b is degraded",
    "health -w 80: -c 70:, 2, score=60;80:;70:;0;100 disk_free_pct=8.1% load1=0.5",
    "health -c70:, 2, HEALTH CRITICAL",
    "swarm, 2, SWARM CRITICAL: 1 thing needs you; 2 of 3 machines are well. | needs=1;;;0 ok=2",
    "swarm -w 0 -c 3, 1, SWARM WARNING",
    "ledger, 1, LEDGER WARNING: the ledger differs on c | differing=1;;;0",
    "outbox, 0, OUTBOX OK: 214 entries are pending | owed=214;;;0 oldest=90s;;;0",
    "outbox -t10 -w100 -c1000, 1, owed=214;100;1000;0",
    "outbox -t 5 --warning 100 --critical 1000, 1, owed=214;100;1000;0",
    "tasks, 1, 'TASKS WARNING: 2 failed, 5 under way | failed=2;;;0 open=4;;;0'"
  })
  void theLineContainsStateTextAndData(String words, int exit, String expected) {
    assertThat(agent.run(("check " + words).split(" "))).isEqualTo(exit);
    assertThat(agent.err()).isEmpty();
    assertThat(agent.out().lines()).hasSize(1);
    assertThat(agent.out()).startsWith("ECHOFIELD ").contains(expected).containsOnlyOnce("|");
    for (String data : agent.out().replaceFirst(".*\\| ", "").strip().split(" ")) {
      assertThat(data).matches(DATA);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "nix", "health -w x", "health -w", "health -c 9:1", "health --no", "a b"})
  void wrongUseIsUnknown(String words) {
    assertThat(agent.run(("check " + words).strip().split(" "))).isEqualTo(3);
    assertThat(agent.out()).startsWith("ECHOFIELD UNKNOWN: ");
    assertThat(agent.out().lines()).hasSize(1);
    assertThat(agent.err()).isEmpty();
  }

  @Test
  void anUnreachableNodeIsCritical() {
    agent.refuses("overview", Exit.UNAVAILABLE, "base does not answer");
    assertThat(agent.run("check", "health")).isEqualTo(2);
    assertThat(agent.out()).isEqualTo("ECHOFIELD HEALTH CRITICAL: base does not answer\n");
  }

  @Test
  void theAgentSaysWhichLinksAreCounted() throws IOException {
    agent.answers(
        "outbox.list",
        """
        {"links":[{"name":"mast","owed":215,"oldest_s":90,"counted":true},
                  {"name":"nearby","owed":3,"oldest_s":86400,"counted":false}]}
        """);
    assertThat(agent.run("check", "outbox")).isZero();
    assertThat(agent.out()).contains("owed=215;;;0 oldest=90s");
  }
}
