package io.echofield.swarmkit.feature.upgrade;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes and reads the sentences in which nodes exchange facts about upgrades (G-7, G-8). Their
 * words must not change.
 */
public final class UpgradeTexts {
  /** Prefix of the upgrade order's help text. The installed packages follow. */
  private static final String HELP = "installs the signed packages ";

  /** The result of an upgrade that had nothing to install, where systemd does not run the agent. */
  private static final Pattern INSTALLED = Pattern.compile("EchoField (\\S+) is installed\\s*\\z");

  private UpgradeTexts() {}

  /** Returns the order's help on a machine with these packages. */
  public static String help(List<String> packages) {
    return HELP + String.join(", ", packages);
  }

  /** Parses the package names from a {@link #help} text; empty if it lists no packages. */
  public static List<String> packages(String help) {
    return help.startsWith(HELP + UpgradeOrder.PACKAGE)
        ? List.of(help.substring(HELP.length()).split(", ", -1))
        : List.of();
  }

  /** Returns the note by which a new version says that its trial has begun. */
  static String trialNote(String version) {
    return version + " has started and is on trial";
  }

  /**
   * Returns the package version from an upgrade result; empty if the machine has already verified
   * that this version runs.
   */
  static Optional<String> uncheckedVersion(String result) {
    return Optional.of(INSTALLED.matcher(result))
        .filter(Matcher::find)
        .map(found -> found.group(1));
  }

  /** Whether the help text shows that an {@code upgrade} action is the owner's own script. */
  public static boolean isOwnersScript(String help) {
    // The help text is omitted when a node's profile reaches its size limit.
    return !help.isEmpty() && !isOrdersHelp(help);
  }

  /** Whether this is the help of the order that the package provides. */
  static boolean isOrdersHelp(String help) {
    return help.startsWith(HELP);
  }
}
