package io.echofield.swarmkit.app.folder;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.store.StoreException;

/** Turns failures of the store into errors for the user of a command. */
public final class StoreErrors {
  private StoreErrors() {}

  /** Converts a store failure to an error with the matching exit code. */
  public static AgentException toAgentException(StoreException e) {
    int exit =
        switch (e.reason()) {
          case HELD, NOT_WRITABLE, NO_SPACE -> Exit.CANNOT_CREATE;
          case TOO_LARGE, TOO_NEW, DAMAGED, IO -> Exit.FAILED;
        };
    return new AgentException(exit, e.getMessage(), "", e);
  }
}
