package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.MachineChoice;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that select target machines, shared by all commands. */
public final class MachineOptions {
  @Option(names = "--all", description = "all machines of the swarm")
  private boolean all;

  @Option(
      names = "--on",
      paramLabel = "NODE",
      description = "one machine, or several: van-1,van-2 or 'van-*'; to exclude one: '!van-3'")
  private List<String> namePatterns = new ArrayList<>();

  @Option(
      names = "--label",
      paramLabel = "KEY=VALUE",
      description = "only machines with this label; may be repeated")
  private Map<String, String> labels = new LinkedHashMap<>();

  /** Adds machines that were given as a positional parameter. */
  public void add(String names) {
    namePatterns.add(names);
  }

  /** Whether any of the options was typed. */
  public boolean isGiven() {
    return hasNames() || !labels.isEmpty();
  }

  /** Whether {@code --all} or {@code --on} was typed. */
  public boolean hasNames() {
    return all || !namePatterns.isEmpty();
  }

  /** Whether {@code --all}, a list or a pattern was typed. */
  public boolean isSeveral() {
    return hasNames() && MachineChoice.isSeveral(names());
  }

  /** Whether the options select exactly one machine by name, without labels. */
  public boolean isOne() {
    return hasNames() && !isSeveral() && labels.isEmpty();
  }

  public Map<String, String> labels() {
    return labels;
  }

  /** Returns the value of the call argument {@code on}. {@code --all} is sent as {@code *}. */
  public String names() {
    String typed = String.join(",", namePatterns);
    if (all
        && !namePatterns.isEmpty()
        && Stream.of(typed.split(",", -1)).anyMatch(name -> !name.startsWith("!"))) {
      throw new Failure(Exit.USAGE, "conflicting options", "use either --all or --on");
    }
    return namePatterns.isEmpty() ? "*" : typed;
  }

  /** Adds the arguments {@code on} and {@code labels} if their options were given. */
  public AgentRequest addTo(AgentRequest request) {
    return request
        .with("on", hasNames() ? names() : null)
        .withIf(!labels.isEmpty(), "labels", labels);
  }

  /**
   * Returns the names of the matching machines, and prints any that were skipped.
   *
   * @throws Failure if none matches
   */
  public List<String> match(Globals globals) {
    AnswerFields matched = addTo(new AgentRequest(globals, "node.match")).sendChecked();
    HintPrinter.notice(globals, matched);
    return matched.texts("nodes");
  }

  /**
   * Makes a request for the machines and prints its answer. With {@code --dry-run} it lists them.
   *
   * @param dryRunText what the request does, with {@code %s} for the machines
   */
  public int print(
      Globals globals,
      AgentRequest request,
      String dryRunText,
      String listField,
      AnswerFormatter formatter) {
    List<String> machines = match(globals);
    return globals.isDryRun()
        ? DryRun.print(globals, dryRunText.replace("%s", DryRun.formatCount(machines)), machines)
        : addTo(request).require(AgentRequirement.MANY_MACHINES).print(listField, formatter);
  }
}
