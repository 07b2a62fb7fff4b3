package io.echofield.swarmkit.api.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.ReasonParts;
import io.echofield.swarmkit.api.rule.RuleCode;
import io.echofield.swarmkit.core.text.FailureText;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.WaitCode;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The codes of tasks and rules, and their words. */
class ReasonWordsTest {
  @Test
  void eachCodeHasATextAndEachKeyHasACode() throws IOException {
    Properties words = new Properties();
    try (InputStream in = MessageCatalog.class.getResourceAsStream("reasons.properties")) {
      words.load(in);
    }
    List<String> codes =
        Stream.<Reason.Code[]>of(
                TaskCode.values(), RuleCode.values(), StoredFailure.values(), WaitCode.values())
            .flatMap(Arrays::stream)
            .map(Reason.Code::word)
            .toList();
    assertThat(codes).doesNotHaveDuplicates();
    assertThat(words.stringPropertyNames()).containsAll(codes);
    assertThat(words.stringPropertyNames())
        .extracting(
            key -> key.replaceFirst("\\.(short|next|command|now|remark|blocked|elsewhere)$", ""))
        .isSubsetOf(codes);
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          parameter port is missing | FAILED_PARAMETER_MISSING | true
          parameter port must be a or b | FAILED_PARAMETER_INVALID | true
          parameter port is fixed here | FAILED_PARAMETER_UNKNOWN | true
          expired | FAILED_TOO_LATE | true
          open swarm: nothing that others wrote is carried out | FAILED_OPEN_SWARM | true
          stale epoch: made for log 1 of this node | FAILED_STALE_EPOCH | true
          key 1a2b.. is not a member | FAILED_NO_MEMBER | true
          unsupported | FAILED_UNSUPPORTED | false
          the setting accept.from_members is none | FAILED_BY_SETTING | false
          refused to clean /: not a path | FAILED_FOLDER | false
          van lacks the capability R2 | FAILED_NO_OPERATOR | false
          '' | FAILED_OTHERWISE | false
          """)
  void theTextsOfReleasedVersionsAreUnderstood(String stored, StoredFailure code, boolean isFinal) {
    Reason reason = StoredFailure.classify(stored, false);
    assertThat(reason.code()).isEqualTo(code);
    assertThat(StoredFailure.needsNewTask(reason)).isEqualTo(isFinal);
    assertThat(StoredFailure.needsNewTask(StoredFailure.classify(stored, true))).isTrue();
  }

  @Test
  @Tag("words")
  void aFailureSaysWhatMustChange() {
    String cancel = "; echofield task cancel 3f2a, so that it no longer counts as failed";
    assertThat(next("parameter port is missing"))
        .isEqualTo("add it again with this parameter: ADD --param port=VALUE" + cancel);
    assertThat(next(FailureText.NO_SERVICE))
        .startsWith("on van, run sudo echofield config accept repairs=SERVICE; then");
    assertThat(next("unsupported"))
        .isEqualTo(
            "put a script of that name into actions.d on van (for a service:"
                + " /etc/echofield/actions.d), share it (a shared script needs sudo echofield"
                + " config accept scripts on van), or name the action in its configuration and"
                + " reload it (sudo systemctl reload echofield); then echofield task retry 3f2a"
                + cancel);
  }

  private static String next(String stored) {
    Reason cause =
        StoredFailure.classify(stored, false)
            .with("add", "ADD")
            .with("consent", "repairs=SERVICE")
            .with("node", "van")
            .with("task", "3f2a");
    return ReasonParts.nextSteps(
        TaskCode.TASK_GIVEN_UP.reason().with("task", "3f2a").with("cause", cause));
  }
}
