package io.echofield.swarmkit.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandLineTest {
  @Test
  void blanksSeparateArgumentsAndQuotesGroupThem() {
    assertThat(read("  /bin/a  b \"c  d\" 'e \"f' g=\"h i\" '' $(id) `id` * ").words())
        .containsExactly("/bin/a", "b", "c  d", "e \"f", "g=h i", "", "$(id)", "`id`", "*");
  }

  @Test
  void aValueStaysOneArgumentWhateverItHolds() {
    CommandLine line = read("/bin/a {x} --to={y} '{ z }'");
    assertThat(line.placeholders()).containsExactly("x", "y");
    assertThat(line.expand(Map.of("x", "; rm -rf / {y}", "y", "$(id) \\1 'b")))
        .isEqualTo(List.of("/bin/a", "; rm -rf / {y}", "--to=$(id) \\1 'b", "{ z }"));
  }

  @Test
  void aPlaceholderAfterASlashIsPartOfAPath() {
    assertThat(read("/bin/a {a} /srv/{b} --dir={c} --file=x/{d}-{e} {f}/x").placeholdersInPaths())
        .containsExactly("b", "d", "e");
  }

  @Test
  void theLongestArgumentFitsASmallStack() throws Exception {
    String word = "x".repeat(1_000);
    FutureTask<CommandLine> line = new FutureTask<>(() -> read("/bin/a " + word));
    new Thread(null, line, "small stack", 256 << 10).start();
    assertThat(line.get().words()).containsExactly("/bin/a", word);
  }

  @Test
  void theProgramMayBeQuoted() {
    assertThat(read("'/opt/my tools/run' now").expand(Map.of()))
        .isEqualTo(List.of("/opt/my tools/run", "now"));
  }

  @ParameterizedTest(name = "<{0}>")
  @ValueSource(
      strings = {"", "a", "./a", "{x} a", "/bin/{x}", "/", "/bin/a 'b", "/bin/a | b", "/bin/a\nb"})
  void anInvalidCommandIsRefused(String text) {
    assertThat(CommandLine.parse(text).<Boolean>fold(good -> true, reason -> false))
        .as(text)
        .isFalse();
  }

  private static CommandLine read(String text) {
    return CommandLine.parse(text)
        .fold(
            good -> good,
            reason -> {
              throw new AssertionError(reason);
            });
  }
}
