package io.echofield.swarmkit.security;

import io.echofield.swarmkit.machine.ThisUser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.UserPrincipal;
import java.util.Set;

/**
 * The text of a file, with the user who owns the file.
 *
 * @param owner the file's owner; compared by user ID, since one user may have two names
 */
public record OwnedText(String text, UserPrincipal owner) {
  private static final Set<OpenOption> READ_OPTIONS =
      Set.of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);

  /**
   * Reads a regular file.
   *
   * <p>Opens the folder once, then checks and reads the file there. So nobody can exchange the
   * folder in between and pass off another user's file as their own.
   *
   * @throws IOException if the file is unreadable, longer than {@code bytesMax}, or a symbolic link
   */
  public static OwnedText read(Path file, int bytesMax) throws IOException {
    try (DirectoryStream<Path> folder =
        Files.newDirectoryStream(file.toAbsolutePath().getParent())) {
      if (folder instanceof SecureDirectoryStream<Path> open) {
        return read(open, file, bytesMax);
      }
    }
    // Systems without SecureDirectoryStream do not distinguish users either.
    return new OwnedText(PrivateText.read(file, bytesMax), ThisUser.principal());
  }

  private static OwnedText read(SecureDirectoryStream<Path> folder, Path file, int bytesMax)
      throws IOException {
    Path name = file.getFileName();
    PosixFileAttributes attributes =
        folder
            .getFileAttributeView(name, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
            .readAttributes();
    if (!attributes.isRegularFile()) {
      throw new FileSystemException(file.toString(), null, "not a regular file");
    }
    try (InputStream stream = Channels.newInputStream(folder.newByteChannel(name, READ_OPTIONS))) {
      return new OwnedText(PrivateText.read(stream, file, bytesMax), attributes.owner());
    }
  }
}
