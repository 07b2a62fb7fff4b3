package io.echofield.swarmkit.api.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.call.CallSignature.Argument;
import io.echofield.swarmkit.core.id.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CheckedCallTest {
  /** The arguments of the calls that were let through. */
  private final List<Map<String, Object>> passed = new ArrayList<>();

  private static final CallSignature SAMPLE =
      CallSignature.of(
          "sample",
          Argument.text("id").withHelp("of the task"),
          Argument.text("reading"),
          Argument.number("points").onlyWith("reading"),
          Argument.list("read"),
          Argument.time("until"));

  @Test
  void aCallDoesNotGetAnUnknownArgument() {
    assertThat(call(Map.of("colour", "red")).document())
        .containsEntry("ignored_arguments", List.of("colour"));
    assertThat(passed).containsExactly(Map.of());
  }

  @Test
  void aCallWithTooLongAnArgumentIsNotMade() {
    assertThat(call(Map.of("id", "x".repeat(4_097))).exit()).isEqualTo(Exit.USAGE);
    assertThat(passed).isEmpty();
  }

  @Test
  void readersOfTheDashboardCannotBeGivenACallThatChangesSomething() {
    assertThatIllegalArgumentException().isThrownBy(() -> SAMPLE.mutating("it").forReaders());
    assertThatIllegalArgumentException().isThrownBy(() -> SAMPLE.forReaders().mutating("it"));
  }

  @Test
  void anArgumentWithoutEffectIsNamed() {
    assertThat(call(Map.of("points", 5)).text("warning"))
        .isEqualTo("`points` was ignored: it has no effect without `reading`.");
    assertThat(call(Map.of("read", "a/#")).text("warning"))
        .isEqualTo("`read` was ignored: it must be a list of strings.");
  }

  @Test
  void anErrorNamesIgnoredArgumentsToo() {
    ApiAnswer answer =
        CheckedCall.answer(
            SAMPLE,
            Map.of("task", "3f2a"),
            new NodeId("base"),
            (arguments, dryRun) -> ApiAnswer.error(Exit.USAGE, "`id` is missing", ""));
    assertThat(answer.text("next")).startsWith("`id`: of the task");

    assertThat(answer.isError()).isTrue();
    assertThat(answer.document()).containsEntry("ignored_arguments", List.of("task"));
  }

  @Test
  void theNumberAndTheNamesOfArgumentsAreBounded() {
    assertThat(call(Map.of("x".repeat(100_000), 1)).text("warning")).hasSizeLessThan(200);
    assertThat(CheckedCall.unknownCallError("x".repeat(100_000), Stream.of(SAMPLE)).text("error"))
        .hasSizeLessThan(200);

    Map<String, Object> many = new HashMap<>();
    while (many.size() <= CheckedCall.ARGUMENTS_MAX) {
      many.put("x" + many.size(), 1);
    }
    assertThat(call(many).exit()).isEqualTo(Exit.USAGE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"+1000000000-01-01T00:00:00Z", "-1000000000-01-01T00:00:00Z", "999999999w"})
  void aTimeBeyondTheCalendarIsRefused(String until) {
    assertThat(call(Map.of("until", until)).exit()).isEqualTo(Exit.USAGE);
  }

  @Test
  void notANumberIsRefused() {
    assertThat(call(Map.of("points", Double.NaN)).exit()).isEqualTo(Exit.USAGE);
  }

  private ApiAnswer call(Map<String, Object> given) {
    return CheckedCall.answer(
        SAMPLE,
        given,
        new NodeId("base"),
        (arguments, dryRun) -> {
          passed.add(arguments);
          return Documents.of("sample").ok();
        });
  }
}
