package io.echofield.swarmkit.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.tools.show.ScreenSize;
import org.junit.jupiter.api.Test;

class TerminalSizeTest {
  @Test
  void aTerminalWithoutASizeKeepsTheDefault() {
    assertThat(TerminalSize.parse("24 132", ScreenSize.DEFAULT)).isEqualTo(new ScreenSize(132, 24));
    assertThat(TerminalSize.parse("0 0", ScreenSize.DEFAULT)).isEqualTo(ScreenSize.DEFAULT);
    assertThat(TerminalSize.parse("", ScreenSize.DEFAULT)).isEqualTo(new ScreenSize(80, 24));
  }
}
