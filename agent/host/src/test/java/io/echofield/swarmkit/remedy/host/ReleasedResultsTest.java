package io.echofield.swarmkit.remedy.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.machine.process.CommandOutput;
import io.echofield.swarmkit.remedy.ReportTexts;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Released nodes store and parse these exact words. Never change the expected values. */
class ReleasedResultsTest {
  @Test
  void emptyAndShortenedOutputIsMarked() {
    assertThat(ScriptOutput.NO_OUTPUT).isEqualTo("(no output)");
    assertThat(OneLine.TRUNCATION_MARKER).isEqualTo("[...] ");
    assertThat(CommandOutput.TRUNCATION_MARKER).isEqualTo("\n[... the middle is left out ...]\n");
  }

  @Test
  void aLineSeparatesTheStreamsOfACommand() {
    String stored = "/w==\n--- end of standard output in Base64, incomplete ---\noops";

    assertThat(CommandOutput.parse(stored))
        .isEqualTo(new CommandOutput(Bytes.ofHex("ff"), "oops", false));
  }

  @Test
  void aResultSuggestsItsReport() {
    assertThat(List.of(ReportTexts.restarted("web"), "/tmp/" + ReportTexts.FILE_PREFIX))
        .containsExactly("restarted web", "/tmp/diagnostics-")
        .allMatch(ReportTexts::suggestsReport);
    assertThat(ReportTexts.suggestsReport("done")).isFalse();
  }
}
