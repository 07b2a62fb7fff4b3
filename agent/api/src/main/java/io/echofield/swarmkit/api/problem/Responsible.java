package io.echofield.swarmkit.api.problem;

import io.echofield.swarmkit.core.text.Reason;

/** Who must act on a problem. */
public enum Responsible implements Reason.Code {
  /** It ends without a person, or somebody said that it is known. */
  NOBODY,
  /** A person at this node. */
  YOU,
  /** A person at the other machine that has the problem, or logged in there. */
  ON_SITE,
  /** A person at a node that is an operator of the swarm. */
  OPERATOR
}
