package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.ActionName;

/** The actions of the finished tasks that replicate shared settings. No node runs them. */
public final class SettingsTasks {
  /** Action of the task that announces a settings document and lists its parts. */
  public static final ActionName HEAD = new ActionName("swarm-settings");

  /** Action of a task that carries one part of a settings document. */
  public static final ActionName PART = new ActionName("swarm-settings-part");

  private SettingsTasks() {}

  public static boolean isSettingsTask(Body.Create create) {
    return create.action().equals(HEAD)
        || (create.action().equals(PART) && !InternalTasks.isTyped(create));
  }
}
