package io.echofield.swarmkit.link.drop;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Why a shared folder cannot be used and what an operator can do about it. */
record FolderFault(String reason, String advice) {
  static FolderFault of(IOException e, Path folder) {
    String restore = "mount or create " + folder + " again; the link then recovers automatically";
    return switch (e) {
      case NotMountedException gone ->
          new FolderFault(
              gone.disk().reason(), gone.disk().advice() + "; the link then works automatically");
      case AccessDeniedException denied ->
          new FolderFault(
              "no permission for " + denied.getFile(),
              "give the agent's user read and write permission there");
      case NoSuchFileException _ -> new FolderFault("the folder " + folder + " is gone", restore);
      default ->
          new FolderFault("cannot use the folder " + folder + ": " + e.getMessage(), restore);
    };
  }
}
