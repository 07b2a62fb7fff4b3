package io.echofield.swarmkit.testing;

import java.nio.file.Files;
import java.nio.file.Path;

/** Finds the files of the project from a test of any module. */
public final class Checkout {
  /** The folder of the parent pom. */
  public static final Path ROOT = find();

  private Checkout() {}

  private static Path find() {
    Path folder = Path.of(System.getProperty("basedir", ".")).toAbsolutePath().normalize();
    while (!Files.exists(folder.resolve("proto/PROTOCOL.md"))) {
      folder = folder.getParent();
    }
    return folder;
  }
}
