package io.echofield.swarmkit.app.links;

import io.echofield.swarmkit.api.problem.ProblemCode;
import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.machine.network.PortUser;

/** Explains why the node's own broker is not running. */
final class BrokerFault {
  private BrokerFault() {}

  /** Returns the problem while another program listens on the broker's port. */
  static Reason portInUse(int port, PortUser user) {
    if (user.pid() == 0) {
      return ProblemCode.BROKER_PORT_HIDDEN.reason().with("port", port);
    }
    // Compare the names, because a service may start other programs, such as a container's port
    // proxy.
    boolean isService = user.unit().filter((user.program() + ".service")::equals).isPresent();
    return (isService ? ProblemCode.BROKER_PORT_OF_SERVICE : ProblemCode.BROKER_PORT_TAKEN)
        .reason()
        .with("port", port)
        .with("program", user.program().isEmpty() ? "a program" : user.program())
        .with("pid", user.pid());
  }

  /** Returns the problem for a failed start when no other program is known to use the port. */
  static Reason of(Exception failure) {
    ProblemCode code =
        switch (failure instanceof BrokerException e ? e.reason() : BrokerException.Reason.FAILED) {
          case NOT_INSTALLED -> ProblemCode.BROKER_MISSING;
          case FOLDER_NOT_WRITABLE -> ProblemCode.BROKER_FOLDER;
          case PORT_IN_USE, FAILED -> ProblemCode.BROKER_FAILED;
        };
    return code.reason().with("cause", String.valueOf(failure.getMessage()));
  }
}
