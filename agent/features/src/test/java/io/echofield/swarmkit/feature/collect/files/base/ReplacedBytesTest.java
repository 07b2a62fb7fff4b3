package io.echofield.swarmkit.feature.collect.files.base;

import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.HOME;
import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.bytes;
import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.hash;
import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.patched;
import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.text;
import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.whole;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplacedBytesTest {
  private final TestInbox base = new TestInbox();

  private static final String BODY = "sound".repeat(400);
  private static final String OPEN = "RIFF\0\0\0\0" + BODY;

  /** Undoes all changes of a header, as {@code tac | xxd -r} does. */
  private static String undo(TestInbox base, String name) throws IOException {
    byte[] file = bytes(base.read(name)).toArray();
    List<String> lines = base.read("." + name + ".replaced").replace("\0", "").lines().toList();
    for (int i = lines.size() - 1; i >= 0; i--) {
      String[] fields = lines.get(i).split(":? +", -1);
      Bytes.ofHex(fields[1]).copyTo(file, Integer.parseInt(fields[0], 16));
    }
    return text(Bytes.copyOf(file));
  }

  @Test
  void aRecordingStaysOneFileAndIsNeverCopied() throws IOException {
    base.unpack(whole("a.wav", OPEN));
    base.disk.denied.add(base.inbox().draftPath());
    base.unpack(patched("a.wav", OPEN, "RIFF1\0\0\0" + BODY, "more"));
    TestInbox.Part split = patched("a.wav", OPEN + "more", "RIFF22", "last");
    base.unpack(split.range(2_012, 2_014));
    base.unpack(split.range(2_014, 2_016));
    assertThat(base.unpack(split.range(2_014, 2_016)).getDiscard()).isFalse();

    assertThat(base.stored()).containsExactly("a.wav=" + split.content());
    assertThat(undo(base, "a.wav")).startsWith(OPEN);
    assertThat(base.read(".a.wav.replaced"))
        .hasSize(128)
        .startsWith("0000: 5249464600000000736f756e64736f75   size              2008\n");
  }

  @ParameterizedTest(name = "power cut: {0}")
  @ValueSource(booleans = {false, true})
  void theReplacedBytesSurviveACrashAtAnyPoint(boolean powerCut) throws IOException {
    String old = OPEN + OPEN;
    String head = old.replace('\0', '1');
    TestInbox.crashAtEachStep(
        powerCut,
        first -> first.unpack(whole("a", old)),
        next -> next.unpack(patched("a", old, head, "")),
        last -> {
          last.disk.losePower();
          assertThat(last.stored()).containsExactly("a=" + head);
          assertThat(undo(last, "a")).isEqualTo(old);
        });
  }

  @Test
  void moreThanAHeaderMakesAnOrdinaryVersion() throws IOException {
    base.unpack(whole("binary", OPEN), whole("text", BODY));
    base.unpack(patched("binary", OPEN, "x".repeat(600), "+"), patched("text", BODY, "x", "+"));

    assertThat(base.stored())
        .hasSize(4)
        .contains("binary~19700101-000000=" + OPEN, "text~19700101-000000=" + BODY);
  }

  @Test
  void theReplacedBytesNeverPassToAnotherFileOfTheSameName() throws IOException {
    base.unpack(whole("a", OPEN), whole("b", OPEN));
    base.unpack(patched("a", OPEN, "RIFF1", ""), patched("b", OPEN, "RIFF1", ""));
    base.disk.remove(HOME + "b");
    base.unpack(whole("a", "next"), whole("b", "next"));

    assertThat(undo(base, "a~19700101-000000")).isEqualTo(OPEN);
    assertThat(base.disk.entries("station/camera"))
        .hasSize(5)
        .doesNotContain(HOME + ".a.replaced", HOME + ".b.replaced");
  }

  @Test
  void aRecordingMayBeRenamedAsItsHeaderIsFilledIn() throws IOException {
    base.unpack(whole("open", OPEN));
    TestInbox.Part done =
        patched("done", OPEN, "RIFF1", "last").with(segment -> segment.setRenamedHash(hash(OPEN)));
    base.unpack(done.range(2_008, 2_010));
    base.unpack(done.range(2_010, 2_012));

    assertThat(base.stored()).containsExactly("done=" + done.content(), "open=" + OPEN);
  }
}
