package io.echofield.swarmkit.tools.cli.config;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.node.NodeHealth;
import io.echofield.swarmkit.api.node.ReadingRow;
import io.echofield.swarmkit.app.EffectiveSetting;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.RunningAgent;
import io.echofield.swarmkit.app.RunningAgents;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.node.LocalChecks;
import io.echofield.swarmkit.app.settings.explain.RuleEvaluation;
import io.echofield.swarmkit.check.CheckFault;
import io.echofield.swarmkit.check.host.HostChecks;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.feature.shared.SharedText;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.tools.cli.status.ChecksOnce;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.TimeText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * The latest health readings of this machine, for evaluating the rules of a configuration file.
 *
 * @param evaluation evaluates rules against the readings; empty if there are no readings
 * @param sourceNode the node whose agent took them; empty if they were taken here
 * @param note tells the user where the readings come from, or how to get them; may be empty
 */
record LatestReadings(
    Optional<RuleEvaluation> evaluation, Optional<String> sourceNode, String note) {
  static final LatestReadings NONE =
      new LatestReadings(
          Optional.empty(),
          Optional.empty(),
          "To see which rules are true now, add --now: it runs the checks once.");

  /** Timeout for each call. Short, so that an unresponsive agent does not delay the command. */
  private static final int CALL_MILLIS_MAX = 3_000;

  /** Time limit for the search. No further agent is queried after it. */
  private static final long SEARCH_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

  private static final List<String> RULE_KEY_PREFIXES = List.of("health.checks.", "remediation.");

  /** Runs the checks of the configuration once. */
  static LatestReadings runChecks(SettingsResult.Loaded loaded, int timeoutMillis) {
    Path folder = FileErrors.nearestFolder(loaded.settings().dataDir());
    ChecksOnce once = ChecksOnce.run(LocalChecks.all(folder, loaded.settings()), timeoutMillis);
    Map<String, String> reasonByCheck = new TreeMap<>();
    once.errorByCheck().forEach((check, why) -> reasonByCheck.put(check, "failed: " + why));
    return new LatestReadings(
        Optional.of(
            new RuleEvaluation(loaded.settings().checks().named(), once.findings(), reasonByCheck)),
        Optional.empty(),
        "");
  }

  /** Returns the readings of the running agent that uses the same file. Runs no checks. */
  static LatestReadings ofAgent(SettingsResult.Loaded loaded) {
    return fromAgent(loaded, (calls, settings) -> readings(calls, settings, loaded)).orElse(NONE);
  }

  /** Returns the shared texts of the running agent that uses the same file; empty if none does. */
  static Optional<List<SharedText>> sharedTexts(SettingsResult.Loaded loaded) {
    return fromAgent(
        loaded, (calls, settings) -> Optional.of(SharedText.of(settings.document().get("shared"))));
  }

  /**
   * Runs a query on the agent that uses the same file, passing it that agent's {@code config.show}
   * answer.
   */
  private static <T> Optional<T> fromAgent(
      SettingsResult.Loaded loaded, BiFunction<AgentCalls, ApiAnswer, Optional<T>> query) {
    RunningAgents known = RunningAgents.of(Surroundings.ofThisProcess());
    Set<RunningAgent> agents =
        new LinkedHashSet<>(known.find(Optional.empty(), Optional.of(loaded.settings().dataDir())));
    if (loaded.file().isPresent()) {
      // Try all agents, because command-line options may override the file's data folder.
      agents.addAll(known.list());
    }
    long startNanos = System.nanoTime();
    return agents.stream()
        .takeWhile(agent -> System.nanoTime() - startNanos < SEARCH_NANOS_MAX)
        .flatMap(agent -> queryAgent(agent, loaded, query).stream())
        .findFirst();
  }

  /** Runs the query on one agent; empty if the agent uses another file. */
  private static <T> Optional<T> queryAgent(
      RunningAgent agent,
      SettingsResult.Loaded loaded,
      BiFunction<AgentCalls, ApiAnswer, Optional<T>> query) {
    try (AgentCalls calls = agent.calls(CALL_MILLIS_MAX)) {
      ApiAnswer settings = calls.call("config.show", Map.of("effective", false));
      return settings.isError()
              || !isSameFile(loaded.file(), AnswerFields.of(settings).text("file"))
          ? Optional.empty()
          : query.apply(calls, settings);
    } catch (IOException e) {
      return Optional.empty(); // The agent has just exited, or denies this user access.
    }
  }

  /** Returns the agent's readings; empty if it has none yet. */
  private static Optional<LatestReadings> readings(
      AgentCalls calls, ApiAnswer settings, SettingsResult.Loaded loaded) {
    ApiAnswer answer = calls.call("health.show", Map.of());
    NodeHealth health = AnswerFields.of(answer).as(NodeHealth.class);
    if (answer.isError() || health.time().isEmpty()) {
      return Optional.empty();
    }
    SortedMap<String, String> agentSettings = new TreeMap<>();
    AnswerFields.of(settings)
        .docs("settings")
        .forEach(one -> agentSettings.put(one.text("setting"), one.text("value")));
    String node = health.node();
    String age = TimeText.age(health.time().orElse(""), Instant.now());
    // The age is unknown if the machine's clock was not set.
    String note =
        "Based on the readings of " + node + (age.equals("-") ? "." : ", " + age + " ago.");
    boolean isEdited = !ruleSettings(agentSettings).equals(ruleSettings(explicitSettings(loaded)));
    return Optional.of(
        new LatestReadings(
            Optional.of(
                new RuleEvaluation(
                    loaded.settings().checks().named(),
                    findings(health),
                    missingReadingReasons(loaded, agentSettings, health))),
            Optional.of(node),
            isEdited
                ? note
                    + " It still uses the previous version of the file; restart it to"
                    + " apply changes."
                : note));
  }

  private static boolean isSameFile(Optional<Path> file, String other) {
    try {
      return file.isEmpty()
          ? other.isEmpty()
          : !other.isEmpty() && Files.isSameFile(file.get(), Path.of(other));
    } catch (IOException e) {
      return false; // The agent's file no longer exists.
    }
  }

  /** Returns the non-default settings, formatted as by {@code config show}. */
  private static SortedMap<String, String> explicitSettings(SettingsResult.Loaded loaded) {
    SortedMap<String, String> given = new TreeMap<>();
    for (Map.Entry<String, EffectiveSetting> one : loaded.chosen().entrySet()) {
      if (one.getValue().origin().kind() != Origin.Kind.DEFAULT) {
        given.put(one.getKey(), one.getValue().value());
      }
    }
    return given;
  }

  private static SortedMap<String, String> ruleSettings(SortedMap<String, String> settings) {
    SortedMap<String, String> some = new TreeMap<>(settings);
    some.keySet().removeIf(key -> RULE_KEY_PREFIXES.stream().noneMatch(key::startsWith));
    return some;
  }

  /** Returns, by check name, why a check has no usable readings. */
  private static Map<String, String> missingReadingReasons(
      SettingsResult.Loaded loaded, SortedMap<String, String> agentSettings, NodeHealth health) {
    Map<String, String> reasonByCheck = new LinkedHashMap<>();
    for (String fault : health.faults().orElse(List.of())) {
      CheckFault.read(fault)
          .ifPresent(read -> reasonByCheck.put(read.check(), "failed: " + read.why()));
    }
    SortedMap<String, String> given = explicitSettings(loaded);
    for (NamedCheck check : loaded.settings().checks().named()) {
      String key = HostChecks.keyOf(check);
      if (!String.valueOf(given.get(key)).equals(agentSettings.get(key))) {
        reasonByCheck.put(check.name(), "is new or changed; --now runs it");
      }
    }
    return reasonByCheck;
  }

  private static Findings findings(NodeHealth health) {
    SortedMap<String, String> reasons = new TreeMap<>();
    for (ReadingRow row : health.readingsAndDetails()) {
      row.reason().ifPresent(reason -> reasons.put(row.name(), reason));
    }
    return new Findings(readings(health.readings()), readings(health.details()), reasons);
  }

  private static List<Reading> readings(List<ReadingRow> rows) {
    return rows.stream().map(row -> new Reading(row.name(), row.milli(), HealthState.OK)).toList();
  }
}
