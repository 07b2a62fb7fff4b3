package io.echofield.swarmkit.feature.collect.messages.base;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.link.mqtt.BrokerMessage;
import java.io.IOException;
import java.util.Base64;
import java.util.List;

/** Keeps the latest messages that the base's broker could not take, in a text file for people. */
final class RefusedMessages {
  /** A file of this size is renamed, and replaces the one before it. */
  private static final int FILE_BYTES_MAX = 1_000_000;

  private RefusedMessages() {}

  /**
   * Durably appends a line for each message: its properties, its topic, and its payload in Base64,
   * separated by tabs.
   */
  static void append(FileTree tree, String folder, List<BrokerMessage> messages)
      throws IOException {
    String path = TreePaths.child(folder, "refused.tsv");
    if (tree.stat(path).filter(stat -> stat.size() >= FILE_BYTES_MAX).isPresent()) {
      tree.rename(path, path + ".1");
    }
    StringBuilder lines = new StringBuilder();
    for (BrokerMessage message : messages) {
      message.properties().forEach(property -> lines.append(property.getValue()).append('\t'));
      lines
          .append(message.topic().replaceAll("\\p{Cc}", "?"))
          .append('\t')
          .append(Base64.getEncoder().encodeToString(message.payload().toArray()))
          .append('\n');
    }
    try (FileTree.Handle file = tree.openToWrite(path, FileTree.PRIVATE)) {
      file.write(file.size(), Bytes.copyOf(lines.toString().getBytes(UTF_8)));
      file.sync();
    }
    tree.syncFolder(folder);
  }
}
