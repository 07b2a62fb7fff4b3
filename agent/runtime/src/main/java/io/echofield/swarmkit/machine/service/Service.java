package io.echofield.swarmkit.machine.service;

import io.echofield.swarmkit.machine.process.ProcessTable;
import java.util.List;
import java.util.Optional;

/**
 * A service of this machine and its state at one moment.
 *
 * @param name as requested
 * @param kind what runs it
 * @param pids its living processes, the main one first; may be empty although it runs, because some
 *     services only set something up and end
 * @param ageMillis how long its main process has been running; 0 if there is none
 * @param reason for its state, in a few words
 * @param loop how often its manager restarted it lately; empty if that is no sign of a fault. A
 *     service with such a sign has no more time to start: it works now or not
 */
public record Service(
    String name,
    Kind kind,
    Life life,
    List<Long> pids,
    long ageMillis,
    String reason,
    Optional<String> loop) {
  public Service {
    pids = List.copyOf(pids);
  }

  /** A service that is not restarted again and again. */
  public Service(
      String name, Kind kind, Life life, List<Long> pids, long ageMillis, String reason) {
    this(name, kind, life, pids, ageMillis, reason, Optional.empty());
  }

  Service with(Optional<String> otherLoop) {
    return new Service(name, kind, life, pids, ageMillis, reason, otherLoop);
  }

  /** What runs a service. */
  public enum Kind {
    UNIT("systemd unit"),
    INIT_SCRIPT("init script"),
    CONTAINER("container");

    private final String words;

    Kind(String words) {
      this.words = words;
    }

    /** Returns the kind in words for people. */
    public String words() {
      return words;
    }
  }

  /** The state of a service. */
  public enum Life {
    RUNS,
    /** It is starting: too early to judge. */
    STARTING,
    /** It was stopped in the ordinary way, or never started. */
    STOPPED,
    /** It has no process, as intended: a connection or a changed file starts it. */
    IDLE,
    /** It should run but does not: it was killed, failed, or is halted by a signal. */
    DOWN,
    /** The same, but a request proves nothing: it fails again and again, or would be started. */
    FAILING,
    /** Its pid file names a process that may be a different one. */
    UNKNOWN,
    /** Its script does not report whether it runs: only its work can be checked. */
    UNSEEN
  }

  /** Returns the state of a service whose main process is alive. */
  static Service alive(String name, Kind kind, ProcessTable.Stat main, List<Long> pids) {
    boolean halted = main.state() == 'T';
    return new Service(
        name,
        kind,
        halted ? Life.DOWN : Life.RUNS,
        pids,
        ProcessTable.ageMillis(main),
        halted ? "its process " + main.pid() + " is halted by a signal" : "runs");
  }
}
