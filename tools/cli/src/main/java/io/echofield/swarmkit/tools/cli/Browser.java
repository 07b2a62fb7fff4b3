package io.echofield.swarmkit.tools.cli;

import java.io.IOException;

/** Opens web pages in the user's browser, if this machine has a screen. */
public final class Browser {
  private Browser() {}

  /** Opens a link. Ignores failures, because the caller prints the link too. */
  public static void open(String link) {
    if (System.getenv("DISPLAY") == null && System.getenv("WAYLAND_DISPLAY") == null) {
      return;
    }
    try {
      var _ =
          new ProcessBuilder("xdg-open", link)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
    } catch (IOException e) {
      // xdg-open is not installed: the user can copy the link.
    }
  }
}
