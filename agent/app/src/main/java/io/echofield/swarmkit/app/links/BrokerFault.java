package io.echofield.swarmkit.app.links;

import io.echofield.swarmkit.api.problem.ProblemCode;
import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.machine.network.PortUser;
import java.util.Optional;

/** Says why the node's own broker does not run. */
final class BrokerFault {
  private BrokerFault() {}

  /** Returns the problem while another program listens on the broker's port. */
  static Reason taken(int port, PortUser user) {
    if (user.pid() == 0) {
      return ProblemCode.BROKER_PORT_HIDDEN.reason().with("port", port);
    }
    // A service may have started other programs, such as one for the ports of a container.
    boolean isService = user.unit().filter((user.program() + ".service")::equals).isPresent();
    return (isService ? ProblemCode.BROKER_PORT_OF_SERVICE : ProblemCode.BROKER_PORT_TAKEN)
        .reason()
        .with("port", port)
        .with("program", user.program().isEmpty() ? "a program" : user.program())
        .with("pid", user.pid());
  }

  /**
   * Returns the problem if no other program explains it; empty if the broker is not installed,
   * since its machines can meet elsewhere.
   */
  static Optional<Reason> of(Exception failure) {
    Optional<ProblemCode> code =
        switch (failure instanceof BrokerException e ? e.reason() : BrokerException.Reason.FAILED) {
          case NOT_INSTALLED -> Optional.empty();
          case FOLDER_NOT_WRITABLE -> Optional.of(ProblemCode.BROKER_FOLDER);
          case PORT_IN_USE, FAILED -> Optional.of(ProblemCode.BROKER_FAILED);
        };
    return code.map(known -> known.reason().with("cause", String.valueOf(failure.getMessage())));
  }
}
