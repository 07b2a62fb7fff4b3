package io.echofield.swarmkit.feature.transfer.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.text.FailureText;
import io.echofield.swarmkit.feature.transfer.model.TransferTexts.Cause;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Released nodes store and parse these exact words. Never change the expected values. */
class ReleasedTransferTextsTest {
  @Test
  void reasonsKeepTheirWordsAndCauses() {
    assertThat(
            List.of(
                TransferTexts.folder("/a/b"),
                TransferTexts.acceptedFolder("/a"),
                TransferTexts.CANCELLED_AS_FOLDER,
                TransferTexts.BAD_PATH,
                FailureText.UNSUPPORTED))
        .containsExactly(
            "/a/b is no ordinary file; see it with: echofield file list NODE PATH",
            "/a is a folder; name a file in it",
            "it is a folder",
            "a path begins with / and has no . or .. in it",
            "unsupported")
        .extracting(TransferTexts::cause)
        .containsExactly(
            Cause.FOLDER, Cause.FOLDER, Cause.CANCELLED_AS_FOLDER, Cause.OTHER, Cause.OTHER);
  }

  @Test
  void theResultOfAFetchEndsWithTheAttributes() {
    String result = TransferTexts.summary(5, TransferTexts.attributes(Instant.EPOCH, 0640));

    assertThat(result).endsWith(", modified 1970-01-01T00:00:00Z, mode 640)");
    assertThat(TransferTexts.modeIn(result)).isEqualTo("640");
    assertThat(TransferTexts.modifiedIn(result)).isEqualTo("1970-01-01T00:00:00Z");
    assertThat(TransferTexts.modeIn("sent /a (5 B, mode 600)")).isEqualTo("600");
    assertThat(TransferTexts.modifiedIn("sent /a (5 B, mode 600)")).isEmpty();
  }

  @Test
  void replacedPutsAndIncompleteOutputsAreMarked() {
    assertThat(TransferTexts.replacedBy("1a2b"))
        .isEqualTo("replaced by the later put 1a2b")
        .matches(TransferTexts::isReplaced);
    assertThat(TransferTexts.leftOut("why"))
        .isEqualTo("\nLeft out: why\n")
        .matches(TransferTexts::hasLeftOut);
    assertThat(TransferTexts.NOT_KEPT)
        .isEqualTo("(the rest was not kept)\n")
        .matches(TransferTexts::isNotKept);
  }
}
