package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.ActionName;

/** The actions of the finished tasks in which shared settings travel. No node runs them. */
public final class SettingsTasks {
  /** Announces a text and lists its parts. */
  public static final ActionName HEAD = new ActionName("swarm-settings");

  /** A part of a text, which means nothing to people. */
  public static final ActionName PART = new ActionName("swarm-settings-part");

  private SettingsTasks() {}

  public static boolean has(Body.Create create) {
    return create.action().equals(HEAD)
        || (create.action().equals(PART) && !InternalTasks.isTyped(create));
  }
}
