package io.echofield.swarmkit.app.calls;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.EffectiveSetting;
import io.echofield.swarmkit.app.Fault;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.app.node.NodeHost;
import io.echofield.swarmkit.app.node.SettingsSource;
import io.echofield.swarmkit.app.settings.explain.ClientKeyFaults;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.machine.Daemons;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers {@code agent.reload}: reads the configuration again, and restarts the node with it inside
 * the running process. Running scripts continue during a reload; any other action must finish
 * first. Thread-safe.
 */
final class AgentReload {
  private static final Logger LOG = LoggerFactory.getLogger(AgentReload.class);

  /**
   * Maximum time that the call waits for a running action, which may itself have requested the
   * reload.
   */
  private static final long ACTION_WAIT_MILLIS = 3_000;

  private static final long POLL_MILLIS = 250;

  /** Settings that only a restart of the process can change. */
  private static final List<SettingKey<?>> RESTART_ONLY_KEYS =
      List.of(
          SettingKey.NODE_ID,
          SettingKey.DATA_DIR,
          SettingKey.HTTP_BIND,
          SettingKey.HTTP_PORT,
          SettingKey.HTTP_PAGE,
          SettingKey.HTTP_METRICS,
          SettingKey.LOG_LEVEL);

  private final NodeHost agent;

  /** Settings to apply once the running action has finished. Guarded by this object's monitor. */
  @GuardedBy("this")
  private Optional<SettingsResult.Loaded> pendingSettings = Optional.empty();

  AgentReload(NodeHost agent) {
    this.agent = agent;
  }

  synchronized Map<String, Object> reload(Arguments arguments) throws AgentException {
    SettingsResult.Loaded next = readSettings();
    SettingsResult.Loaded current = agent.loaded().orElseThrow();
    List<String> changed = changedKeys(current, next);
    requireReloadable(changed, current.settings(), next.settings());
    Row answer =
        Documents.of("agent.reload")
            .with("node", agent.name().text())
            .with("file", next.file().map(Path::toString).orElse(""))
            .with("changed", changed)
            .with(
                "notices",
                Stream.concat(next.notices().stream(), next.obstacles().stream()).toList());
    if (arguments.flag("check")) {
      return answer.with("state", "valid");
    }
    boolean wasWaiting = pendingSettings.isPresent();
    pendingSettings = Optional.empty();
    for (long waited = 0; waited < ACTION_WAIT_MILLIS; waited += POLL_MILLIS) {
      if (tryApply(next)) {
        return answer.with("state", "applied");
      }
      pause();
    }
    pendingSettings = Optional.of(next);
    if (!wasWaiting) {
      Daemons.start("reload", this::applyLater);
    }
    return answer.with("state", "waiting");
  }

  private SettingsResult.Loaded readSettings() throws AgentException {
    SettingsResult result =
        agent
            .settingsSource()
            .map(SettingsSource::read)
            .orElseThrow(() ->
                new AgentException(
                    Exit.FAILED,
                    "another program started this node, so it cannot read its settings again",
                    "restart that program"));
    if (result instanceof SettingsResult.Faulty faulty) {
      throw configError(faulty.faults());
    }
    SettingsResult.Loaded loaded = (SettingsResult.Loaded) result;
    List<Fault> faults = ClientKeyFaults.of(loaded.settings(), loaded.chosen());
    if (!faults.isEmpty()) {
      throw configError(faults);
    }
    return loaded;
  }

  private AgentException configError(List<Fault> faults) {
    String file =
        agent
            .loaded()
            .flatMap(SettingsResult.Loaded::file)
            .map(at -> " " + ShellWord.of(at))
            .orElse("");
    LOG.warn("reload=refused reason=\"{}\"", faults.getFirst().line());
    return new AgentException(
        Exit.CONFIG,
        faults.getFirst().line(),
        "the node keeps its settings; list all errors: echofield config check" + file);
  }

  private List<String> changedKeys(SettingsResult.Loaded current, SettingsResult.Loaded next) {
    // A join may have renamed the node since its settings were read.
    boolean keepsName = next.settings().nodeId().equals(agent.name());
    return Stream.concat(next.chosen().keySet().stream(), current.chosen().keySet().stream())
        .distinct()
        .filter(key -> !(keepsName && key.equals(SettingKey.NODE_ID.name())))
        .filter(key -> !value(current, key).equals(value(next, key)))
        .toList();
  }

  private static Optional<String> value(SettingsResult.Loaded loaded, String key) {
    return Optional.ofNullable(loaded.chosen().get(key)).map(EffectiveSetting::value);
  }

  private static void requireReloadable(List<String> changed, Settings current, Settings next)
      throws AgentException {
    List<String> keys = new ArrayList<>(RESTART_ONLY_KEYS.stream().map(SettingKey::name).toList());
    if (current.tools().page().isPresent() && current.tools().pageTls() != next.tools().pageTls()) {
      keys.add(SettingKey.HTTP_INSECURE.name());
    }
    keys.retainAll(changed);
    if (!keys.isEmpty()) {
      throw new AgentException(
          Exit.CONFIG,
          "a reload cannot change " + String.join(", ", keys) + ", so the node keeps all settings",
          "restart the agent; for the service: sudo systemctl restart echofield");
    }
  }

  /**
   * Restarts the node with new settings. Returns false if an action is still running; no further
   * action starts in the meantime.
   */
  private boolean tryApply(SettingsResult.Loaded next) throws AgentException {
    AgentNode node = agent.node();
    node.jobs().hold().begin();
    if (node.isRunningAction()) {
      return false;
    }
    try {
      agent.restartWith(node, next);
    } catch (AgentException e) {
      throw new AgentException(
          e.exit(), "the node keeps its earlier settings: " + e.getMessage(), e.next(), e);
    }
    LOG.info("reload=applied file={}", next.file().map(Path::toString).orElse("none"));
    return true;
  }

  private void applyLater() {
    try {
      while (!agent.isClosed() && isPendingAfterRetry()) {
        pause();
      }
    } catch (AgentException e) {
      LOG.warn("reload=failed reason=\"{}\"", e.getMessage());
    }
  }

  private synchronized boolean isPendingAfterRetry() throws AgentException {
    Optional<SettingsResult.Loaded> next = pendingSettings;
    pendingSettings = Optional.empty();
    if (next.isPresent() && !tryApply(next.get())) {
      pendingSettings = next;
    }
    return pendingSettings.isPresent();
  }

  private static void pause() throws AgentException {
    try {
      Thread.sleep(POLL_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AgentException(Exit.UNAVAILABLE, "the agent is stopping", "start it again", e);
    }
  }
}
