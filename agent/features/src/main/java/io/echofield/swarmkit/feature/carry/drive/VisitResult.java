package io.echofield.swarmkit.feature.carry.drive;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.OpenFolder;
import io.echofield.swarmkit.data.io.RealFileTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Set;

/** How far the filling of a drive has got, and the text file that tells the visitor. */
public enum VisitResult {
  COPYING("NOT FINISHED. Plug the drive in again, and leave it in for longer."),
  DONE("DONE. Everything fitted onto this drive."),
  FULL("FULL. Not everything fitted. Deliver this drive, then bring it back for the rest."),
  FAILED("FAILED. Plug the drive in again, or try another one.");

  /** Each text has this size, so that it replaces the last one even on a full drive. */
  private static final int FILE_BYTES = 256;

  /** The mode of a new file, before the umask applies. */
  private static final int FILE_MODE = 0666;

  private final String sentence;

  VisitResult(String sentence) {
    this.sentence = sentence;
  }

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * Writes the text file durably. A finder learns nothing new from it, because the names and times
   * of the bundles show the node and the time too.
   */
  public void writeTo(Path mountPoint, NodeId node, Instant now) throws IOException {
    String text =
        "%s\r\n\r\nMachine: %s\r\nTime by its clock: %s"
            .formatted(sentence, node.text(), now.truncatedTo(ChronoUnit.SECONDS));
    String padded = text + " ".repeat(FILE_BYTES - 2 - text.length()) + "\r\n";
    try (FileTree tree =
            new RealFileTree(
                mountPoint, () -> new RealFileTree.Root(OpenFolder.at(mountPoint), Set.of()));
        FileTree.Handle file = tree.openToWrite("echofield-" + node.text() + ".txt", FILE_MODE)) {
      file.write(0, Bytes.copyOf(padded.getBytes(StandardCharsets.US_ASCII)));
      file.truncate(FILE_BYTES);
      file.sync();
      tree.syncFolder("");
    }
  }
}
