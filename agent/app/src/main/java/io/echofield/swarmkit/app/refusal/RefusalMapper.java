package io.echofield.swarmkit.app.refusal;

import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.security.KeyException;
import java.io.IOException;
import java.nio.file.Path;

/** Converts between {@code KeyException}, {@code AgentException} and {@code CallRefusal}. */
public final class RefusalMapper {
  private RefusalMapper() {}

  /** An operation that may throw the agent's exceptions, or one more of type {@code E}. */
  public interface Work<T, E extends Exception> {
    T run() throws AgentException, KeyException, E;
  }

  /**
   * Runs an operation for an API call, converting the agent's exceptions to {@link CallRefusal}.
   */
  public static <T, E extends Exception> T runForCall(Work<T, E> work) throws E {
    try {
      return work.run();
    } catch (AgentException e) {
      throw toCallRefusal(e);
    } catch (KeyException e) {
      throw toCallRefusal(toAgentException(e));
    }
  }

  public static CallRefusal toCallRefusal(AgentException e) {
    return new CallRefusal(e.exit(), e.getMessage(), e.next(), e);
  }

  public static AgentException toAgentException(KeyException e) {
    return new AgentException(Exit.CANNOT_CREATE, e.getMessage(), "", e);
  }

  /** Returns the error for a failed write, with advice that depends on the state of the disk. */
  public static AgentException cannotWrite(Path file, IOException e) {
    return new AgentException(
        Exit.CANNOT_CREATE,
        "cannot write " + file + ": " + FileErrors.of(e),
        FileErrors.advice(file, e),
        e);
  }
}
