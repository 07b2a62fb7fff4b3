package io.echofield.swarmkit.app.agents;

import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.security.PrivateText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Optional;

/**
 * The folder in which an agent that runs as a service registers itself for other users: root and
 * the members of the folder's group.
 *
 * <p>The installation of the service creates the folder, owned by the service's user; agents of
 * other users ignore it. A copy of the agent's token is stored next to each record, since the group
 * cannot read the data folder.
 */
public record ServiceFolder(Path path) {
  /** The environment variable that overrides the folder's path. */
  public static final String ENVIRONMENT_VARIABLE = "ECHOFIELD_RUN";

  /**
   * The default path. Tests set the property, so that none of them finds a service installed on
   * their machine.
   */
  private static final Path DEFAULT_PATH =
      Path.of(System.getProperty("echofield.service-folder", "/run/echofield"));

  private static final String SUFFIX_TOKEN = ".token";

  public static ServiceFolder of(Surroundings surroundings) {
    return new ServiceFolder(
        surroundings
            .variable(ENVIRONMENT_VARIABLE)
            .map(surroundings.workingFolder()::resolve)
            .orElse(DEFAULT_PATH));
  }

  /** Returns whether this process runs as the user of the service. */
  public boolean isOwnedByThisUser() {
    try {
      return Files.getOwner(path, LinkOption.NOFOLLOW_LINKS).equals(ThisUser.principal())
          && !PrivateText.othersMayWrite(path);
    } catch (IOException | UnsupportedOperationException e) {
      return false; // There is no service folder.
    }
  }

  /** Returns the path of the token copy that belongs to an agent record. */
  public static Path tokenFile(Path record) {
    return record.resolveSibling(record.getFileName() + SUFFIX_TOKEN);
  }

  /**
   * Describes who has access to the service's agents, if the current user does not.
   *
   * @return empty if the current user has access, or the folder does not exist
   */
  public Optional<InaccessibleService> inaccessibleService() {
    if (!Files.isDirectory(path) || Files.isReadable(path)) {
      return Optional.empty();
    }
    try {
      PosixFileAttributes attributes = Files.readAttributes(path, PosixFileAttributes.class);
      return Optional.of(
          new InaccessibleService(attributes.owner().getName(), attributes.group().getName()));
    } catch (IOException e) {
      return Optional.empty(); // The folder has just been deleted.
    }
  }
}
