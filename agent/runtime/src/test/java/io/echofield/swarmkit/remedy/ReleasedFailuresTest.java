package io.echofield.swarmkit.remedy;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.ledger.TaskSteps;
import io.echofield.swarmkit.core.text.FailureText;
import io.echofield.swarmkit.core.text.FailureText.Kind;
import io.echofield.swarmkit.machine.service.ManagedUnits;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Released nodes store and parse these exact words. Never change the expected values. */
class ReleasedFailuresTest {
  @Test
  void eachReasonKeepsItsWordsAndItsKind() {
    assertCodec(
        FailureText.missingParameter("port"),
        "parameter port is missing",
        Kind.PARAMETER_MISSING,
        "port");
    assertCodec(
        FailureText.undeclaredParameter("stdin"),
        "parameter stdin is not declared here",
        Kind.PARAMETER_UNDECLARED,
        "stdin");
    assertCodec(
        FailureText.parameter(
            "service", new Parameter.OneOf(List.of("a", "b")).fault("c").orElseThrow()),
        "parameter service must be one of a, b",
        Kind.PARAMETER_NOT_LISTED,
        "service");
    assertCodec(
        FailureText.parameter("port", "is fixed here"),
        "parameter port is fixed here",
        Kind.PARAMETER_REFUSED,
        "port");
    assertCodec(FailureText.EXPIRED, "expired", Kind.EXPIRED, "");
    assertCodec(FailureText.UNSUPPORTED, "unsupported", Kind.UNSUPPORTED, "");
    assertCodec(
        FailureText.OPEN_SWARM,
        "open swarm: nothing that others wrote is carried out",
        Kind.OPEN_SWARM,
        "");
    assertCodec(FailureText.NO_ORDERS, "the setting accept.orders is not true", Kind.NO_ORDERS, "");
    assertCodec(FailureText.NO_SERVICE, "its configuration names no service", Kind.NO_SERVICE, "");
    assertCodec(FailureText.INTERRUPTED, "interrupted", Kind.INTERRUPTED, "");
    assertCodec(
        FailureText.staleEpoch(10, 11),
        "stale epoch: made for log a of this node, which was restored or copied since and writes"
            + " b; issue it again",
        Kind.STALE_EPOCH,
        "");
    assertCodec(FailureText.noMember("1a2b"), "key 1a2b.. is not a member", Kind.NO_MEMBER, "");
    assertCodec(
        FailureText.noOperator("van", "X"),
        "van is not an operator, and only operators may ask for X",
        Kind.NO_OPERATOR,
        "");
    assertCodec(
        FailureText.noCapability("van", "X"), "van may not ask for X", Kind.NO_OPERATOR, "");
    assertCodec(
        FailureText.bySetting("none", "X", "van", "safe"),
        "the setting accept.from_members is none, which refuses X of plain members like van;"
            + " safe allows them",
        Kind.BY_SETTING,
        "");
    assertCodec(
        FailureText.notCovered("web", "why: so"),
        "refused: repairs=* does not cover web: why: so",
        Kind.NOT_COVERED,
        "web");
    assertCodec(FailureText.badScript("why"), "its script is not run: why", Kind.BAD_SCRIPT, "");
    assertCodec(
        FailureText.limit("reboot", "2 in 1d"),
        "refused: the limit of reboot is 2 in 1d",
        Kind.LIMIT,
        "reboot");
    assertCodec(
        FailureText.notCleaned("/x", "why"), "refused to clean /x: why", Kind.NOT_CLEANED, "");
    assertCodec(FailureText.notCleaned("", "why"), "refused to clean: why", Kind.NOT_CLEANED, "");
    assertCodec(
        TaskSteps.INTERRUPTED,
        "interrupted: the node stopped while it ran, outcome unknown",
        Kind.INTERRUPTED,
        "");
    assertThat(FailureText.read("van lacks the capability R2").kind()).isEqualTo(Kind.NO_OPERATOR);
  }

  private static void assertCodec(String written, String released, Kind kind, String subject) {
    assertThat(written).isEqualTo(released);
    assertThat(FailureText.read(released)).isEqualTo(new FailureText(kind, subject));
  }

  @Test
  void theFaultOfAnInvalidValueBeginsWithMust() {
    for (Parameter.Kind kind :
        List.of(
            new Parameter.Text(4),
            new Parameter.WholeNumber(1, 2),
            new Parameter.Span(1, 2),
            new Parameter.Truth(),
            new Parameter.Argument(4),
            new Parameter.Below(4))) {
      assertThat(
              Stream.of("too long", "\t", "9", "9s", "-x", "..")
                  .flatMap(value -> kind.fault(value).stream()))
          .isNotEmpty()
          .allMatch(fault -> fault.startsWith("must "));
    }
    assertThat(FailureText.read("parameter port must be 1").kind())
        .isEqualTo(Kind.PARAMETER_INVALID);
  }

  @Test
  void aDangerousUnitIsKnownByItsRefusal() {
    for (String why :
        List.of(
            "it is no service",
            "it belongs to EchoField",
            "it is a shell or login",
            "it serves one terminal or connection",
            "its end stops the machine")) {
      assertThat(ManagedUnits.dangerReason("web", FailureText.notCovered("web", why)))
          .contains(why);
    }
  }

  @Test
  void theEndOfAScriptKeepsItsWords() {
    String strays =
        "stopped what it left running: a, b; to keep a program running, schedule a script with"
            + " `# timeout: none`";

    assertThat(ScriptEnd.timeoutReason("5s"))
        .isEqualTo("the script was killed after its timeout of 5s")
        .matches(ScriptEnd::isKilled);
    assertThat(ScriptEnd.exitReason(3))
        .isEqualTo("the script ended with exit code 3")
        .matches(ScriptEnd::isEnded);
    assertThat(ScriptEnd.exitCode(ScriptEnd.exitReason(3))).contains("3");
    assertThat(ScriptEnd.straysLine(List.of("a", "b"))).isEqualTo("(" + strays + ")");
    assertThat(ScriptEnd.straysIn("done\n(" + strays + ")")).contains(strays);
  }
}
