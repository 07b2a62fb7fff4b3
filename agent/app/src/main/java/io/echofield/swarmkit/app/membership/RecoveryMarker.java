package io.echofield.swarmkit.app.membership;

import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.membership.keys.NewSwarm;
import io.echofield.swarmkit.app.refusal.RefusalMapper;
import io.echofield.swarmkit.security.PrivateText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/** A marker file in the keys folder that shows that the swarm's recovery file was written. */
public final class RecoveryMarker {
  public static final String FILE_NAME = "recovery.written";

  private RecoveryMarker() {}

  public static void set(Path keys) throws AgentException {
    Path file = keys.resolve(FILE_NAME);
    try {
      PrivateText.write(file, Instant.now() + "\n");
    } catch (IOException e) {
      throw RefusalMapper.cannotWrite(file, e);
    }
  }

  /** Returns whether only this node can change the roster and no recovery file exists. */
  public static boolean isMissing(Path keys) {
    return Files.exists(keys.resolve(NewSwarm.AUTHORITY_FILE))
        && Files.notExists(keys.resolve(FILE_NAME));
  }
}
