package io.echofield.swarmkit.feature.retention;

import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Entry;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** Stores entries before this node's retention floors delete them. One writer at a time. */
public interface Archive {
  /** The archived entries of one retention floor. All entries of a task are added together. */
  interface Volume extends AutoCloseable {
    void add(List<Entry> entries) throws IOException;

    /** Makes the volume durable and readable. */
    void finish() throws IOException;

    /** Discards the volume unless it is finished. */
    @Override
    void close() throws IOException;
  }

  Volume newVolume(long floorNumber) throws IOException;

  /** Returns the creation entries of those of the given tasks that are in the archive. */
  List<Entry> findCreateEntries(Set<TaskKey> tasks) throws IOException;
}
