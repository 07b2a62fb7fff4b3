package io.echofield.swarmkit.api.call;

import io.echofield.swarmkit.api.AgentCalls;
import java.util.Optional;
import java.util.stream.Stream;

/** The API of an agent in this process, which also exposes the signatures of its calls. */
public interface DeclaredCalls extends AgentCalls {
  Stream<CallSignature> signatures();

  default Optional<CallSignature> signature(String name) {
    return signatures().filter(one -> one.name().equals(name)).findFirst();
  }
}
