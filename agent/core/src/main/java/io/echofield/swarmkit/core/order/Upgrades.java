package io.echofield.swarmkit.core.order;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.TaskView;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What all nodes know about the order that installs signed packages (G-7). Pure. */
public final class Upgrades {
  public static final ActionName ACTION = new ActionName("upgrade");

  /** Where operators put the packages. */
  public static final String FOLDER = "/var/lib/echofield/upgrades";

  public static final String PACKAGE = "echofield";

  /** Begins the order's help. The installed packages follow; in release 3775dedd, the folder. */
  public static final String HELP = "installs the signed packages ";

  private static final String ON_TRIAL = " has started and is on trial";

  /** The result of the script of release 3775dedd, which succeeds as soon as apt does. */
  private static final Pattern INSTALLED = Pattern.compile("EchoField (\\S+) is installed\\s*\\z");

  /** The time and the commit at the end of a package's version. */
  private static final Pattern BUILD = Pattern.compile("[~+][0-9]{14}\\.(\\w{7,8})");

  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}(?:\\.[0-9]{1,9}){2}");

  private Upgrades() {}

  /** Returns the order's help on a machine with these packages. */
  public static String help(List<String> packages) {
    return HELP + String.join(", ", packages);
  }

  /** Returns the packages in {@link #help}; none if it names none. */
  public static List<String> packages(String help) {
    return help.startsWith(HELP + PACKAGE)
        ? List.of(help.substring(HELP.length()).split(", ", -1))
        : List.of();
  }

  /** Returns the note by which a new version says that its trial has begun. */
  public static String trialNote(String version) {
    return version + ON_TRIAL;
  }

  /** Whether a task has a {@link #trialNote}. */
  public static boolean isOnTrial(TaskView task) {
    return task.remarks().stream()
        .anyMatch(one -> one.body() instanceof Body.Note note && note.text().endsWith(ON_TRIAL));
  }

  /** Returns the package's version in a result, unless the machine has checked that it runs. */
  public static Optional<String> uncheckedVersion(String result) {
    return Optional.of(INSTALLED.matcher(result))
        .filter(Matcher::find)
        .map(found -> found.group(1));
  }

  /** Whether the help of an action {@code upgrade} shows that it is a script of the owner. */
  public static boolean isOwnersScript(String help) {
    return !help.isEmpty() && !help.startsWith(HELP); // a full profile drops the help
  }

  /** Returns the version that a program of this package reports; empty unless a commit has it. */
  public static Optional<String> programVersion(String packageVersion) {
    Matcher build = BUILD.matcher(packageVersion);
    return build.find() && !packageVersion.endsWith(".changed")
        ? Optional.of(
            packageVersion.substring(0, build.start())
                + (build.group().startsWith("~") ? "-dev+" : "+")
                + build.group(1))
        : Optional.empty();
  }

  /** Whether a package has a lower release number than a program. Commits have no order. */
  public static boolean isOlder(String packageVersion, String programVersion) {
    Matcher one = NUMBER.matcher(packageVersion);
    Matcher other = NUMBER.matcher(programVersion);
    return one.lookingAt() && other.lookingAt() && Arrays.compare(parts(one), parts(other)) < 0;
  }

  private static int[] parts(Matcher number) {
    return Stream.of(number.group().split("\\.", -1)).mapToInt(Integer::parseInt).toArray();
  }

  /** Whether a program's version shows that it is not from this package; false if it is empty. */
  public static boolean isOtherBuild(String programVersion, String packageVersion) {
    Matcher build = BUILD.matcher(packageVersion);
    if (programVersion.isEmpty() || !build.find()) {
      return false;
    }
    // Builds up to 3775dedd report no commit.
    return programVersion.contains("+")
        ? !programVersion.contains("+" + build.group(1))
        : !packageVersion.startsWith(programVersion.replace("-dev", ""));
  }
}
