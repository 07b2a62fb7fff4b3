package io.echofield.swarmkit.remedy;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.node.SupersededUpgrades;

/**
 * The permissions granted by the {@code upgrades} consent: running the upgrade action and uploading
 * files to the upgrade folder (G-7).
 */
public final class UpgradeConsent {
  public static final ActionName ACTION = SupersededUpgrades.ACTION;

  /** The folder to which operators upload packages. */
  public static final String FOLDER = "/var/lib/echofield/upgrades";

  /** The argument of {@code config accept} that grants this consent, as shown in hints. */
  public static final String WORD = "upgrades=KEY";

  private UpgradeConsent() {}
}
