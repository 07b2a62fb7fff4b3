package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.machine.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The user who owns a node's data.
 *
 * @param name the user name, or the numeric ID if the user has no name
 * @param hasNode whether the folder already contains a node's files, which must stay accessible to
 *     their owner
 */
record FolderOwner(int uid, int gid, String name, boolean hasNode) {
  /**
   * Returns the owner of a data folder. The node's own files come first: a container may run as
   * root on another user's folder, and then root owns all files of the node. If the folder does not
   * exist yet, its nearest existing parent decides.
   *
   * @throws IOException if no part of the path can be read, or its file system has no owners
   */
  static FolderOwner of(Path dataDir) throws IOException {
    NodeFolders folders = new NodeFolders(dataDir);
    for (Path part : Stream.of(folders.store(), folders.keys()).filter(Files::exists).toList()) {
      return of(part, true);
    }
    return of(FileErrors.nearestFolder(dataDir.toAbsolutePath()), false);
  }

  private static FolderOwner of(Path path, boolean hasNode) throws IOException {
    Map<String, Object> attributes = Files.readAttributes(path, "unix:uid,gid");
    return new FolderOwner(
        (Integer) attributes.get("uid"),
        (Integer) attributes.get("gid"),
        Files.getOwner(path).getName(),
        hasNode);
  }
}
