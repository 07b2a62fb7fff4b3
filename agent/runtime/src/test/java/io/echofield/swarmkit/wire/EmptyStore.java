package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.LedgerReader;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import java.util.List;
import java.util.Optional;

/** What a store without entries answers. */
final class EmptyStore implements LedgerReader {
  @Override
  public boolean contains(EntryId id) {
    return false;
  }

  @Override
  public List<StoredEntry> byPrefix(Bytes idPrefix, int max) {
    return List.of();
  }

  @Override
  public List<StoredEntry> log(LogId log, long fromSeq, long toSeq, int max) {
    return List.of();
  }

  @Override
  public List<StoredEntry> live(TaskKey key) {
    return List.of();
  }

  @Override
  public List<StoredEntry> history(TaskKey key, long afterArrival, int max) {
    return List.of();
  }

  @Override
  public List<TaskKey> tasks(Optional<TaskKey> after, int max) {
    return List.of();
  }

  @Override
  public List<TaskKey> tasksByHexPrefix(String hexDigits, int max) {
    return List.of();
  }

  @Override
  public List<StoredEntry> arrivals(long afterArrival, int max) {
    return List.of();
  }
}
