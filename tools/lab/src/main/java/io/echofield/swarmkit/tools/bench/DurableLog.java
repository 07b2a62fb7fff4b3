package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.lab.CoreLikeWrites.Turn;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/** A durable store of entries, as compared by {@link DurableAppend}. Not thread-safe. */
interface DurableLog extends AutoCloseable {
  /** Appends a group of entries, and returns once they would survive a power cut. */
  void append(List<Turn> group) throws Exception;

  @Override
  void close() throws IOException, SQLException;
}
