package io.echofield.swarmkit.tools.demo;

import io.echofield.swarmkit.tools.show.FittedText;

/** Shows a demo to people. Called from one thread. */
public interface Screen {
  /** Shows a sentence of the story. */
  void say(FittedText sentence);

  /** Updates the table. A screen that cannot redraw ignores this. */
  void refresh(FittedText table);

  /** Shows the table at an important moment. */
  void keep(FittedText table);
}
