package io.echofield.swarmkit.machine.process;

import io.echofield.swarmkit.machine.ThisUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The environment for user-supplied scripts and programs: the variables that cron sets, plus those
 * that {@code echofield} needs to find this node. Other variables are withheld because they may
 * hold secrets.
 */
final class ScriptEnvironment {
  /** Variables that scripts inherit, because they determine where a node registers itself. */
  private static final List<String> INHERITED_VARIABLES =
      List.of("XDG_RUNTIME_DIR", "ECHOFIELD_RUN");

  private static final String CLASS_ARCHIVE_VARIABLE = "ECHOFIELD_CLASS_ARCHIVE";

  /**
   * Command prefix that resets ignored signals; needs coreutils 8.31. The launcher and nohup ignore
   * signals, which a shell then cannot trap.
   */
  private static final List<String> RESET_SIGNALS_PREFIX =
      List.of("/usr/bin/env", "--default-signal");

  /**
   * Lazy holder that tests {@code env --default-signal} at the first script, so that a node without
   * scripts starts no process for it.
   */
  private static final class EnvSupport {
    static final boolean RESETS_SIGNALS = ProgramFile.succeeds(RESET_SIGNALS_PREFIX);
  }

  private ScriptEnvironment() {}

  /**
   * Returns the environment variables for a script.
   *
   * @param agentEnvironment the environment of this process
   */
  static Map<String, String> of(Map<String, String> agentEnvironment) {
    Map<String, String> variables = new TreeMap<>();
    variables.put(
        "HOME",
        ScriptHome.of(agentEnvironment)
            .map(home -> home.path().toString())
            .orElseGet(() -> home(agentEnvironment)));
    variables.put("LOGNAME", ThisUser.name());
    variables.put("USER", ThisUser.name());
    variables.put("SHELL", Interpreter.SHELL);
    variables.put("LANG", "C.UTF-8");
    String installation = System.getProperty("echofield.home");
    variables.put(
        "PATH", Program.SEARCH_PATH + (installation == null ? "" : ":" + installation + "/bin"));
    Path java = Path.of(System.getProperty("java.home"));
    if (!isDefaultJava(java)) {
      variables.put("JAVA_HOME", java.toString());
    }
    // Never create a class archive: that runs in the background and would be killed with the
    // script.
    variables.put(
        CLASS_ARCHIVE_VARIABLE,
        "off".equals(agentEnvironment.get(CLASS_ARCHIVE_VARIABLE)) ? "off" : "use");
    for (String name : INHERITED_VARIABLES) {
      if (!agentEnvironment.getOrDefault(name, "").isBlank()) {
        variables.put(name, Path.of(agentEnvironment.get(name)).toAbsolutePath().toString());
      }
    }
    Stream.of("TZ", "TZDIR")
        .filter(agentEnvironment::containsKey)
        .forEach(name -> variables.put(name, agentEnvironment.get(name)));
    return variables;
  }

  /** Wraps the command so that it starts with no signal ignored, if the machine supports it. */
  static List<String> withDefaultSignals(List<String> command) {
    return EnvSupport.RESETS_SIGNALS && !command.getFirst().contains("=")
        ? Stream.concat(RESET_SIGNALS_PREFIX.stream(), command.stream()).toList()
        : command;
  }

  /**
   * Returns this user's home. Ignores a {@code HOME} owned by another user: sudo may pass on the
   * caller's, whose files must not configure root's programs.
   */
  static String home(Map<String, String> agentEnvironment) {
    return Optional.ofNullable(agentEnvironment.get("HOME"))
        .filter(home -> home.startsWith("/") && ThisUser.owns(Path.of(home)))
        .or(() -> Optional.of(System.getProperty("user.home")).filter(home -> home.startsWith("/")))
        .orElse("/");
  }

  /**
   * Whether this JVM is the first {@code java} on the search path. {@code JAVA_HOME} is then left
   * unset, since a Java upgrade may remove that folder.
   */
  private static boolean isDefaultJava(Path java) {
    Optional<Path> first =
        Stream.of(Program.SEARCH_PATH.split(":"))
            .map(folder -> Path.of(folder, "java"))
            .filter(Files::isExecutable)
            .findFirst();
    try {
      return first.isPresent() && Files.isSameFile(first.get(), java.resolve("bin/java"));
    } catch (IOException e) {
      return true; // The running JVM has been uninstalled.
    }
  }
}
