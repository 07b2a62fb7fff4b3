package io.echofield.swarmkit.app.settings.explain;

import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.root.RootActions;
import io.echofield.swarmkit.check.host.LocalService;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.check.host.Plugin;
import io.echofield.swarmkit.check.host.ServiceProbe;
import io.echofield.swarmkit.machine.CommandLine;
import io.echofield.swarmkit.machine.KernelFiles;
import io.echofield.swarmkit.machine.RootFiles;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.machine.process.Program;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.host.ProgramHandler;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds programs that this user cannot run, and actions for which it lacks the permissions. */
final class ProgramPreflight {
  /** Parameters of actions that name a program. */
  private static final List<String> PROGRAM_PARAMETERS = List.of("command", "program", "mail");

  /** The Postfix helper that queues mail. It works only if its set-ID bit takes effect. */
  private static final Path POSTDROP = Path.of("/usr/sbin/postdrop");

  private static final List<String> SERVICE_MANAGERS =
      List.of("systemctl", "service", "invoke-rc.d");

  private static final int SET_USER_OR_GROUP = 06000;
  private static final Path STATUS = Path.of("/proc/self/status");

  private ProgramPreflight() {}

  /** Returns warnings by setting key. */
  static Map<String, String> warnings(Settings settings) {
    Map<String, String> lines = new LinkedHashMap<>();
    for (NamedCheck check : settings.checks().named()) {
      if (check.subject() instanceof LocalService service
          && service.probe() instanceof ServiceProbe.WrittenFile written
          && ThisUser.isExistenceUnknown(written.file())) {
        lines.put(
            "health.checks.service." + check.name(),
            "the check "
                + check.name()
                + " cannot run: "
                + ThisUser.name()
                + " may not see "
                + written.file());
      }
      if (check.subject() instanceof Plugin plugin) {
        checkExecutable(plugin.command().getFirst())
            .ifPresent(why ->
                lines.put(
                    "health.checks.plugin." + check.name(),
                    "the check " + check.name() + " cannot run: " + why));
      }
    }
    for (Action action : settings.remediation().actions()) {
      RootActions.unavailableReason(action)
          .or(() -> checkProgram(action))
          .ifPresent(why ->
              lines.put(
                  "remediation.actions." + action.name(), action.name() + " will fail: " + why));
    }
    return lines;
  }

  private static Optional<String> checkProgram(Action action) {
    if (ProgramHandler.isAsRoot(action.fixed())) {
      return CommandLine.parse(action.fixed().getOrDefault("command", ""))
          .fold(ProgramPreflight::checkRootOwnership, reason -> Optional.empty());
    }
    return PROGRAM_PARAMETERS.stream()
        .flatMap(name -> Stream.ofNullable(action.fixed().get(name)))
        .flatMap(
            text -> CommandLine.parse(text).fold(Stream::of, reason -> Stream.<CommandLine>of()))
        .flatMap(line ->
            checkExecutable(line.words().getFirst())
                .or(() -> checkPrivileges(action, line))
                .stream())
        .findFirst();
  }

  private static Optional<String> checkRootOwnership(CommandLine line) {
    try {
      RootFiles.checkCommand(line.words());
      return Optional.empty();
    } catch (AccessDeniedException e) {
      return Optional.empty(); // Only root can see the file, so it cannot be checked here.
    } catch (IOException e) {
      return Optional.of(e.getMessage());
    }
  }

  static Optional<String> checkExecutable(String program) {
    try {
      Program.check(program);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(e.getMessage());
    }
  }

  /** Returns a warning if an action's command needs privileges that this process lacks. */
  private static Optional<String> checkPrivileges(Action action, CommandLine line) {
    Path program = Path.of(line.words().getFirst());
    boolean isMail = action.fixed().containsKey("mail");
    if (hasNoNewPrivs() && (isSetuidOrSetgid(program) || (isMail && isSetuidOrSetgid(POSTDROP)))) {
      return Optional.of(
          program
              + " needs privileges that the service does not have; "
              + (isMail ? "use a webhook or a topic" : "write as: root"));
    }
    boolean manages =
        program.startsWith("/etc/init.d")
            || SERVICE_MANAGERS.contains(String.valueOf(program.getFileName()));
    return manages && !ThisUser.isRoot()
        ? Optional.of("only root may do that; write {restart: NAME}, or as: root")
        : Optional.empty();
  }

  private static boolean isSetuidOrSetgid(Path program) {
    try {
      return ((Integer) Files.getAttribute(program, "unix:mode") & SET_USER_OR_GROUP) != 0;
    } catch (IOException e) {
      return false; // The program is not installed.
    }
  }

  private static boolean hasNoNewPrivs() {
    return KernelFiles.readAll(STATUS).lines().anyMatch(line -> line.matches("NoNewPrivs:\\s*1"));
  }
}
