package io.echofield.swarmkit.app.refusal;

import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.security.KeyException;
import java.io.IOException;
import java.nio.file.Path;

/** Converts between the exceptions with which keys, the agent and its calls refuse something. */
public final class RefusalMapper {
  private RefusalMapper() {}

  /** Work of the agent. {@code E}: what else it throws. */
  public interface Work<T, E extends Exception> {
    T run() throws AgentException, KeyException, E;
  }

  /** Does work for a call, which ends with a {@link CallRefusal} if the agent refuses. */
  public static <T, E extends Exception> T inCall(Work<T, E> work) throws E {
    try {
      return work.run();
    } catch (AgentException e) {
      throw ofCall(e);
    } catch (KeyException e) {
      throw ofCall(of(e));
    }
  }

  public static CallRefusal ofCall(AgentException e) {
    return new CallRefusal(e.exit(), e.getMessage(), e.next(), e);
  }

  public static AgentException of(KeyException e) {
    return new AgentException(Exit.CANNOT_CREATE, e.getMessage(), "", e);
  }

  /** Returns the failure to write a file or folder, with the advice that fits its disk. */
  public static AgentException cannotWrite(Path file, IOException e) {
    return new AgentException(
        Exit.CANNOT_CREATE,
        "cannot write " + file + ": " + FileErrors.of(e),
        FileErrors.advice(file, e),
        e);
  }
}
