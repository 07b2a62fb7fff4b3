package io.echofield.swarmkit.app.folder;

import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.machine.KernelFiles;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The version and build of this program, as reported by commands, beacons and health documents. */
public final class ProgramVersion {
  // Read once: an upgrade replaces the file while the old program still runs.
  private static final String BUILD = buildLine().strip();
  private static final String TEXT =
      of(ProgramVersion.class.getPackage().getImplementationVersion(), BUILD);

  private ProgramVersion() {}

  /**
   * Returns a semantic version with the commit, such as {@code 0.2.0-dev+1a2b3c4d}. A checksum
   * follows if the sources had uncommitted changes. A program that embeds the library knows no
   * commit, and the text is empty when run from a folder of classes.
   */
  public static String text() {
    return TEXT;
  }

  /** Returns the line that {@code lib/BUILD} had at the start; empty outside an installation. */
  public static String build() {
    return BUILD;
  }

  /**
   * Combines the manifest's version, which may be null, with the output of {@code
   * tools/lib/build-name.sh}.
   */
  static String of(String version, String buildLine) {
    if (version == null || !Message.Beacon.isVersion(version)) {
      return "";
    }
    String plain = version.replace("-SNAPSHOT", "-dev");
    Matcher build = Pattern.compile("\\S+ (\\w{7,8})\\S*(?: (\\w{4}))?").matcher(buildLine);
    if (!build.lookingAt()) {
      return plain;
    }
    String text =
        plain + "+" + build.group(1) + (build.group(2) == null ? "" : "." + build.group(2));
    // Nodes of all releases refuse a beacon with a longer version.
    return Message.Beacon.isVersion(text) ? text : plain;
  }

  private static String buildLine() {
    String home = System.getProperty("echofield.home");
    return home == null ? "" : KernelFiles.readAll(Path.of(home, "lib", "BUILD"));
  }
}
