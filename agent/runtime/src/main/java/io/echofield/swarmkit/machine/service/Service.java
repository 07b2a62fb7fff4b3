package io.echofield.swarmkit.machine.service;

import io.echofield.swarmkit.machine.process.ProcessTable;
import java.util.List;
import java.util.Optional;

/**
 * A service of this machine and its state at one moment.
 *
 * @param name the name by which the service was looked up
 * @param kind the kind of service manager that runs it
 * @param pids the service's live processes, main process first; may be empty for an active one-shot
 *     service
 * @param ageMillis how long its main process has been running; 0 if there is none
 * @param reason a short explanation of the state
 * @param restartLoop describes recent restarts by its manager if they suggest a restart loop;
 *     otherwise empty. Such a service gets no start-up grace period
 */
public record Service(
    String name,
    Kind kind,
    State state,
    List<Long> pids,
    long ageMillis,
    String reason,
    Optional<String> restartLoop) {
  public Service {
    pids = List.copyOf(pids);
  }

  /** Creates the state of a service that is not in a restart loop. */
  public Service(
      String name, Kind kind, State state, List<Long> pids, long ageMillis, String reason) {
    this(name, kind, state, pids, ageMillis, reason, Optional.empty());
  }

  Service withRestartLoop(Optional<String> newRestartLoop) {
    return new Service(name, kind, state, pids, ageMillis, reason, newRestartLoop);
  }

  /** The kind of service manager that runs a service. */
  public enum Kind {
    UNIT("systemd unit"),
    INIT_SCRIPT("init script"),
    CONTAINER("container");

    private final String displayName;

    Kind(String displayName) {
      this.displayName = displayName;
    }

    /** Returns the display name of this kind. */
    public String displayName() {
      return displayName;
    }
  }

  /** The state of a service. */
  public enum State {
    RUNS,
    /** The service is starting, so its health is not known yet. */
    STARTING,
    /** The service was stopped normally, or never started. */
    STOPPED,
    /** The service has no process, as intended: socket or path activation starts it. */
    IDLE,
    /** The service should be running, but was killed, has failed or is suspended by a signal. */
    DOWN,
    /**
     * Like {@link #DOWN}, but a successful request proves nothing: the service keeps failing, or
     * the request would start it.
     */
    FAILING,
    /** The pid file names a process that may not be the service. */
    UNKNOWN,
    /**
     * The init script does not report whether the service runs, so only its function can be
     * checked.
     */
    UNREPORTED
  }

  /** Returns the state of a service whose main process is alive. */
  static Service ofLiveProcess(String name, Kind kind, ProcessTable.Stat main, List<Long> pids) {
    boolean halted = main.state() == 'T';
    return new Service(
        name,
        kind,
        halted ? State.DOWN : State.RUNS,
        pids,
        ProcessTable.ageMillis(main),
        halted ? "its process " + main.pid() + " is halted by a signal" : "runs");
  }
}
