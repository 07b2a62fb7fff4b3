package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskView;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The archive of tasks that were pruned from the ledger. Each method throws {@link CallRefusal} if
 * the archive cannot be read. Thread-safe, but must not be called on the driver thread.
 */
public interface TaskArchive {
  /**
   * Returns the entries of the task whose ID begins with these digits, unless the ledger still
   * keeps such a task.
   */
  Optional<List<StoredEntry>> find(String id);

  /** Returns the entries of tasks, and of the parts of groups that were archived with them. */
  Map<TaskKey, List<StoredEntry>> withParts(Collection<TaskKey> tasks);

  /**
   * Returns at most {@code limit} tasks, the newest first. {@code after} is the cursor from the
   * previous page.
   */
  ListPage<TaskView> page(Predicate<TaskView> filter, Optional<String> after, int limit);
}
