package io.echofield.swarmkit.tools.show;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ParagraphTest {
  @Test
  void aCommandStaysOnOneLine() {
    String first = "Next: echofield task retry 2c8565b1, to continue;";
    for (String end : List.of(", to give up", ".", "")) {
      String second = "echofield task cancel 2c8565b1" + end;
      assertThat(Paragraph.fit(List.of(first + " " + second), new Colours(false, 78)))
          .containsExactly(first, "  " + second);
    }
  }

  @Test
  void aCommandThatFitsNoLineIsWrappedLikeOtherText() {
    String text = "Next:  echofield task cancel 2c8565b1, to give up ";
    assertThat(Paragraph.wrapAdvice("", "  ", text, 20))
        .isEqualTo(Paragraph.wrap("", "  ", text, 20));
  }
}
