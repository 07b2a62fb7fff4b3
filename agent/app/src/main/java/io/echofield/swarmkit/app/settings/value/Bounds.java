package io.echofield.swarmkit.app.settings.value;

import io.echofield.swarmkit.core.node.context.NodeSettings;

/** Limits that options and files share. A value beyond a limit is an error. */
public final class Bounds {
  /** Minimum interval of a cycle. Faster cycles would only measure their own load. */
  public static final long INTERVAL_MILLIS_MIN = 100;

  public static final long INTERVAL_MILLIS_MAX = 86_400_000;
  public static final long MAX_AGE_MILLIS_MIN = 1_000;

  /** Maximum of {@code sync.max_age}: one year. */
  public static final long MAX_AGE_MILLIS_MAX = 31_536_000_000L;

  /** Minimum lease duration. A shorter lease would expire during a brief pause of the machine. */
  static final long LEASE_MILLIS_MIN = 1_000;

  static final long LEASE_MILLIS_MAX = NodeSettings.LEASE_MILLIS_MAX;

  /** Maximum number of alert destinations. Each alert is sent to all of them. */
  public static final int DESTINATIONS_MAX = 16;

  public static final int TOPIC_ROOT_CHARACTERS = 8;
  public static final int CELL_CHARACTERS = 32;
  public static final int PEERS_MAX = 1_024;
  public static final int DIRECT_HOSTS_MAX = 256;
  public static final int LINKS_MAX = 16;
  public static final int LABELS_MAX = 16;
  public static final int LABEL_CHARACTERS_MAX = 64;
  public static final int SENSORS_MAX = 64;
  public static final int ACTIONS_MAX = 64;
  public static final int RULES_MAX = 64;
  public static final int HOLD_FILES_MAX = 16;

  private Bounds() {}
}
