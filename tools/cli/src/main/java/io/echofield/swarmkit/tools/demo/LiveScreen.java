package io.echofield.swarmkit.tools.demo;

import io.echofield.swarmkit.tools.show.FittedText;
import io.echofield.swarmkit.tools.show.TerminalRedraw;
import java.util.List;

/** A terminal on which the sentences scroll above a table that is redrawn in place. */
public final class LiveScreen implements Screen {
  private final TerminalRedraw terminal;
  private FittedText table = columns -> List.of();

  public LiveScreen(TerminalRedraw terminal) {
    this.terminal = terminal;
  }

  @Override
  public void narrate(FittedText sentence) {
    draw(List.of(sentence));
  }

  @Override
  public void refresh(FittedText newTable) {
    table = newTable;
    draw(List.of());
  }

  @Override
  public void showMilestone(FittedText newTable) {
    refresh(newTable);
  }

  private void draw(List<FittedText> above) {
    terminal.draw(above, size -> table.lines(size.textColumns()));
  }
}
