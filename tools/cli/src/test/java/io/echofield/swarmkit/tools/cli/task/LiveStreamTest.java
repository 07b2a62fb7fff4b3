package io.echofield.swarmkit.tools.cli.task;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.machine.process.CommandOutput;
import io.echofield.swarmkit.tools.cli.RemoteStream;
import io.echofield.swarmkit.tools.cli.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LiveStreamTest {
  private static LiveStream streamTo(ByteArrayOutputStream bytes) {
    PrintStream out = new PrintStream(bytes, true, UTF_8);
    Terminal pipes = new Terminal(InputStream.nullInputStream(), out, out, false, false, false);
    return new LiveStream(RemoteStream.toOut(pipes, ""));
  }

  /** All texts have one character for each byte. */
  private static String printed(String live, String all, boolean continues) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    LiveStream stream = streamTo(bytes);
    stream.print(Bytes.copyOf(live.getBytes(ISO_8859_1)));
    assertThat(stream.finish(Bytes.copyOf(all.getBytes(ISO_8859_1)))).isEqualTo(continues);
    return bytes.toString(ISO_8859_1);
  }

  @Test
  void theOutputIsTheSameWhereverItsLivePartEnds() {
    String all = "a\303\274\377\0\n\346\265";
    for (int end = 0; end <= all.length(); end++) {
      assertThat(printed(all.substring(0, end), all, true)).isEqualTo(all);
    }
  }

  @Test
  void cutOutputRepeatsNothing() {
    String whole = IntStream.range(0, 3_000).mapToObj(i -> i + "\n").collect(Collectors.joining());
    String cut = whole.substring(0, 100) + CommandOutput.TRUNCATION_MARKER + whole.substring(5_000);
    for (int end : List.of(2_000, 9_000)) {
      assertThat(printed(whole.substring(0, end), cut, false))
          .isEqualTo(
              whole.substring(0, end)
                  + CommandOutput.TRUNCATION_MARKER
                  + whole.substring(Math.max(5_000, end)));
    }
  }

  @Test
  void otherFinalOutputIsNoticed() {
    assertThat(printed("first", "second\n", false)).isEqualTo("first\nsecond\n");
    assertThat(printed("\377 a", "\357\277\275 a b", false)).isEqualTo("\377 a b");
  }

  @Test
  void aPieceDoesNotCopyTheEarlierOutput() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    LiveStream stream = streamTo(bytes);
    Bytes all = Bytes.copyOf("\u6d4b".repeat(100_000).getBytes(UTF_8));
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    for (int at = 0; at < all.size(); at += 200) {
      stream.print(all.slice(at, at + 200));
    }
    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(100L * all.size());
    assertThat(stream.finish(all)).isTrue();
    assertThat(Bytes.copyOf(bytes.toByteArray())).isEqualTo(all);
  }
}
