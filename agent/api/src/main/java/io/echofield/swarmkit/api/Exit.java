package io.echofield.swarmkit.api;

/** Exit codes of the command line. Answers of the agent carry them too. */
public final class Exit {
  public static final int OK = 0;

  /** General failure: something was not found, a task failed, or a check found errors. */
  public static final int FAILED = 1;

  /** The node's own state is not ok, or ledgers of reachable peers differ. */
  public static final int DEGRADED = 2;

  /** Bad option or value. */
  public static final int USAGE = 64;

  /** Agent or broker not reachable, port in use, timeout. */
  public static final int UNAVAILABLE = 69;

  /** Unwritable folder, full disk, or a folder in use by another agent. */
  public static final int CANNOT_CREATE = 73;

  /** Denied by policy or signature. */
  public static final int DENIED = 77;

  /** A configuration file contains an error. */
  public static final int CONFIG = 78;

  private Exit() {}
}
