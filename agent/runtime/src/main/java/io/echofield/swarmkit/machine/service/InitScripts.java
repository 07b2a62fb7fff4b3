package io.echofield.swarmkit.machine.service;

import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.machine.process.ProcessTable;
import io.echofield.swarmkit.machine.process.Program;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Manages services that are run by a script in /etc/init.d.
 *
 * <p>If a service's process is known, no program is run. Otherwise the script is called with {@code
 * status}. Only the pid file distinguishes a crash from an intended stop: the script removes it,
 * whereas a killed service leaves it. The PID may since have been reused by another program, which
 * most scripts mistake for the service.
 */
final class InitScripts implements ServiceManager {
  private static final long START_MILLIS_MAX = TimeUnit.MINUTES.toMillis(2);

  /** Timeout for repeating a failed start to capture its output. */
  private static final long RERUN_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

  /**
   * Divisor that gives the share of the start timeout which is reserved for checking the result.
   */
  private static final int CHECK_TIME_DIVISOR = 8;

  private static final DateTimeFormatter TIME_FORMAT =
      DateTimeFormatter.ofPattern("HH:mm 'UTC'", Locale.ENGLISH).withZone(ZoneOffset.UTC);

  private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);

  private static final DateTimeFormatter DATE_TIME_FORMAT =
      DateTimeFormatter.ofPattern("d MMM HH:mm 'UTC'", Locale.ENGLISH).withZone(ZoneOffset.UTC);

  private final Path root;
  private final Path folder;
  private final boolean runsStatusCommand;

  private final LastProcesses lastProcesses;

  /**
   * The processes of services that this agent started and whose init scripts stayed in the
   * foreground. They are not tracked anywhere else.
   */
  private final LastProcesses foregroundProcesses;

  /** Facts about each script, so that it is read only once. */
  private final Map<String, CachedFacts> factsByName = new ConcurrentHashMap<>();

  private record CachedFacts(String fingerprint, InitScriptFacts facts) {}

  /**
   * Creates the manager. If {@code runsStatusCommand} is false, it never runs a script's {@code
   * status} command.
   */
  InitScripts(Path root, boolean runsStatusCommand) {
    this.root = root;
    this.runsStatusCommand = runsStatusCommand;
    this.folder = root.resolve("etc/init.d");
    this.lastProcesses = new LastProcesses(root, "echofield-services");
    this.foregroundProcesses = new LastProcesses(root, "echofield-foreground");
  }

  @Override
  public Optional<Service> status(String name, long deadlineNanos)
      throws IOException, InterruptedException {
    Path script = folder.resolve(name);
    if (!Files.isRegularFile(script) || !Files.isExecutable(script)) {
      return Optional.empty();
    }
    Service service = currentState(name, script, deadlineNanos);
    return Optional.of(
        service.state() != Service.State.RUNS && isScriptRunning(script, service)
            ? service(name, Service.State.STARTING, "its init script is running")
            : service);
  }

  /** Returns the state of the service, ignoring whether its script is running at the moment. */
  private Service currentState(String name, Path script, long deadlineNanos)
      throws IOException, InterruptedException {
    InitScriptFacts facts = facts(name, script);
    Service known = stateWithoutScript(name, facts);
    // Most scripts only check whether any process has the PID, even a zombie.
    if (isConclusive(known) || !facts.hasStatus() || isPidInUse(facts)) {
      return known;
    }
    if (!runsStatusCommand) {
      return known.state() == Service.State.UNREPORTED
          ? service(name, Service.State.UNKNOWN, "only its init script knows its state")
          : known;
    }
    Service scriptState = stateFromScript(known, script, deadlineNanos);
    // The service may have started in the meantime.
    Service again =
        scriptState.state() == Service.State.RUNS ? stateWithoutScript(name, facts) : scriptState;
    return isConclusive(again) ? again : scriptState;
  }

  /** Returns the service's state without running its init script. */
  private Service stateWithoutScript(String name, InitScriptFacts facts) throws IOException {
    Optional<PidFile> pidFile = pidFiles(facts).findFirst();
    return pidFile.isPresent()
        ? stateWithPidFile(name, pidFile.get(), facts)
        : stateWithoutPidFile(name, facts);
  }

  private static boolean isConclusive(Service service) {
    return service.state() == Service.State.UNKNOWN
        || (service.state() != Service.State.STOPPED && !service.pids().isEmpty());
  }

  private static boolean isPidInUse(InitScriptFacts facts) throws IOException {
    Optional<PidFile> pidFile = pidFiles(facts).findFirst();
    return pidFile.isPresent() && pidFile.get().process().isPresent();
  }

  private Service stateWithoutPidFile(String name, InitScriptFacts facts) {
    Optional<ProcessTable.Stat> main = foregroundProcesses.findAlive(name);
    if (main.isPresent()) {
      return runningService(name, main.get());
    }
    long likely = facts.namesPidFile() ? 1 : facts.pidFiles().size();
    if (facts.pidFiles().stream().limit(likely).anyMatch(ThisUser::isExistenceUnknown)) {
      return service(name, Service.State.UNKNOWN, "this user may not see its pid file");
    }
    return facts.namesPidFile()
        ? stoppedService(name, "it was stopped, no pid file")
        : service(
            name,
            Service.State.UNREPORTED,
            "its script has no status and no pid file: let start write /run/"
                + name
                + ".pid, and stop remove it");
  }

  /**
   * Returns the state reported by the init script's {@code status} command.
   *
   * @param pidFileState the state according to the pid file, if there is one
   */
  private Service stateFromScript(Service pidFileState, Path script, long deadlineNanos)
      throws IOException, InterruptedException {
    long now = System.nanoTime();
    // Use half of the remaining time, so that a hung script leaves time to probe the service.
    ScriptStatus status = ScriptStatus.query(script, now + (deadlineNanos - now) / 2);
    String name = pidFileState.name();
    boolean isUnseen = pidFileState.state() == Service.State.UNREPORTED;
    if (isUnseen && status.answer() == ScriptStatus.Answer.NONE) {
      throw new IOException(
          script + " status gave no answer" + Texts.afterColon(status.lastLine()));
    }
    return switch (status.answer()) {
      case NONE, SILENT ->
          isUnseen
              ? service(name, Service.State.RUNS, "its script reports that it runs")
              : pidFileState;
      case RUNNING ->
          new Service(
              name,
              pidFileState.kind(),
              Service.State.RUNS,
              pidFileState.pids(),
              0,
              status.messageOr(""));
      case STOPPED -> {
        if (pidFileState.state() != Service.State.DOWN) {
          yield stoppedService(name, status.messageOr("its script reports that it is stopped"));
        }
        yield status.lastLine().isEmpty()
            ? pidFileState
            : downService(name, "no process; " + status.messageOr(""));
      }
      case CRASHED -> downService(name, status.messageOr(""));
    };
  }

  @Override
  public List<String> names(long deadlineNanos) throws IOException {
    return FolderListing.orEmpty(folder).stream()
        .filter(Files::isRegularFile)
        .filter(Files::isExecutable)
        .map(script -> script.getFileName().toString())
        .toList();
  }

  @Override
  public String stop(String name, long deadlineNanos) throws IOException, InterruptedException {
    String remark = renameStalePidFiles(name);
    // Ignore a failure: the processes of a hung service are killed next.
    Program.launch(List.of(folder.resolve(name).toString(), "stop"), deadlineNanos);
    return remark;
  }

  @Override
  public String start(String name, long deadlineNanos) throws IOException, InterruptedException {
    Path script = folder.resolve(name);
    renameStalePidFiles(name);
    long startTime = System.nanoTime();
    long end = deadlineNanos - (deadlineNanos - startTime) / CHECK_TIME_DIVISOR;
    Program.Result ended = launch(name, script, startTime, deadlineNanos, end);
    if (ended.exit() != 0 && !ended.timedOut()) {
      Optional<String> words = captureStartError(name, script, end);
      if (words.isPresent()) {
        throw new IOException(startFailureMessage(script, ended) + Texts.afterColon(words.get()));
      }
      // The failure was transient, so start the service again.
      renameStalePidFiles(name);
      ended = launch(name, script, startTime, deadlineNanos, end);
    }
    if (ended.timedOut()) {
      throw new IOException(script + " start timed out and was killed");
    }
    if (ended.exit() != 0) {
      throw new IOException(startFailureMessage(script, ended));
    }
    return ended.stillRunning()
        ? "its start does not return: end the line that runs the program with &, or add -b to"
            + " start-stop-daemon"
        : "";
  }

  private Program.Result launch(
      String name, Path script, long startNanos, long deadlineNanos, long endNanos)
      throws IOException, InterruptedException {
    return Program.launch(
        List.of(script.toString(), "start"),
        pid -> isService(name, script, pid, startNanos, deadlineNanos),
        endNanos);
  }

  /**
   * Repeats a failed start to capture its output, and kills any process that it starts. The first
   * attempt's output was discarded, because the service would have inherited the pipe.
   *
   * @return the script's message, possibly an empty string; an empty Optional if the start does not
   *     fail again
   */
  private Optional<String> captureStartError(String name, Path script, long endNanos)
      throws IOException, InterruptedException {
    Service now = currentState(name, script, endNanos);
    if (now.state() == Service.State.RUNS) {
      return Optional.of(now.pids().isEmpty() ? now.reason() : "");
    }
    long soon = System.nanoTime() + RERUN_NANOS_MAX;
    Program.Result again =
        Program.run(List.of(script.toString(), "start"), soon - endNanos < 0 ? soon : endNanos);
    return again.exit() == 0 ? Optional.empty() : Optional.of(ScriptStatus.lastLine(again));
  }

  private static String startFailureMessage(Path script, Program.Result start) {
    return script + " start failed with exit code " + start.exit();
  }

  /** Whether a start command that has not returned is running the service in the foreground. */
  private boolean isService(String name, Path script, long pid, long startNanos, long deadlineNanos)
      throws IOException, InterruptedException {
    Service service = currentState(name, script, deadlineNanos);
    if (service.state() == Service.State.RUNS || service.state() == Service.State.DOWN) {
      return service.state() == Service.State.RUNS;
    }
    // Look for a long-lived child: a script that is merely waiting runs only short programs.
    long longMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos) / 2;
    boolean runs =
        ProcessTable.stats(ProcessTable.withDescendants(pid)).stream()
            .filter(process -> !process.isDead() && !process.name().equals("sleep"))
            .filter(process -> ProcessTable.ageMillis(process) > longMillis)
            .anyMatch(
                process -> !ProcessTable.arguments(process.pid()).contains(script.toString()));
    if (runs) {
      ProcessTable.stat(pid)
          .ifPresent(main -> foregroundProcesses.put(name, main, Optional.empty()));
    }
    return runs;
  }

  /**
   * Renames the stale pid file of a service, so that users can still find it but the script cannot.
   * Some scripts would kill whichever process now has the PID; others mistake a zombie for the
   * running service and start nothing.
   *
   * @return a note for the user; empty unless another program has reused the PID
   * @throws IOException if the file cannot be renamed; the script must then not be run
   */
  String renameStalePidFiles(String name) throws IOException {
    InitScriptFacts facts = facts(name, folder.resolve(name));
    Optional<PidFile> old = pidFiles(facts).findFirst();
    if (old.isEmpty() || !isStale(stateFromPidFile(name, old.get(), facts))) {
      return "";
    }
    Optional<Long> number = old.get().pid();
    boolean isTaken = old.get().process().filter(process -> !process.isDead()).isPresent();
    for (PidFile file : pidFiles(facts).toList()) {
      // Two paths may refer to the same file.
      if (Files.exists(file.path()) && file.pid().equals(number)) {
        move(file);
      }
    }
    return isTaken ? "its old pid file is " + renamedPath(old.get()) + " now" : "";
  }

  private static void move(PidFile file) throws IOException {
    try {
      Files.move(file.path(), renamedPath(file), StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      String path = file.path().toString();
      throw new IOException(
          path + " is old, but cannot be renamed; type: rm " + ShellWord.of(path), e);
    }
  }

  private static boolean isStale(Service service) {
    return service.state() == Service.State.DOWN && service.pids().isEmpty();
  }

  private static Path renamedPath(PidFile file) {
    return file.path().resolveSibling(file.path().getFileName() + ".old");
  }

  private InitScriptFacts facts(String name, Path script) throws IOException {
    Path defaults = root.resolve("etc/default").resolve(name);
    String fingerprint = fingerprint(script) + fingerprint(defaults);
    CachedFacts old = factsByName.get(name);
    if (old != null && old.fingerprint().equals(fingerprint)) {
      return old.facts();
    }
    StringBuilder text = new StringBuilder(Files.readString(script, StandardCharsets.ISO_8859_1));
    if (Files.isReadable(defaults)) {
      text.append('\n').append(Files.readString(defaults, StandardCharsets.ISO_8859_1));
    }
    InitScriptFacts facts = InitScriptFacts.parse(name, text.toString());
    factsByName.put(name, new CachedFacts(fingerprint, facts));
    return facts;
  }

  /** Returns a fingerprint made of the file's modification time and size. */
  private static String fingerprint(Path path) {
    File file = path.toFile();
    return file.lastModified() + ":" + file.length() + ";";
  }

  @Override
  public boolean reportsStopAsFailure(String name) throws IOException {
    return facts(name, folder.resolve(name)).leavesPidFile();
  }

  private static Stream<PidFile> pidFiles(InitScriptFacts facts) {
    return facts.pidFiles().stream().filter(Files::isRegularFile).map(PidFile::new);
  }

  private Service stateWithPidFile(String name, PidFile file, InitScriptFacts facts)
      throws IOException {
    Service service = stateFromPidFile(name, file, facts);
    if (!service.pids().isEmpty()) {
      ProcessTable.stat(service.pids().getFirst())
          .ifPresent(main -> lastProcesses.put(name, main, stableProgramName(main)));
      return service;
    }
    return lastProcesses.findAlive(name).map(main -> runningService(name, main)).orElse(service);
  }

  /**
   * Returns the state according to the pid file; without processes if the PID belongs to another
   * program.
   */
  private Service stateFromPidFile(String name, PidFile file, InitScriptFacts facts)
      throws IOException {
    Optional<Long> number = file.pid();
    if (number.isEmpty()) {
      return downService(name, file.path() + " contains no PID");
    }
    long pid = number.get();
    Optional<ProcessTable.Stat> found = ProcessTable.stat(pid).filter(stat -> !stat.isDead());
    if (found.isEmpty()) {
      return downService(name, "no process");
    }
    ProcessTable.Stat stat = found.get();
    if (lastProcesses.findAlive(name).filter(before -> before.pid() == pid).isPresent()) {
      return runningService(name, stat);
    }
    return switch (file.identify(stat, identifyByProgram(name, stat, facts))) {
      case SERVICE -> runningService(name, stat);
      case OTHER -> downService(name, pidReusedMessage(name, stat, facts));
      case UNKNOWN ->
          service(
              name,
              Service.State.UNKNOWN,
              "cannot tell whether process "
                  + pid
                  + " ("
                  + stat.name()
                  + ") is "
                  + name
                  + ": "
                  + file.explainUnknown(stat));
    };
  }

  /** Decides from a process's executable and arguments whether it is the service. */
  private PidFile.Holder identifyByProgram(
      String name, ProcessTable.Stat process, InitScriptFacts facts) {
    PidFile.Holder holder =
        facts.identify(
            process, ProcessTable.program(process.pid()), ProcessTable.arguments(process.pid()));
    if (holder != PidFile.Holder.UNKNOWN || lastProcesses.findAlive(name).isPresent()) {
      return holder;
    }
    Optional<String> now = stableProgramName(process);
    Optional<String> before = lastProcesses.program(name);
    boolean isOther = now.isPresent() && before.isPresent() && !now.equals(before);
    return isOther ? PidFile.Holder.OTHER : holder;
  }

  /**
   * Returns the program name of a process without its version; empty for a launcher, which may
   * still exec another program. A shell may run for minutes before it execs the service.
   */
  private static Optional<String> stableProgramName(ProcessTable.Stat process) {
    return ProcessTable.program(process.pid())
        .map(path -> InitScriptFacts.baseName(path.toString()))
        .filter(program -> !InitScriptFacts.isLauncher(program))
        .map(program -> program.replaceFirst("(?<=.)[-.0-9]+$", ""));
  }

  /** Returns the message for a service whose PID was reused by another program. */
  private String pidReusedMessage(String name, ProcessTable.Stat other, InitScriptFacts facts) {
    String program =
        facts
            .program()
            .map(InitScriptFacts::baseName)
            .or(() -> lastProcesses.program(name))
            .orElse(name);
    long ageMillis = ProcessTable.ageMillis(other);
    Instant startTime = Instant.now().minusMillis(ageMillis);
    return Texts.format(
        "no %s process; its PID %d now belongs to %s, started %s",
        program,
        other.pid(),
        other.name(),
        (ageMillis < DAY_MILLIS ? TIME_FORMAT : DATE_TIME_FORMAT).format(startTime));
  }

  private static Service runningService(String name, ProcessTable.Stat main) {
    List<Long> pids = ProcessTable.withDescendants(main.pid());
    return Service.ofLiveProcess(name, Service.Kind.INIT_SCRIPT, main, pids);
  }

  /**
   * Whether another invocation of the init script is currently starting or stopping the service.
   */
  private static boolean isScriptRunning(Path script, Service service) {
    return ProcessTable.pids().stream()
        .filter(pid -> !service.pids().contains(pid))
        .anyMatch(pid -> {
          List<String> words = ProcessTable.arguments(pid);
          return words.size() < 5
              && words.contains(script.toString())
              && !words.contains("status")
              && !(words.contains("start") && isLongRunning(pid));
        });
  }

  /**
   * Whether a start command has run so long that it must be a foreground service or a leftover
   * loop.
   */
  private static boolean isLongRunning(long pid) {
    return ProcessTable.stat(pid)
        .filter(process -> ProcessTable.ageMillis(process) > START_MILLIS_MAX)
        .isPresent();
  }

  private static Service downService(String name, String reason) {
    return service(name, Service.State.DOWN, reason);
  }

  /** Returns the state of a stopped service, including any process that survived the stop. */
  private Service stoppedService(String name, String reason) {
    List<Long> left =
        lastProcesses
            .findAlive(name)
            .map(main -> ProcessTable.withDescendants(main.pid()))
            .orElse(List.of());
    return new Service(name, Service.Kind.INIT_SCRIPT, Service.State.STOPPED, left, 0, reason);
  }

  private static Service service(String name, Service.State life, String reason) {
    return new Service(name, Service.Kind.INIT_SCRIPT, life, List.of(), 0, reason);
  }
}
