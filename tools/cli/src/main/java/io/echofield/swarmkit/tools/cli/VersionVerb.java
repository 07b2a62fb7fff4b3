package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;

@Command(
    customSynopsis = "echofield version [-o json]",
    description = "Prints the version of this program, and the Java that runs it.",
    footer = {"  echofield version", "  echofield --version    the same"})
public final class VersionVerb extends Subcommand {

  /**
   * Returns the version of this build; {@code unknown} when the program runs from loose classes.
   */
  public static String version() {
    return Optional.ofNullable(VersionVerb.class.getPackage().getImplementationVersion())
        .orElse("unknown");
  }

  @Override
  public Integer call() {
    Map<String, Object> document = Answers.document("version");
    document.put("version", version());
    document.put("java", System.getProperty("java.version"));
    document.put("platform", System.getProperty("os.name") + " " + System.getProperty("os.arch"));
    return print(
        new ApiAnswer(Exit.OK, document),
        (doc, paint, now) ->
            List.of(
                "echofield %s (Java %s, %s)"
                    .formatted(doc.text("version"), doc.text("java"), doc.text("platform"))));
  }
}
