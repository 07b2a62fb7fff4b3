package io.echofield.swarmkit.machine.service;

import io.echofield.swarmkit.machine.process.ProcessTable;
import io.echofield.swarmkit.machine.process.Uptime;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The pid file of a service that an init script runs.
 *
 * <p>The PID may have been reused, and the service may run under another name: a wrapper execs the
 * program that it starts, and some daemons rename themselves.
 */
record PidFile(Path path) {
  private static final Set<String> RAM_FILE_SYSTEMS = Set.of("tmpfs", "ramfs");
  private static final int OTHERS_WRITE = 0002;

  /** Which process the PID in the file belongs to. */
  enum Holder {
    SERVICE,
    OTHER,
    UNKNOWN
  }

  /** Returns the process that has the PID now, even a zombie; empty if there is none. */
  Optional<ProcessTable.Stat> process() throws IOException {
    return pid().flatMap(ProcessTable::stat);
  }

  /** Returns the PID; empty if the file contains none. */
  Optional<Long> pid() throws IOException {
    String text = Files.readString(path, StandardCharsets.ISO_8859_1);
    return text.lines()
        .findFirst()
        .map(String::strip)
        .filter(line -> line.matches("[0-9]{1,9}"))
        .map(Long::valueOf);
  }

  /**
   * Decides whether the live process with this PID is the service.
   *
   * @param byProgram the verdict based only on the program that the process runs
   */
  Holder identify(ProcessTable.Stat process, Holder byProgram) throws IOException {
    if (isAgentOrAncestor(process)) {
      return byProgram == Holder.SERVICE ? Holder.SERVICE : Holder.UNKNOWN;
    }
    Holder byTime = identifyByTime(process);
    // A process that started after the file was written, or runs another program, is never the
    // service.
    Holder holder = byTime == Holder.OTHER || byProgram == Holder.UNKNOWN ? byTime : byProgram;
    return holder != Holder.SERVICE || byProgram == Holder.SERVICE || isTrusted(process)
        ? holder
        : Holder.UNKNOWN;
  }

  private Holder identifyByTime(ProcessTable.Stat process) throws IOException {
    long now = System.currentTimeMillis();
    return new PidFileTimes(
            Files.getLastModifiedTime(path).toMillis(),
            RAM_FILE_SYSTEMS.contains(Files.getFileStore(path).type()),
            process.startTicks() * ProcessTable.TICK_MILLIS,
            now,
            now - Uptime.millis(),
            Files.getLastModifiedTime(ProcessTable.PROC).toMillis()
                - ProcessTable.bootTicks() * ProcessTable.TICK_MILLIS)
        .identify();
  }

  /** Explains why the process cannot be identified as the service. */
  String explainUnknown(ProcessTable.Stat process) throws IOException {
    if (isAgentOrAncestor(process)) {
      return "it runs this agent";
    }
    return isTrusted(process) ? "the clock has been changed" : "others may write " + path;
  }

  /**
   * Whether every user who can write the file could kill the process anyway. Otherwise an
   * unprivileged service could have any process killed; start-stop-daemon refuses such files too.
   */
  private boolean isTrusted(ProcessTable.Stat process) throws IOException {
    Map<String, Object> attributes = Files.readAttributes(path, "unix:uid,mode");
    int owner = (Integer) attributes.get("uid");
    boolean worldWritable = ((Integer) attributes.get("mode") & OTHERS_WRITE) != 0;
    return !worldWritable
        && (owner == 0 || ProcessTable.uid(process.pid()).equals(Optional.of(owner)));
  }

  /**
   * Whether the process is this agent or one of its ancestors, such as init or a shell, which are
   * not services.
   */
  private static boolean isAgentOrAncestor(ProcessTable.Stat process) {
    ProcessHandle us = ProcessHandle.current();
    for (Optional<ProcessHandle> at = Optional.of(us); at.isPresent(); at = at.get().parent()) {
      if (at.get().pid() == process.pid()) {
        return true;
      }
    }
    return process.pid() == 1;
  }
}
