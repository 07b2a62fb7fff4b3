package io.echofield.swarmkit.app.settings.value;

import io.echofield.swarmkit.core.node.context.NodeSettings;

/** Limits that options and files share. A value beyond a limit is a fault. */
public final class Bounds {
  /** Faster cycles would only measure themselves. */
  public static final long INTERVAL_MILLIS_MIN = 100;

  public static final long INTERVAL_MILLIS_MAX = 86_400_000;
  public static final long MAX_AGE_MILLIS_MIN = 1_000;

  /** One year. */
  public static final long MAX_AGE_MILLIS_MAX = 31_536_000_000L;

  /** Shorter ones would be lost by a pause of the machine. */
  static final long LEASE_MILLIS_MIN = 1_000;

  static final long LEASE_MILLIS_MAX = NodeSettings.LEASE_MILLIS_MAX;

  /** Each notice goes to all destinations. */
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
  public static final int HOLDS_MAX = 16;

  private Bounds() {}
}
