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
  private static final long AGAIN_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

  /**
   * Divisor that gives the share of the start timeout which is reserved for checking the result.
   */
  private static final int LOOKS_PART = 8;

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm 'UTC'", Locale.ENGLISH).withZone(ZoneOffset.UTC);

  private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);

  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("d MMM HH:mm 'UTC'", Locale.ENGLISH).withZone(ZoneOffset.UTC);

  private final Path root;
  private final Path folder;
  private final boolean asks;

  private final LastProcesses last;

  /**
   * Services that this program started and whose scripts did not return. Nothing else knows their
   * processes.
   */
  private final LastProcesses foreground;

  /** Facts about each script, so that it is read only once. */
  private final Map<String, Known> read = new ConcurrentHashMap<>();

  private record Known(String mark, InitScriptFacts facts) {}

  /**
   * Creates the manager. If {@code asks} is false, it never runs a script's {@code status} command.
   */
  InitScripts(Path root, boolean asks) {
    this.root = root;
    this.asks = asks;
    this.folder = root.resolve("etc/init.d");
    this.last = new LastProcesses(root, "echofield-services");
    this.foreground = new LastProcesses(root, "echofield-foreground");
  }

  @Override
  public Optional<Service> look(String name, long deadlineNanos)
      throws IOException, InterruptedException {
    Path script = folder.resolve(name);
    if (!Files.isRegularFile(script) || !Files.isExecutable(script)) {
      return Optional.empty();
    }
    Service service = seen(name, script, deadlineNanos);
    return Optional.of(
        service.life() != Service.Life.RUNS && isAtWork(script, service)
            ? service(name, Service.Life.STARTING, "its script is at work")
            : service);
  }

  /** Returns the state of the service, ignoring whether its script is running at the moment. */
  private Service seen(String name, Path script, long deadlineNanos)
      throws IOException, InterruptedException {
    InitScriptFacts facts = facts(name, script);
    Service known = known(name, facts);
    // Most scripts only check whether any process has the PID, even a zombie.
    if (isFound(known) || !facts.hasStatus() || isNumberInUse(facts)) {
      return known;
    }
    if (!asks) {
      return known.life() == Service.Life.UNSEEN
          ? service(name, Service.Life.UNKNOWN, "only its script can tell")
          : known;
    }
    Service asked = asked(known, script, deadlineNanos);
    // The service may have started in the meantime.
    Service again = asked.life() == Service.Life.RUNS ? known(name, facts) : asked;
    return isFound(again) ? again : asked;
  }

  /** Returns the state without asking the script. */
  private Service known(String name, InitScriptFacts facts) throws IOException {
    Optional<PidFile> pidFile = pidFiles(facts).findFirst();
    return pidFile.isPresent() ? byFile(name, pidFile.get(), facts) : withoutFile(name, facts);
  }

  private static boolean isFound(Service service) {
    return service.life() == Service.Life.UNKNOWN
        || (service.life() != Service.Life.STOPPED && !service.pids().isEmpty());
  }

  private static boolean isNumberInUse(InitScriptFacts facts) throws IOException {
    Optional<PidFile> pidFile = pidFiles(facts).findFirst();
    return pidFile.isPresent() && pidFile.get().process().isPresent();
  }

  private Service withoutFile(String name, InitScriptFacts facts) {
    Optional<ProcessTable.Stat> main = foreground.living(name);
    if (main.isPresent()) {
      return of(name, main.get());
    }
    long likely = facts.namesPidFile() ? 1 : facts.pidFiles().size();
    if (facts.pidFiles().stream().limit(likely).anyMatch(ThisUser::isBlindTo)) {
      return service(name, Service.Life.UNKNOWN, "this user may not see its pid file");
    }
    return facts.namesPidFile()
        ? stopped(name, "it was stopped, no pid file")
        : service(
            name,
            Service.Life.UNSEEN,
            "its script has no status and no pid file: let start write /run/"
                + name
                + ".pid, and stop remove it");
  }

  /**
   * Returns the state according to the script itself.
   *
   * @param seen the state according to the pid file, if there is one
   */
  private Service asked(Service seen, Path script, long deadlineNanos)
      throws IOException, InterruptedException {
    long now = System.nanoTime();
    // Use half of the remaining time, so that a hung script leaves time to probe the service.
    ScriptStatus status = ScriptStatus.ask(script, now + (deadlineNanos - now) / 2);
    String name = seen.name();
    boolean isUnseen = seen.life() == Service.Life.UNSEEN;
    if (isUnseen && status.answer() == ScriptStatus.Answer.NONE) {
      throw new IOException(script + " status gave no answer" + Texts.afterColon(status.words()));
    }
    return switch (status.answer()) {
      case NONE, SILENT ->
          isUnseen ? service(name, Service.Life.RUNS, "its script reports that it runs") : seen;
      case RUNS ->
          new Service(name, seen.kind(), Service.Life.RUNS, seen.pids(), 0, status.saysOr(""));
      case RUNS_NOT -> {
        if (seen.life() != Service.Life.DOWN) {
          yield stopped(name, status.saysOr("its script reports that it is stopped"));
        }
        yield status.words().isEmpty() ? seen : down(name, "no process; " + status.saysOr(""));
      }
      case CRASHED -> down(name, status.saysOr(""));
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
    String remark = putOldPidFilesAside(name);
    // Ignore a failure: the processes of a hung service are killed next.
    Program.launch(List.of(folder.resolve(name).toString(), "stop"), deadlineNanos);
    return remark;
  }

  @Override
  public String start(String name, long deadlineNanos) throws IOException, InterruptedException {
    Path script = folder.resolve(name);
    putOldPidFilesAside(name);
    long begun = System.nanoTime();
    long end = deadlineNanos - (deadlineNanos - begun) / LOOKS_PART;
    Program.Ended ended = launch(name, script, begun, deadlineNanos, end);
    if (ended.exit() != 0 && !ended.late()) {
      Optional<String> words = whyNot(name, script, end);
      if (words.isPresent()) {
        throw new IOException(failed(script, ended) + Texts.afterColon(words.get()));
      }
      // The failure was transient, so start the service again.
      putOldPidFilesAside(name);
      ended = launch(name, script, begun, deadlineNanos, end);
    }
    if (ended.late()) {
      throw new IOException(script + " start did not end in time and was killed");
    }
    if (ended.exit() != 0) {
      throw new IOException(failed(script, ended));
    }
    return ended.livesOn()
        ? "its start does not return: end the line that runs the program with &, or add -b to"
            + " start-stop-daemon"
        : "";
  }

  private Program.Ended launch(
      String name, Path script, long begunNanos, long deadlineNanos, long endNanos)
      throws IOException, InterruptedException {
    return Program.launch(
        List.of(script.toString(), "start"),
        pid -> isService(name, script, pid, begunNanos, deadlineNanos),
        endNanos);
  }

  /**
   * Repeats a failed start to capture its output, and kills any process that it starts. The first
   * attempt's output was discarded, because the service would have inherited the pipe.
   *
   * @return the script's message, possibly an empty string; an empty Optional if the start does not
   *     fail again
   */
  private Optional<String> whyNot(String name, Path script, long endNanos)
      throws IOException, InterruptedException {
    Service now = seen(name, script, endNanos);
    if (now.life() == Service.Life.RUNS) {
      return Optional.of(now.pids().isEmpty() ? now.reason() : "");
    }
    long soon = System.nanoTime() + AGAIN_NANOS_MAX;
    Program.Ended again =
        Program.run(List.of(script.toString(), "start"), soon - endNanos < 0 ? soon : endNanos);
    return again.exit() == 0 ? Optional.empty() : Optional.of(ScriptStatus.words(again));
  }

  private static String failed(Path script, Program.Ended start) {
    return script + " start failed with exit code " + start.exit();
  }

  /** Whether a start command that has not returned is running the service in the foreground. */
  private boolean isService(String name, Path script, long pid, long begunNanos, long deadlineNanos)
      throws IOException, InterruptedException {
    Service service = seen(name, script, deadlineNanos);
    if (service.life() == Service.Life.RUNS || service.life() == Service.Life.DOWN) {
      return service.life() == Service.Life.RUNS;
    }
    // Look for a long-lived child: a script that is merely waiting runs only short programs.
    long longMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos) / 2;
    boolean runs =
        ProcessTable.stats(ProcessTable.family(pid)).stream()
            .filter(process -> !process.isDead() && !process.name().equals("sleep"))
            .filter(process -> ProcessTable.ageMillis(process) > longMillis)
            .anyMatch(
                process -> !ProcessTable.arguments(process.pid()).contains(script.toString()));
    if (runs) {
      ProcessTable.stat(pid).ifPresent(main -> foreground.note(name, main, Optional.empty()));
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
  String putOldPidFilesAside(String name) throws IOException {
    InitScriptFacts facts = facts(name, folder.resolve(name));
    Optional<PidFile> old = pidFiles(facts).findFirst();
    if (old.isEmpty() || !isOld(named(name, old.get(), facts))) {
      return "";
    }
    Optional<Long> number = old.get().number();
    boolean isTaken = old.get().process().filter(process -> !process.isDead()).isPresent();
    for (PidFile file : pidFiles(facts).toList()) {
      // Two paths may refer to the same file.
      if (Files.exists(file.path()) && file.number().equals(number)) {
        move(file);
      }
    }
    return isTaken ? "its old pid file is " + aside(old.get()) + " now" : "";
  }

  private static void move(PidFile file) throws IOException {
    try {
      Files.move(file.path(), aside(file), StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      String path = file.path().toString();
      throw new IOException(
          path + " is old, but cannot be renamed; type: rm " + ShellWord.of(path), e);
    }
  }

  private static boolean isOld(Service named) {
    return named.life() == Service.Life.DOWN && named.pids().isEmpty();
  }

  private static Path aside(PidFile file) {
    return file.path().resolveSibling(file.path().getFileName() + ".old");
  }

  private InitScriptFacts facts(String name, Path script) throws IOException {
    Path defaults = root.resolve("etc/default").resolve(name);
    String mark = mark(script) + mark(defaults);
    Known old = read.get(name);
    if (old != null && old.mark().equals(mark)) {
      return old.facts();
    }
    StringBuilder text = new StringBuilder(Files.readString(script, StandardCharsets.ISO_8859_1));
    if (Files.isReadable(defaults)) {
      text.append('\n').append(Files.readString(defaults, StandardCharsets.ISO_8859_1));
    }
    InitScriptFacts facts = InitScriptFacts.read(name, text.toString());
    read.put(name, new Known(mark, facts));
    return facts;
  }

  /** Returns a fingerprint made of the file's modification time and size. */
  private static String mark(Path path) {
    File file = path.toFile();
    return file.lastModified() + ":" + file.length() + ";";
  }

  @Override
  public boolean hidesStops(String name) throws IOException {
    return facts(name, folder.resolve(name)).leavesPidFile();
  }

  private static Stream<PidFile> pidFiles(InitScriptFacts facts) {
    return facts.pidFiles().stream().filter(Files::isRegularFile).map(PidFile::new);
  }

  private Service byFile(String name, PidFile file, InitScriptFacts facts) throws IOException {
    Service named = named(name, file, facts);
    if (!named.pids().isEmpty()) {
      ProcessTable.stat(named.pids().get(0))
          .ifPresent(main -> last.note(name, main, lasting(main)));
      return named;
    }
    return last.living(name).map(main -> of(name, main)).orElse(named);
  }

  /**
   * Returns the state according to the pid file; without processes if the PID belongs to another
   * program.
   */
  private Service named(String name, PidFile file, InitScriptFacts facts) throws IOException {
    Optional<Long> number = file.number();
    if (number.isEmpty()) {
      return down(name, file.path() + " holds no process number");
    }
    long pid = number.get();
    Optional<ProcessTable.Stat> found = ProcessTable.stat(pid).filter(stat -> !stat.isDead());
    if (found.isEmpty()) {
      return down(name, "no process");
    }
    ProcessTable.Stat stat = found.get();
    if (last.living(name).filter(before -> before.pid() == pid).isPresent()) {
      return of(name, stat);
    }
    return switch (file.holder(stat, byProgram(name, stat, facts))) {
      case SERVICE -> of(name, stat);
      case OTHER -> down(name, taken(name, stat, facts));
      case UNKNOWN ->
          service(
              name,
              Service.Life.UNKNOWN,
              "cannot tell whether process "
                  + pid
                  + " ("
                  + stat.name()
                  + ") is "
                  + name
                  + ": "
                  + file.doubt(stat));
    };
  }

  /** Decides from a process's executable and arguments whether it is the service. */
  private PidFile.Holder byProgram(String name, ProcessTable.Stat process, InitScriptFacts facts) {
    PidFile.Holder holder =
        facts.holder(
            process, ProcessTable.program(process.pid()), ProcessTable.arguments(process.pid()));
    if (holder != PidFile.Holder.UNKNOWN || last.living(name).isPresent()) {
      return holder;
    }
    Optional<String> now = lasting(process);
    Optional<String> before = last.program(name);
    boolean isOther = now.isPresent() && before.isPresent() && !now.equals(before);
    return isOther ? PidFile.Holder.OTHER : holder;
  }

  /**
   * Returns the program name of a process without its version; empty for a launcher, which may
   * still exec another program. A shell may run for minutes before it execs the service.
   */
  private static Optional<String> lasting(ProcessTable.Stat process) {
    return ProcessTable.program(process.pid())
        .map(path -> InitScriptFacts.base(path.toString()))
        .filter(program -> !InitScriptFacts.isLauncher(program))
        .map(program -> program.replaceFirst("(?<=.)[-.0-9]+$", ""));
  }

  /** Returns the message for a service whose PID was reused by another program. */
  private String taken(String name, ProcessTable.Stat other, InitScriptFacts facts) {
    String program =
        facts.program().map(InitScriptFacts::base).or(() -> last.program(name)).orElse(name);
    long ageMillis = ProcessTable.ageMillis(other);
    Instant begun = Instant.now().minusMillis(ageMillis);
    return Texts.format(
        "no %s process; its number %d is %s now, started %s",
        program, other.pid(), other.name(), (ageMillis < DAY_MILLIS ? TIME : DAY).format(begun));
  }

  private static Service of(String name, ProcessTable.Stat main) {
    List<Long> pids = ProcessTable.family(main.pid());
    return Service.alive(name, Service.Kind.INIT_SCRIPT, main, pids);
  }

  /** Whether another run of the script is starting or stopping something at the moment. */
  private static boolean isAtWork(Path script, Service service) {
    return ProcessTable.pids().stream()
        .filter(pid -> !service.pids().contains(pid))
        .anyMatch(
            pid -> {
              List<String> words = ProcessTable.arguments(pid);
              return words.size() < 5
                  && words.contains(script.toString())
                  && !words.contains("status")
                  && !(words.contains("start") && isLasting(pid));
            });
  }

  /**
   * Whether a start command has been running for so long that it will not return, or left a loop
   * behind.
   */
  private static boolean isLasting(long pid) {
    return ProcessTable.stat(pid)
        .filter(process -> ProcessTable.ageMillis(process) > START_MILLIS_MAX)
        .isPresent();
  }

  private static Service down(String name, String reason) {
    return service(name, Service.Life.DOWN, reason);
  }

  /** Returns a stopped service. A process that its script did not end still belongs to it. */
  private Service stopped(String name, String reason) {
    List<Long> left =
        last.living(name).map(main -> ProcessTable.family(main.pid())).orElse(List.of());
    return new Service(name, Service.Kind.INIT_SCRIPT, Service.Life.STOPPED, left, 0, reason);
  }

  private static Service service(String name, Service.Life life, String reason) {
    return new Service(name, Service.Kind.INIT_SCRIPT, life, List.of(), 0, reason);
  }
}
