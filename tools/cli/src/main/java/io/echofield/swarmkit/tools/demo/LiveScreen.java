package io.echofield.swarmkit.tools.demo;

import io.echofield.swarmkit.tools.show.FittedText;
import io.echofield.swarmkit.tools.show.TerminalRedraw;
import java.util.List;

/** A terminal on which the sentences scroll above a table that is redrawn in place. */
public final class LiveScreen implements Screen {
  private final TerminalRedraw drawing;
  private FittedText table = columns -> List.of();

  public LiveScreen(TerminalRedraw drawing) {
    this.drawing = drawing;
  }

  @Override
  public void say(FittedText sentence) {
    draw(List.of(sentence));
  }

  @Override
  public void refresh(FittedText now) {
    table = now;
    draw(List.of());
  }

  @Override
  public void keep(FittedText now) {
    refresh(now);
  }

  private void draw(List<FittedText> above) {
    drawing.draw(above, size -> table.lines(size.textColumns()));
  }
}
