package io.echofield.swarmkit.remedy;

import io.echofield.swarmkit.core.id.ActionName;

/** What the consent {@code upgrades} allows: one order, and puts into one folder (G-7). */
public final class UpgradeConsent {
  public static final ActionName ACTION = new ActionName("upgrade");

  /** Where operators put the packages. */
  public static final String FOLDER = "/var/lib/echofield/upgrades";

  /** The consent as advice writes it after {@code config accept}. */
  public static final String WORD = "upgrades=KEY";

  private UpgradeConsent() {}
}
