package io.echofield.swarmkit.tools.show;

import io.nayuki.qrcodegen.QrCode;
import java.util.ArrayList;
import java.util.List;

/** Draws a QR code with two rows of modules in each line. */
public final class QrText {
  /** Width of the quiet zone that scanners need, in modules. */
  private static final int BORDER = 4;

  private static final String WHITE_ON_BLACK = "\033[97;40m";
  private static final String RESET = "\033[0m";

  /** Block characters, indexed by which halves are light: none, upper, lower, both. */
  private static final String BLOCKS = " \u2580\u2584\u2588";

  private QrText() {}

  /** Draws the text as a QR code. Without colours, assumes a dark background. */
  public static List<String> lines(String text, Colours colours) {
    QrCode code = QrCode.encodeText(text, QrCode.Ecc.LOW);
    List<String> lines = new ArrayList<>();
    for (int y = -BORDER; y < code.size + BORDER; y += 2) {
      StringBuilder line = new StringBuilder();
      for (int x = -BORDER; x < code.size + BORDER; x++) {
        line.append(
            BLOCKS.charAt((code.getModule(x, y) ? 0 : 1) + (code.getModule(x, y + 1) ? 0 : 2)));
      }
      lines.add(colours.enabled() ? WHITE_ON_BLACK + line + RESET : line.toString());
    }
    return lines;
  }
}
