package io.echofield.swarmkit.tools.demo;

import io.echofield.swarmkit.tools.show.FittedText;

/** Displays the demo's output. Not thread-safe. */
public interface Screen {
  /** Shows one sentence of narration. */
  void narrate(FittedText sentence);

  /** Updates the table. A screen that cannot redraw ignores this. */
  void refresh(FittedText table);

  /** Shows the table after a completed step, even on a screen that cannot redraw. */
  void showMilestone(FittedText table);
}
