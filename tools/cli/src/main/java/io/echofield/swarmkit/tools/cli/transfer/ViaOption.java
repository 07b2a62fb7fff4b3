package io.echofield.swarmkit.tools.cli.transfer;

import io.echofield.swarmkit.feature.transfer.answers.FileCheck;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.HintPrinter;
import io.echofield.swarmkit.tools.show.Paragraph;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Option;

/** The option {@code --via} of commands that put files. */
public final class ViaOption {
  @Option(
      names = "--via",
      paramLabel = "VAN",
      description = "let this machine carry the files, even if it has never met their receiver")
  private String van;

  public boolean isGiven() {
    return van != null;
  }

  /** Returns the task parameter, if the option is given. */
  public Map<String, String> parameters() {
    return van == null ? Map.of() : Map.of(Transfer.VIA, van.toLowerCase(Locale.ROOT));
  }

  /**
   * Returns the metered machines whose cost the user must confirm. A van serves them for free,
   * unless {@code --yes} allows the link too.
   */
  public List<String> costly(Globals globals, List<String> metered) {
    return van == null || globals.isYes() ? metered : List.of();
  }

  /** Warns of the first station to which no carrier is known to go. */
  public static void warnOfMissingCarriers(Globals globals, FileCheck checked) {
    checked.machines().stream()
        .flatMap(one -> one.noCarrier().stream())
        .findFirst()
        .ifPresent(warning -> HintPrinter.print(globals, Paragraph.lines(warning)));
  }

  /** Warns if the van is known not to carry files. That may change before it leaves. */
  void warnOfObstacles(Globals globals, FileCheck checked) {
    if (van == null) {
      warnOfMissingCarriers(globals, checked);
      return;
    }
    FileCheck.Via via = checked.via().orElseThrow();
    if (!via.carries().orElse(true)) {
      HintPrinter.print(
          globals,
          Paragraph.lines(
              "As last reported, "
                  + via.node()
                  + " does not carry files. Type there: sudo echofield config accept carry"));
    }
  }
}
