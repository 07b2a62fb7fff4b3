package io.echofield.swarmkit.feature.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.node.Senders;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AlertReportTest {
  private static final Map<String, Object> GOOD = row("ntfy at n.example.org", 0, "", false, false);

  private static Map<String, Object> row(
      String to, long waiting, String fault, boolean refuses, boolean needsYou) {
    return Map.of(
        "to", to, "waiting", waiting, "fault", fault, "refuses", refuses, "needs_you", needsYou);
  }

  @Test
  void oneLineSaysWhereNoticesGo() {
    Map<String, Object> late = row("mail at m.example.org", 2, "busy", false, false);
    assertThat(AlertReport.text(List.of(GOOD), reachable("mast")))
        .isEqualTo("notices go to ntfy at n.example.org");
    assertThat(AlertReport.text(List.of(GOOD, late), reachable()))
        .isEqualTo("notices go to ntfy at n.example.org and mail at m.example.org, 2 wait");
    assertThat(AlertReport.text(List.of(), reachable("base", "mast", "ship")))
        .isEqualTo("notices are sent by base, mast and ship");
    assertThat(AlertReport.text(List.of(), reachable())).isEqualTo("notices go to nobody");
    assertThat(AlertReport.text(List.of(), new Senders(List.of(), List.of("base"))))
        .isEqualTo("notices are sent by base (not reachable)");
  }

  private static Senders reachable(String... names) {
    return new Senders(List.of(names), List.of());
  }

  @Test
  void aProblemNamesTheQueuedNoticesTheReasonAndTheNextStep() {
    String fault = "ntfy at n.example.org cannot be reached";
    assertThat(
            AlertReport.problems(
                List.of(
                    GOOD,
                    row("a", 2, fault, false, true),
                    row("b", 1, "b answered 403", true, true),
                    row("c", 0, "c answered 403", true, true),
                    row("d", 7, "d is busy", false, false))))
        .containsExactly(
            AlertProblem.NOTICES_WAIT.reason().with("cause", fault).with("count", 2),
            AlertProblem.NOTICES_REFUSED.reason().with("cause", "b answered 403").with("count", 1),
            AlertProblem.NOTICES_REFUSED.reason().with("cause", "c answered 403"));
  }
}
