package io.echofield.swarmkit.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JsonRecordsTest {
  record Lease(String holder, long leftS) implements JsonRecords.Inlined {}

  record Step(int number, Optional<Boolean> failed) {}

  record Job(
      String jobId,
      Optional<Lease> lease,
      boolean done,
      double share,
      Optional<Long> seconds,
      Step first,
      List<Step> steps,
      Map<String, List<String>> labels,
      Map<String, Object> fields) {}

  private static final Job FULL =
      new Job(
          "a1",
          Optional.of(new Lease("van-1", 30)),
          true,
          0.5,
          Optional.of(7L),
          new Step(1, Optional.of(false)),
          List.of(new Step(2, Optional.empty())),
          Map.of("site", List.of("north")),
          Map.of("count", 3));

  private static final Job EMPTY =
      new Job(
          "",
          Optional.empty(),
          false,
          0,
          Optional.empty(),
          new Step(0, Optional.empty()),
          List.of(),
          Map.of(),
          Map.of());

  @Test
  void componentsBecomeSnakeCaseFieldsInTheirOrder() {
    assertThat(JsonRecords.write(FULL))
        .hasToString(
            "{job_id=a1, holder=van-1, left_s=30, done=true, share=0.5, seconds=7,"
                + " first={number=1, failed=false}, steps=[{number=2}], labels={site=[north]},"
                + " fields={count=3}}");
  }

  @Test
  void onlyEmptyOptionalsAreLeftOut() {
    assertThat(JsonRecords.write(EMPTY))
        .hasToString(
            "{job_id=, done=false, share=0.0, first={number=0}, steps=[], labels={}, fields={}}");
  }

  @Test
  void whatWasWrittenIsReadBack() {
    assertThat(JsonRecords.read(Job.class, JsonRecords.write(FULL))).isEqualTo(FULL);
    assertThat(JsonRecords.read(Job.class, JsonRecords.write(EMPTY))).isEqualTo(EMPTY);
  }

  @Test
  void missingFieldsAreEmptyAndUnknownOnesAreIgnored() {
    assertThat(JsonRecords.read(Job.class, Map.of("of_a_newer_agent", 1))).isEqualTo(EMPTY);
  }

  @Test
  void fieldsOfAnotherTypeAreEmpty() {
    Row odd = new Row().with("job_id", List.of("a1"));
    List.of("done", "share", "seconds", "first", "steps", "labels", "fields")
        .forEach(name -> odd.put(name, "text"));
    odd.put("holder", null);
    assertThat(JsonRecords.read(Job.class, odd)).isEqualTo(EMPTY);
  }

  record Option(String default_) {}

  @Test
  void anUnderscoreLetsAFieldHaveTheNameOfAKeyword() {
    assertThat(JsonRecords.write(new Option("on"))).hasToString("{default=on}");
  }

  record Reading(BigDecimal value) {}

  @Test
  void decimalsKeepTheirDigits() {
    assertThat(JsonRecords.read(Reading.class, Map.of("value", 1.0)).value()).hasToString("1.0");
    assertThat(JsonRecords.read(Reading.class, Map.of("value", 1)).value()).hasToString("1");
  }

  @Test
  void numbersAreReadWhateverTypeTheParserChose() {
    Job job = JsonRecords.read(Job.class, Map.of("seconds", 7, "share", 1));
    assertThat(job.seconds()).contains(7L);
    assertThat(job.share()).isEqualTo(1.0);
  }

  enum Light {
    RED,
    DARK_GREEN,
    UNKNOWN
  }

  record Signal(Light now, Optional<Light> next, Map<Light, Integer> counts) {}

  @Test
  void enumsAreWordsInLowerCase() {
    Signal signal = new Signal(Light.RED, Optional.of(Light.DARK_GREEN), Map.of(Light.RED, 2));
    Row json = JsonRecords.write(signal);
    assertThat(json)
        .isEqualTo(Map.of("now", "red", "next", "dark_green", "counts", Map.of("red", 2)));
    assertThat(JsonRecords.read(Signal.class, json)).isEqualTo(signal);
  }

  @Test
  void missingAndNewerWordsAreUnknown() {
    assertThat(JsonRecords.read(Signal.class, Map.of("next", "blue")))
        .isEqualTo(new Signal(Light.UNKNOWN, Optional.of(Light.UNKNOWN), Map.of()));
    assertThat(JsonRecords.read(Signal.class, Map.of()).next()).isEmpty();
  }
}
