package io.echofield.swarmkit.app.settings.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.heal.Term;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.remedy.RuleText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortNamesTest {
  private static String read(String condition) {
    return read(condition, false);
  }

  private static String read(String condition, boolean plugins) {
    return ShortNames.parse(condition, () -> plugins)
        .fold(
            terms -> new Rule("r", terms, List.of(new ActionName("a"))).condition(),
            reason -> reason);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "mem > 90%, mem_pct > 90 for 3 cycles",
    "memory >= 90 % for 5m, mem_pct >= 90 for 5m",
    "ram>90%, mem_pct > 90 for 3 cycles",
    "disk < 10%, disk_free_pct < 10 for 3 cycles",
    "disk <= 10%, disk_free_pct <= 10 for 3 cycles",
    "disk > 90%, disk_pct > 90 for 3 cycles",
    "disk.free < 10%, disk_free_pct < 10 for 3 cycles",
    "disk_used > 90%, disk_pct > 90 for 3 cycles",
    "battery < 5%, battery_pct < 5 for 3 cycles",
    "mem > 90% and disk_free_pct < 5%, mem_pct > 90 for 3 cycles and disk_free_pct < 5",
    "video_free_pct < 10%, video_free_pct < 10 for 3 cycles",
    "disk.free.pct < 10%, disk_free_pct < 10 for 3 cycles"
  })
  void aPercentageIsUnderstoodByItsShortName(String typed, String meant) {
    assertThat(read(typed)).isEqualTo(meant);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "mem > 90, mem_pct > 90 for 3 cycles",
    "load > 4, load1 > 4 for 3 cycles",
    "temp > 80, temp_c > 80 for 3 cycles",
    "temperature > 80, temp_c > 80 for 3 cycles",
    "disk down, disk down for 3 cycles",
    "web_mem > 90, web_mem > 90 for 3 cycles",
    "cpu > 90, cpu_pct > 90 for 3 cycles",
    "swap > 50, swap_pct > 50 for 3 cycles"
  })
  void namesWithoutAPercentSignAreUnderstoodToo(String typed, String meant) {
    assertThat(read(typed)).isEqualTo(meant);
  }

  @Test
  void aPluginMayHaveAReadingWithAShortName() {
    assertThat(read("load > 4 and mem > 90%", true))
        .isEqualTo("load > 4 for 3 cycles and mem_pct > 90");
    assertThat(read("swap > 4 and cpu > 90%", true))
        .isEqualTo("swap > 4 for 3 cycles and cpu_pct > 90");
  }

  @Test
  void aLoadInPercentIsRefusedWithTheLoadThatIsMeant() {
    int processors = Runtime.getRuntime().availableProcessors();
    String half = processors % 2 == 0 ? "" + processors / 2 : processors / 2 + ".5";
    for (String name : List.of("load", "load1")) {
      assertThat(read("web down and " + name + " > 50%"))
          .isEqualTo(
              "column 14: load is not a percentage but a number of busy CPUs; this machine has "
                  + processors
                  + ", so write `load1 > "
                  + half
                  + "`");
    }
  }

  @Test
  void aMistakeBehindAPercentSignHasItsOwnColumn() {
    String text = "mem > 90% for ever";
    Decoded<List<Term>> plain = RuleText.parse(text.replace('%', ' '));
    assertThat(read(text))
        .startsWith("column 15:")
        .startsWith(plain.fold(List::toString, reason -> reason))
        .endsWith("; write it like `disk_free_pct < 10 for 3 cycles`");
    assertThat(read("video < 10%"))
        .isEqualTo(
            "column 11: only readings that end in _pct are percentages; write it like"
                + " `video_free_pct < 10%`");
    assertThat(read("mem > 90% " + "x".repeat(200))).contains("at most 200 characters");
  }
}
