package io.echofield.swarmkit.app.membership;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.membership.keys.Invitations;
import io.echofield.swarmkit.security.KeyException;
import java.io.IOException;
import java.nio.file.Path;

/** This node's invitations for machines, and accounts of other programs in its broker. */
public final class Admissions {
  private final Invitations invitations;
  private final ToolAccounts toolAccounts;

  public Admissions(Invitations invitations, ToolAccounts toolAccounts) {
    this.invitations = invitations;
    this.toolAccounts = toolAccounts;
  }

  public Invitations invitations() {
    return invitations;
  }

  public ToolAccounts toolAccounts() {
    return toolAccounts;
  }

  /**
   * Reads the invitations and accounts from the keys folder.
   *
   * @throws AgentException if a file is damaged or accessible to other users
   */
  public static Admissions load(Path keys, String topicRoot) throws AgentException {
    try {
      return new Admissions(new Invitations(keys), new ToolAccounts(keys, topicRoot));
    } catch (KeyException | IOException e) {
      throw new AgentException(Exit.CANNOT_CREATE, e.getMessage(), "", e);
    }
  }
}
