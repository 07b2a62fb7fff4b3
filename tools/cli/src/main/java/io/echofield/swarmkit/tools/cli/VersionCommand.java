package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.app.folder.ProgramVersion;
import java.util.List;
import picocli.CommandLine.Command;

@Command(
    customSynopsis = "echofield version [-o json]",
    description = "Prints the versions of EchoField and Java.",
    footer = {"  echofield version", "  echofield --version    the same"})
public final class VersionCommand extends Subcommand {

  /**
   * Returns the version of this build; {@code unknown} when the program runs from loose classes.
   */
  public static String version() {
    return ProgramVersion.text().isEmpty() ? "unknown" : ProgramVersion.text();
  }

  @Override
  public Integer call() {
    String java = System.getProperty("java.version");
    String platform = System.getProperty("os.name") + " " + System.getProperty("os.arch");
    Row document =
        Documents.of("version")
            .with("version", version())
            .with("java", java)
            .with("platform", platform);
    String line = "echofield %s (Java %s, %s)".formatted(version(), java, platform);
    return print(document.ok(), (doc, colours, now) -> List.of(line));
  }
}
