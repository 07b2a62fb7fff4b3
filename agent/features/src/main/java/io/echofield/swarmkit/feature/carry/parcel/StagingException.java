package io.echofield.swarmkit.feature.carry.parcel;

import io.echofield.swarmkit.machine.FileErrors;
import java.io.IOException;

/**
 * Thrown if this node's own disk cannot take the copy of a parcel. The stop continues, because
 * loading the carrier may free that disk.
 */
public final class StagingException extends IOException {
  private static final long serialVersionUID = 1L;

  public StagingException(String message) {
    super(message);
  }

  public StagingException(IOException cause) {
    super(FileErrors.of(cause), cause);
  }
}
