package io.echofield.swarmkit.feature.retention;

import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Lookup;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.task.ListPage;
import io.echofield.swarmkit.api.task.TaskArchive;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads tasks from the archive. Must not be called on the driver thread. */
final class ArchivedTasks implements Feature, TaskArchive {
  private static final Pattern ID = Pattern.compile("[0-9a-f]{4,32}");
  private static final Pattern CURSOR_PATTERN = Pattern.compile("(.+\\.bundle):([0-9]{1,9})");
  private static final int KEY_DIGITS = 2 * TaskKey.BYTES;

  /** Maximum number of late entries that are read from the ledger for an archived task. */
  private static final int LATE_ENTRIES_MAX = 1_000;

  /**
   * Maximum number of volumes read per call, which takes a few seconds. The next call continues
   * from there.
   */
  private static final int VOLUMES_MAX = 4;

  private record IndexedTask(int index, TaskView task) {}

  private final NodeClient client;
  private final ArchiveFolder archive;

  ArchivedTasks(FeatureContext node) {
    this.client = node.client();
    this.archive = new ArchiveFolder(node.dataDir(), node.swarmId(), node.signer());
  }

  @Override
  public Optional<List<StoredEntry>> find(String id) {
    try {
      return byPrefix(id.toLowerCase(Locale.ROOT));
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  @Override
  public ListPage<TaskView> page(Predicate<TaskView> wanted, Optional<String> after, int limit) {
    Optional<Matcher> cursor = after.map(CURSOR_PATTERN::matcher);
    if (cursor.isPresent() && !cursor.get().matches()) {
      throw new IllegalArgumentException(
          "no page of archived tasks ended at \"" + after.get() + "\"");
    }
    try {
      return list(wanted, cursor, limit);
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  private static CallRefusal unreadable(IOException e) {
    return new CallRefusal(
        Exit.FAILED,
        "cannot read the archive: " + e.getMessage(),
        "restore that file from a backup, or move it out of the folder",
        e);
  }

  private static boolean isCreateOf(Entry entry, ActionName action) {
    return entry.body() instanceof Body.Create create && create.action().equals(action);
  }

  @Override
  public Map<TaskKey, List<StoredEntry>> withParts(Collection<TaskKey> tasks) {
    Set<Long> keys = tasks.stream().map(key -> key.bytes().longAt(0)).collect(Collectors.toSet());
    try {
      return byTask(
          archive.entries(keys::contains, entry -> isCreateOf(entry, InternalTasks.GROUP_PART)));
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  /**
   * Returns the entries of a task that only the archive has, including entries that arrived after
   * it was archived.
   */
  private Optional<List<StoredEntry>> byPrefix(String prefix) throws IOException {
    if (!ID.matcher(prefix).matches() || client.query(core -> !mayBeArchived(core, prefix))) {
      return Optional.empty();
    }
    String digits = prefix.substring(0, Math.min(prefix.length(), KEY_DIGITS));
    int shift = 4 * (KEY_DIGITS - digits.length());
    long wanted = Long.parseUnsignedLong(digits, 16);
    List<Entry> found = archive.entries(key -> key >>> shift == wanted);
    List<TaskKey> keys =
        found.stream()
            .filter(entry ->
                entry.body() instanceof Body.Create && entry.id().toString().startsWith(prefix))
            .map(create -> TaskKey.of(create.id()))
            .toList();
    if (keys.size() > 1) {
      throw new CallRefusal(
          Exit.USAGE, keys.size() + " archived tasks begin with " + prefix, "type more digits");
    } else if (keys.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(byTask(found).get(keys.getFirst()));
  }

  /** Groups archived entries by task, and adds entries that arrived after archiving. */
  private Map<TaskKey, List<StoredEntry>> byTask(List<Entry> archived) {
    Map<TaskKey, List<StoredEntry>> tasks = new TreeMap<>();
    archived.stream()
        .collect(Collectors.groupingBy(entry -> entry.key().orElseThrow()))
        .forEach((key, taskEntries) ->
            tasks.put(key, client.query(core -> withLateEntries(core, key, taskEntries))));
    return tasks;
  }

  private static List<StoredEntry> withLateEntries(
      SwarmNode core, TaskKey key, List<Entry> archived) {
    Set<Entry> all = new LinkedHashSet<>(archived);
    core.ledger().reader().history(key, 0, LATE_ENTRIES_MAX).stream()
        .filter(late ->
            !late.entry().body().requiresSignature() || core.ledger().hasValidSignature(late))
        .forEach(late -> all.add(late.entry()));
    return toStoredEntries(all);
  }

  private static boolean mayBeArchived(SwarmNode core, String prefix) {
    // Archived tasks are deleted from the ledger in steps, so the ledger may still contain part of
    // a group.
    return core.ledger().floor().exists()
        && new Lookup(core)
            .tasks(prefix).stream().allMatch(task -> core.ledger().floor().forgets(task.create()));
  }

  private static List<StoredEntry> toStoredEntries(Collection<Entry> entries) {
    List<StoredEntry> stored = new ArrayList<>();
    entries.forEach(entry -> stored.add(new StoredEntry(entry, stored.size() + 1L, true)));
    return stored;
  }

  /**
   * Lists archived tasks, newest first. A cursor consists of a volume name and a task's position in
   * that volume.
   */
  private ListPage<TaskView> list(Predicate<TaskView> wanted, Optional<Matcher> after, int limit)
      throws IOException {
    List<Path> volumes = archive.volumes();
    if (volumes.isEmpty()) {
      throw new CallRefusal(
          Exit.FAILED,
          "this machine has no archive",
          "only the base has one, once the swarm has forgotten tasks: echofield swarm keep");
    }
    List<IndexedTask> found = new ArrayList<>();
    Optional<String> next = Optional.empty();
    int read = 0;
    for (Path volume : volumes) {
      String name = volume.getFileName().toString();
      int order = after.map(cursor -> name.compareTo(cursor.group(1))).orElse(-1);
      int before = 0;
      if (order < 0) {
        before = Integer.MAX_VALUE;
      } else if (order == 0) {
        before = Integer.parseInt(after.get().group(2));
      }
      if (before == 0) {
        continue;
      } else if (read++ == VOLUMES_MAX) {
        next = Optional.of(name + ":" + 999_999_999);
        break;
      }
      found.addAll(newestTasks(volume, before, limit - found.size(), wanted));
      if (found.size() == limit) {
        next = Optional.of(name + ":" + found.get(limit - 1).index());
        break;
      }
    }
    return new ListPage<>(found.stream().map(IndexedTask::task).toList(), next);
  }

  private List<IndexedTask> newestTasks(
      Path volume, int before, int max, Predicate<TaskView> wanted) throws IOException {
    Deque<IndexedTask> newest = new ArrayDeque<>();
    SortedMap<Integer, List<Entry>> slice = new TreeMap<>();
    Consumer<SwarmNode> fold =
        core -> {
          slice.forEach((index, entries) ->
              core.ledger()
                  .taskOf(toStoredEntries(entries))
                  .filter(task -> wanted.test(task) && core.ledger().floor().forgets(task.create()))
                  .ifPresent(task -> newest.addFirst(new IndexedTask(index, task))));
          slice.clear();
          while (newest.size() > max) {
            newest.removeLast();
          }
        };
    AtomicInteger tasks = new AtomicInteger();
    archive.read(
        volume,
        entries -> {
          if (tasks.get() < before) {
            slice.put(tasks.getAndIncrement(), entries);
          }
          if (slice.size() == 4 * NodeClient.SLICE_TASKS) {
            client.run(fold);
          }
        });
    client.run(fold);
    return List.copyOf(newest);
  }
}
