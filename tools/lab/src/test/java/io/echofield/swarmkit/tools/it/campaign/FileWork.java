package io.echofield.swarmkit.tools.it.campaign;

import java.nio.file.Path;
import java.util.List;

/** A put or a get of one file. */
final class FileWork extends Work {
  static final String PUT = "file-put";
  static final String GET = "file-get";

  /** The file on the van. */
  final Path file;

  final String content;

  FileWork(String id, String action, Machine van, Path file, String content, int typed) {
    super(id, action, List.of(van), typed);
    this.file = file;
    this.content = content;
  }

  Machine van() {
    return machines.get(0);
  }

  boolean isPut() {
    return action.equals(PUT);
  }
}
