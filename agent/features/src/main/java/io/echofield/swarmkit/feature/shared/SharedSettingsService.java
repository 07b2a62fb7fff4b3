package io.echofield.swarmkit.feature.shared;

import io.echofield.swarmkit.api.NodeAnswers;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.record.MemberAnswer;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.feature.FeatureContext;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the newest usable shared settings to a running node, and reports the outcome to the
 * operators.
 *
 * <p>New settings are on trial until the node completes a health cycle with them. Each attempt is
 * recorded on disk beforehand. If the process dies during a trial, the next process starts with the
 * old settings and retries once, since the cause may have been a power cut. {@link RolloutStep}
 * decides which files are tried together.
 */
public final class SharedSettingsService implements LedgerWatch.Job, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SharedSettingsService.class);
  private static final int TRIES_MAX = 2;

  /** Maximum duration of a trial. A health cycle gives its checks 20 s. */
  private static final long TRIAL_SECONDS_MAX = 25;

  private static final long TRIAL_POLL_MILLIS = 100;

  // Set at construction.
  private final FeatureContext context;
  private final NodeDriver driver;
  private final NodeClient client;
  private final NodeConfiguration configuration;
  private final LedgerWatch watch;

  // Confined to the LedgerWatch thread.
  private final Map<String, String> failureById = new TreeMap<>();
  private final Set<String> failedTogether = new TreeSet<>();
  private final Map<TaskKey, MemberAnswer> sentAnswers = new TreeMap<>();
  private final Set<TaskKey> loggedRollouts = new TreeSet<>();
  private boolean lacksScripts;

  // Accessed from any thread.
  private volatile SharedFile stored;
  private volatile boolean onTrial;
  private volatile List<SharedText> activeTexts;
  private volatile List<Reason> problems = List.of();

  /** Creates the service without starting it. */
  SharedSettingsService(
      FeatureContext context, NodeConfiguration configuration, ScriptWait scriptWait) {
    this.context = context;
    this.configuration = configuration;
    this.stored = SharedFile.read(context.dataDir());
    this.activeTexts = stored.texts();
    this.driver = context.driver();
    this.client = new NodeClient(driver);
    this.watch = new LedgerWatch(driver, this, scriptWait);
    scriptWait.onWaiting(watch::pollSoon);
  }

  /** Starts watching the ledger. */
  public void start() {
    driver.addHook(watch);
  }

  /** Returns a problem for each settings file that this machine refuses or a later member lacks. */
  public List<Reason> problems() {
    return problems;
  }

  @Override
  public boolean lacksScripts() {
    return lacksScripts;
  }

  @Override
  public boolean run() throws IOException, InterruptedException {
    lacksScripts = false;
    SharedVersions versions = SharedVersions.read(client);
    versions.ignored().stream()
        .filter(share -> loggedRollouts.add(share.key()))
        .forEach(this::logIgnored);
    SortedMap<Rollout, SharedText> wanted = new TreeMap<>(Rollout.BY_PRECEDENCE);
    Map<Rollout, MemberAnswer> answers = new LinkedHashMap<>();
    for (List<Rollout> shares : versions.byLabel().values()) {
      if (Rollout.matches(
          shares.getFirst().label(), context.name().text(), configuration.labels())) {
        choose(shares, wanted, answers);
      }
    }
    List<LaterMembers> later =
        client.query(node ->
            node.ledger().isOperator(node.self()) ? LaterMembers.find(node, versions) : List.of());
    problems =
        Stream.concat(
                answers.entrySet().stream().map(SharedSettingsService::problem),
                later.stream().map(LaterMembers::problem))
            .toList();
    List<SharedText> texts =
        wanted.values().stream().filter(text -> !text.yaml().isEmpty()).toList();
    boolean same = texts.equals(stored.texts()) && texts.equals(activeTexts);
    if (!same && NodeAnswers.await(driver.isRunningAction())) {
      MemberAnswer waits =
          new MemberAnswer(MemberAnswer.State.WAITING, "an action is still running");
      // Skip settings that are already applied, including a stop whose label has no active
      // settings.
      wanted
          .values()
          .removeIf(text ->
              activeTexts.contains(text)
                  || (text.yaml().isEmpty()
                      && activeTexts.stream().noneMatch(one -> one.label().equals(text.label()))));
      wanted.keySet().forEach(share -> answers.put(share, waits));
      var _ = sendAnswers(answers);
      return false;
    } else if (!same && !runTrial(texts)) {
      return false;
    }
    if (!wanted.isEmpty()) {
      Map<SharedText, List<String>> all = configuration.remarks(texts);
      wanted.forEach((share, text) ->
          answers.put(
              share,
              RolloutRemarks.applied(
                  share.newerLines().isPresent(), all.getOrDefault(text, List.of()))));
    }
    ExpectedPresence.announce(versions, configuration, client);
    return sendAnswers(answers);
  }

  /**
   * Selects the latest usable settings for a label. Records a refusal if the very latest are
   * unusable.
   */
  private void choose(
      List<Rollout> shares, Map<Rollout, SharedText> wanted, Map<Rollout, MemberAnswer> refused) {
    for (Rollout share : shares) {
      Optional<Decoded<SharedContent>> read = client.query(share::content);
      if (read.isEmpty()) {
        lacksScripts |= share.scripts().isPresent();
        continue;
      }
      SharedContent content = read.get().fold(good -> good, reason -> SharedContent.NONE);
      String operatorName = client.query(swarm -> swarm.nameOf(share.author()));
      SharedText text =
          new SharedText(
              share.key().toString(),
              share.number(),
              share.label(),
              operatorName,
              content.yaml(),
              content.scripts());
      Optional<String> fault = read.get().fold(good -> refusalReason(text), Optional::of);
      if (fault.isEmpty()) {
        wanted.put(share, text);
        return;
      } else if (share.equals(shares.getFirst())) {
        refused.put(share, new MemberAnswer(MemberAnswer.State.REFUSED, fault.get()));
      }
    }
  }

  private Optional<String> refusalReason(SharedText text) {
    if (failureById.containsKey(text.id())) {
      return Optional.of("the agent cannot run with them: " + failureById.get(text.id()));
    }
    return stored.unfinishedTrials().getOrDefault(text.id(), 0) >= TRIES_MAX
        ? Optional.of("the agent ended twice while it tried them")
        : configuration.firstError(text);
  }

  /**
   * Tries one step towards the wanted settings. Returns whether all of them are now applied and
   * saved.
   */
  private boolean runTrial(List<SharedText> wanted) throws IOException, InterruptedException {
    SharedFile before = stored;
    RolloutStep trial = RolloutStep.next(before.texts(), wanted, this::hasFailed);
    List<SharedText> texts = trial.texts();
    SortedMap<String, Integer> tries = new TreeMap<>(before.unfinishedTrials());
    trial.suspects().forEach(text -> tries.merge(text.id(), 1, Integer::sum));
    new SharedFile(before.texts(), tries).write(context.dataDir());
    onTrial = true;
    boolean used = tryApply(trial);
    activeTexts = used ? texts : activeTexts;
    // Throws if the node has ended with an error, so that the trial counts as failed.
    awaitCycle();
    if (used) {
      trial.suspects().forEach(text -> tries.remove(text.id()));
      LOG.info("shared-settings=applied texts={}", texts.stream().map(SharedText::source).toList());
    }
    SharedFile after = used ? new SharedFile(texts, tries) : before;
    after.write(context.dataDir());
    stored = after;
    onTrial = false;
    return used && texts.equals(wanted);
  }

  private boolean hasFailed(SharedText text) {
    return stored.unfinishedTrials().containsKey(text.id()) || failedTogether.contains(text.id());
  }

  private boolean tryApply(RolloutStep trial) {
    try {
      return configuration.apply(trial.texts());
    } catch (NodeConfiguration.UnusableSettingsException e) {
      LOG.warn("shared-settings=not-applied reason=\"{}\"", String.valueOf(e.getCause()));
      if (trial.suspects().size() == 1) {
        failureById.put(trial.suspects().getFirst().id(), e.getMessage());
      } else {
        trial.suspects().forEach(text -> failedTogether.add(text.id()));
      }
      return false;
    }
  }

  private void awaitCycle() throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TRIAL_SECONDS_MAX);
    while (!client.query(SwarmNode::hasChecked) && System.nanoTime() < end) {
      Thread.sleep(TRIAL_POLL_MILLIS);
    }
  }

  /** Writes the answers that the ledger does not have yet; returns false if it could not. */
  private boolean sendAnswers(Map<Rollout, MemberAnswer> answers) {
    for (Map.Entry<Rollout, MemberAnswer> each : answers.entrySet()) {
      TaskKey share = each.getKey().key();
      MemberAnswer answer = RolloutRemarks.truncate(each.getValue());
      if (!answer.equals(sentAnswers.get(share)) && !answer.publish(share, client)) {
        return false;
      }
      sentAnswers.put(share, answer);
    }
    return true;
  }

  private static Reason problem(Map.Entry<Rollout, MemberAnswer> refused) {
    return SharedProblem.SHARED_SETTINGS_REFUSED
        .reason()
        .with("number", refused.getKey().number())
        .with("cause", refused.getValue().detail());
  }

  private void logIgnored(Rollout share) {
    String operatorName = client.query(swarm -> swarm.nameOf(share.author()));
    LOG.warn("shared-settings=ignored by={} reason=\"it is not an operator\"", operatorName);
  }

  @Override
  public void close() {
    watch.close();
    // A node that is stopped on purpose has not failed its trial.
    if (onTrial && !driver.ended().isDone()) {
      try {
        stored.write(context.dataDir());
      } catch (IOException e) {
        LOG.warn("shared-settings=not-kept reason=\"{}\"", e.toString());
      }
    }
  }
}
