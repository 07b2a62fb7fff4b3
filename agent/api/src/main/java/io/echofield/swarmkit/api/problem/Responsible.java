package io.echofield.swarmkit.api.problem;

import io.echofield.swarmkit.core.text.Reason;

/** Who must act on a problem. */
public enum Responsible implements Reason.Code {
  /** Nobody: the problem resolves automatically, or has been acknowledged. */
  NOBODY,
  /** A person at this node. */
  YOU,
  /** A person with physical or shell access to the affected remote machine. */
  ON_SITE,
  /** A person at a node that is an operator of the swarm. */
  OPERATOR
}
