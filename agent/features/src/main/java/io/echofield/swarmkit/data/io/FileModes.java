package io.echofield.swarmkit.data.io;

import java.nio.file.attribute.PosixFilePermission;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts between the nine permission bits of a file and Java's set of permissions. */
public final class FileModes {
  private FileModes() {}

  public static int of(Set<PosixFilePermission> permissions) {
    return permissions.stream().mapToInt(FileModes::bit).sum();
  }

  public static Set<PosixFilePermission> permissions(int mode) {
    return Stream.of(PosixFilePermission.values())
        .filter(one -> (mode & bit(one)) != 0)
        .collect(Collectors.toSet());
  }

  private static int bit(PosixFilePermission permission) {
    return switch (permission) {
      case OWNER_READ -> 0400;
      case OWNER_WRITE -> 0200;
      case OWNER_EXECUTE -> 0100;
      case GROUP_READ -> 040;
      case GROUP_WRITE -> 020;
      case GROUP_EXECUTE -> 010;
      case OTHERS_READ -> 04;
      case OTHERS_WRITE -> 02;
      case OTHERS_EXECUTE -> 01;
    };
  }
}
