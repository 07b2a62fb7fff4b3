package io.echofield.swarmkit.tools.show;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TerminalRedrawTest {
  private final SmallTerminal terminal = new SmallTerminal(new ScreenSize(20, 6));
  private final TerminalRedraw drawing = new TerminalRedraw(terminal.out(), terminal::size);

  @Test
  void aFrameReplacesTheLastOneBelowTheText() {
    draw("one", "aaaaaaaa", "bbbb", "cc");
    draw("two", "a", "b");
    assertThat(terminal.screen()).containsExactly("one", "two", "a", "b");
    draw(null, "c", "d");
    assertThat(terminal.screen()).containsExactly("one", "two", "c", "d");
  }

  @Test
  void textScrollsAboveTheFrame() {
    for (int i = 0; i < 9; i++) {
      draw("line " + i, "a", "b");
    }
    assertThat(terminal.screen()).containsExactly("line 6", "line 7", "line 8", "a", "b");
  }

  @Test
  void resizingRemovesOldFrames() {
    draw("the cable is cut", "0123456789012345678");
    terminal.resize(new ScreenSize(10, 8));
    assertThat(terminal.screen()).as("broken by the terminal").hasSize(4);
    draw("healed", "012345678");
    assertThat(terminal.screen()).containsExactly("the cable", "  is cut", "healed", "012345678");
    terminal.resize(new ScreenSize(30, 3));
    draw(null, "0123456789012345678");
    assertThat(terminal.screen()).containsExactly("healed", "0123456789012345678");
  }

  @Test
  void aFrameIsNeverHigherThanTheTerminal() {
    draw("story", "1", "2", "3", "4", "5", "6", "7", "8");
    draw(null, "1", "2", "3", "4", "5", "6", "7", "8");
    assertThat(terminal.screen()).containsExactly("1", "2", "3", "4", "5");
  }

  private void draw(String above, String... frame) {
    FittedText story = columns -> Paragraph.wrap("", Paragraph.INDENT, above, columns);
    drawing.draw(above == null ? List.of() : List.of(story), size -> List.of(frame));
  }
}
