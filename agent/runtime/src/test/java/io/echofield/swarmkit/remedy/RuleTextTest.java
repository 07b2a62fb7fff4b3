package io.echofield.swarmkit.remedy;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.heal.Hold;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.heal.Term;
import io.echofield.swarmkit.core.health.Comparison;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Decoded;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RuleTextTest {
  private static final ActionName ACTION = new ActionName("clean-spool");

  @ParameterizedTest(name = "condition {0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "disk.free_pct < 10 for 3 cycles   | disk_free_pct | LESS             | 10000   | 3",
        "disk_free_pct<10 for 1 cycle      | disk_free_pct | LESS             | 10000   | 1",
        "  load1  >=  1.25                 | load1         | GREATER_OR_EQUAL | 1250    | 3",
        "temp_c > -3.5 for 1000 cycles     | temp_c        | GREATER          | -3500   | 1000",
        "battery.pct<=+7.125               | battery_pct   | LESS_OR_EQUAL    | 7125    | 3",
        "cpu > 90                          | cpu           | GREATER          | 90000   | 3",
        "disk.free.mb>999999999999         | disk_free_mb  | GREATER | 999999999999000  | 3"
      })
  void aGoodConditionIsRead(
      String text, String reading, Comparison comparison, long milli, int cycles) {
    same(text, List.of(new Term(reading, comparison, milli, Hold.cycles(cycles))));
  }

  private static void same(String text, List<Term> expected) {
    assertThat(RuleText.parse(text)).isEqualTo(new Decoded.Accepted<>(expected));
    String written = new Rule("r", expected, List.of(ACTION)).condition();
    assertThat(RuleText.parse(written)).isEqualTo(new Decoded.Accepted<>(expected));
  }

  @Test
  void conditionsMayReferToChecksTimesAndEachOther() {
    same("web down", List.of(Term.down("web", Hold.USUAL)));
    same("web is down for 5 checks", List.of(Term.down("web", Hold.cycles(5))));
    same("wg-quick down for 1h30m", List.of(Term.down("wg_quick", Hold.time(5_400_000))));
    same(
        "telemetry_mb > 400 for 10 of 20 cycles",
        List.of(new Term("telemetry_mb", Comparison.GREATER, 400_000, Hold.some(10, 20))));
    same(
        "vpn down for 5 min and wan up and load1 < 2 for 1 min",
        List.of(
            Term.down("vpn", Hold.time(300_000)),
            Term.up("wan", Hold.NOW),
            new Term("load1", Comparison.LESS, 2_000, Hold.time(60_000))));
  }

  @ParameterizedTest(name = "condition {0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "``                                | column 1: expected the name of a reading",
        "Disk < 10                         | column 1: expected the name of a reading",
        "< 10                              | column 1: expected the name of a reading",
        "disk                              | column 5: expected <, <=, > or >=",
        "disk = 10                         | column 6: expected <, <=, > or >=",
        "disk <                            | column 7: expected a number",
        "disk << 10                        | column 7: expected a number",
        "disk < ten                        | column 8: expected a number",
        "disk < 10%                        | column 8: expected a number",
        "disk < 1.2345                     | column 8: expected a number",
        "disk < 1234567890123              | column 8: expected a number",
        "disk < 10 since 3 cycles          | column 11: expected \"for ...\", \"and\" or the end",
        "disk < 10 for cycles              | column 15: expected \"3 cycles\", \"3 of 5 cycles\" or",
        "disk < 10 for 0 cycles            | column 15: expected a number of cycles",
        "disk < 10 for 1001 cycles         | column 15: expected a number of cycles",
        "disk < 10 for 5 of 3 cycles       | column 15: expected a number of cycles",
        "disk < 10 for 3                   | column 15: expected \"3 cycles\"",
        "disk < 10 for 3 cycles please     | column 15: expected \"3 cycles\"",
        "disk < 10 for 31d                 | column 15: expected \"3 cycles\"",
        "disk < 10 and                     | column 14: expected the name of a reading",
        "a up and b up and c up and d up and e up | column 39: at most 4 terms"
      })
  void aBadConditionIsRefusedWithItsColumn(String text, String reason) {
    Decoded<List<Term>> refused = RuleText.parse(text);
    assertThat(refused).isInstanceOf(Decoded.Rejected.class);
    assertThat(((Decoded.Rejected<List<Term>>) refused).reason()).startsWith(reason);
  }

  @Test
  void aLongConditionIsRefusedUnread() {
    assertThat(RuleText.parse("x".repeat(201)))
        .isEqualTo(new Decoded.Rejected<>("a condition must have at most 200 characters"));
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(ints = {1, 2, 3})
  void anyTextIsAcceptedOrRefusedButNeverThrows(int seed) {
    Random random = new Random(seed);
    String[] pieces = {
      "disk", ".", "_", "<", "=", ">", " ", "10", "-", "for", "3", "cycles", "é", "and", "of",
      "down", "1h"
    };
    for (int i = 0; i < 3_000; i++) {
      StringBuilder text = new StringBuilder();
      for (int n = random.nextInt(12); n > 0; n--) {
        text.append(pieces[random.nextInt(pieces.length)]);
      }
      assertThat(RuleText.parse(text.toString())).isNotNull();
    }
  }
}
