package io.echofield.swarmkit.feature.retention;

import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Entry;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** Where the entries that this node's floors forget are stored first. One writer at a time. */
public interface Archive {
  /** The entries of one floor. Those of a task are added together. */
  interface Volume extends AutoCloseable {
    void add(List<Entry> entries) throws IOException;

    /** Makes it durable and readable. */
    void finish() throws IOException;

    /** Discards it unless it is finished. */
    @Override
    void close() throws IOException;
  }

  Volume begin(long floorNumber) throws IOException;

  /** Returns the creates of those of the tasks that it has. */
  List<Entry> creates(Set<TaskKey> tasks) throws IOException;
}
