package io.echofield.swarmkit.link.drop;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.link.drop.FileNames.RetainedSlot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.function.Function;

/**
 * Chooses the folder that a node writes to. It is named after the node; if a different node with
 * the same name already uses it, a key prefix is appended, so that the two do not overwrite each
 * other's files. A folder's beacon identifies its owner.
 */
final class FolderChoice {
  private static final int KEY_DIGITS = 8;

  // Set at construction.
  private final Path root;
  private final NodeId name;
  private final Author self;
  private final Function<Bytes, Optional<Author>> senderOf;

  /**
   * Set when two nodes started to use the folder at the same time and the other one has the lower
   * key.
   */
  private boolean hasYielded;

  FolderChoice(Path root, NodeId name, Author self, Function<Bytes, Optional<Author>> senderOf) {
    this.root = root;
    this.name = name;
    this.self = self;
    this.senderOf = senderOf;
  }

  /** Returns the folder to use until the link goes down. */
  NodeId choose(long nowWallMillis) {
    return hasYielded || otherWriter(nowWallMillis).isPresent() ? nameWithKeySuffix() : name;
  }

  /** Whether this node must give up its default folder to another node with the same name. */
  boolean mustYield(long nowWallMillis) {
    hasYielded |= otherWriter(nowWallMillis).filter(other -> other.compareTo(self) < 0).isPresent();
    return hasYielded;
  }

  private NodeId nameWithKeySuffix() {
    String suffix = "-" + self.toString().substring(0, KEY_DIGITS);
    int length = Math.min(name.text().length(), NodeId.CHARACTERS_MAX - suffix.length());
    return new NodeId(name.text().substring(0, length) + suffix);
  }

  /**
   * Returns the other node that uses the folder; empty if everything from that node has expired.
   */
  private Optional<Author> otherWriter(long nowWallMillis) {
    Path beacon =
        root.resolve(name.text()).resolve(FileNames.nameOf(new RetainedSlot(Channel.BEACON, 0)));
    try {
      BasicFileAttributes attributes =
          Files.readAttributes(beacon, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
      long ageMillis = nowWallMillis - attributes.lastModifiedTime().toMillis();
      if (!attributes.isRegularFile()
          || attributes.size() > FrameCodec.FRAME_BYTES_MAX
          || ageMillis > OwnFolder.OUT_AGE_MILLIS_MAX) {
        return Optional.empty();
      }
      return senderOf
          .apply(Bytes.copyOf(Files.readAllBytes(beacon)))
          .filter(sender -> !sender.equals(self));
    } catch (IOException e) {
      // Either there is no beacon, or opening the folder will report the error.
      return Optional.empty();
    }
  }
}
