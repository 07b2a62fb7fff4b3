package io.echofield.swarmkit.tools.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.text.TerminalCodes;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class RemoteStreamTest {
  /** Writes one byte at a time, so that each code and character is divided. */
  private static String printed(String text, boolean isTerminal, String prefix) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, UTF_8);
    Terminal terminal =
        new Terminal(InputStream.nullInputStream(), out, out, false, isTerminal, false);
    try (RemoteStream stream = RemoteStream.toOut(terminal, prefix)) {
      for (byte next : text.getBytes(UTF_8)) {
        stream.write(next);
      }
    }
    return bytes.toString(UTF_8);
  }

  @Test
  void codesReachAPipeButNoTerminal() {
    for (String code :
        List.of(
            "\033]0;title\007",
            "\033]52;c;eA==\033\\",
            "\033[2J",
            "\033[?1049h",
            "\033[38:5:1m",
            "\033(B",
            "\033c",
            "\033Pq#0\033\\",
            "\2332J",
            "\2350;title\234",
            "\007\016\0\177",
            Character.toString(0x202e))) {
      String text = "ä\t" + code + "海\n";
      assertThat(printed(text, true, "")).isEqualTo("ä\t海\n");
      assertThat(printed(text, false, "")).isEqualTo(text);
      assertThat(printed(text, false, "van: ")).isEqualTo("van: " + text);
    }
  }

  @Test
  void noLineIsOverwrittenOrHidden() {
    assertThat(printed("\r1%\r2%\r\n\r\na\033]0;open\nb", true, "v: "))
        .isEqualTo("v: 1%\nv: 2%\nv: \nv: a\nv: b\n");
    assertThat(TerminalCodes.strip("N\bNA\bA\nx\b\b\by")).isEqualTo("NA\ny");
  }
}
