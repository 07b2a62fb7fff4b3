package io.echofield.swarmkit.tools.manual;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

class ManPageTest {
  @Command(
      name = "run",
      customSynopsis = "x run [--to DIR]",
      description = {".dots run.", "So do they."},
      footerHeading = "%nExit code 3 at night.%n%nExamples%n",
      footer = "  x run --to /tmp    by day")
  @SuppressWarnings("UnusedVariable") // read by picocli
  private static final class Run {
    @Option(names = "--to", paramLabel = "DIR", description = "'where'")
    private String to;

    @Option(names = "--secret", hidden = true)
    private boolean secret;
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        ".conf, \\&.conf",
        "'s, \\&\\(aqs",
        "a.b, a.b",
        "--on, \\-\\-on",
        "C:\\x, C:\\(rsx",
        "~/`^, \\(ti/\\(ga\\(ha",
        "Müll, M\\[u00FC]ll"
      })
  void specialCharactersAreEscaped(String text, String roff) {
    assertThat(ManPage.escape(text)).isEqualTo(roff);
  }

  @Test
  void aCommandHasItsSynopsisOptionsAndExamples() {
    CommandLine program = new CommandLine(CommandSpec.create().name("x"));
    program.addSubcommand("run", new Run());
    String page = ManPage.text(CommandText.of(program), "1.0");
    assertThat(page)
        .contains(
            """
            .SS run
            \\fBx run [\\-\\-to\\ DIR]\\fR
            .PP
            \\&.dots run. So do they.
            .TP
            \\fB\\-\\-to\\fR \\fIDIR\\fR
            \\&\\(aqwhere\\(aq
            .PP
            Exit code 3 at night.
            .PP
            Examples:
            .IP
            \\fBx run \\-\\-to /tmp\\fR # by day
            """)
        .contains("EchoField 1.0")
        .doesNotContain("secret", "@");
  }
}
