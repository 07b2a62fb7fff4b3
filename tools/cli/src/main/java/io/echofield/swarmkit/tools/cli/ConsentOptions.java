package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.settings.Consent;
import io.echofield.swarmkit.app.settings.ConsentFile;
import io.echofield.swarmkit.core.text.ShellWord;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/**
 * The options with which a machine joins or creates a swarm, and which an invitation prints for it.
 */
public final class ConsentOptions {
  @Option(
      names = "--accept",
      paramLabel = "WHAT",
      description =
          "what operators may do on the machine: manage, or orders, scripts, nearby,"
              + " repairs=SERVICE, logs=SERVICE, files=FOLDER, upgrades=KEY")
  private List<String> words = new ArrayList<>();

  @Option(
      names = "--label",
      paramLabel = "KEY=VALUE",
      description = "set a label on the machine; may be repeated")
  private List<String> labels = new ArrayList<>();

  public boolean isEmpty() {
    return words.isEmpty() && labels.isEmpty();
  }

  /** Returns what is stored after a join. {@code --accept} names all that is accepted. */
  public ConsentFile.Content over(ConsentFile.Content before) {
    try {
      Consent consent = words.isEmpty() ? before.consent() : Consent.parse(words);
      return new ConsentFile.Content(consent, before.labels()).withLabels(labels);
    } catch (IllegalArgumentException e) {
      throw new Failure(Exit.USAGE, e.getMessage(), "", e);
    }
  }

  /**
   * Checks the options.
   *
   * @throws Failure if one is wrong
   */
  public void check() {
    ConsentFile.Content unused = alone();
  }

  /** Returns the consent and labels that these options name. */
  public ConsentFile.Content alone() {
    return over(new ConsentFile.Content(Consent.NONE, new TreeMap<>()));
  }

  /** Returns a command with these options, which the service takes only from root. */
  public String addTo(String command) {
    StringBuilder line = new StringBuilder(isEmpty() ? "" : "sudo ").append(command);
    words.forEach(word -> line.append(" --accept ").append(ShellWord.of(word)));
    labels.forEach(label -> line.append(" --label ").append(ShellWord.of(label)));
    return line.toString();
  }
}
