package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.app.membership.Identity;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Draft;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.HeadSig;
import io.echofield.swarmkit.core.ledger.LiveDigest;
import io.echofield.swarmkit.core.ledger.LiveSelection;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.ledger.TaskSteps;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.MapDbStore;
import io.echofield.swarmkit.store.mapdb.journal.StoreSettings;
import io.echofield.swarmkit.wire.EntryWire;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Appends finished tasks directly to a stopped node's store. Signatures are random bytes marked as
 * verified, unless another node will check them.
 *
 * <p>A task has four entries: create, running, its end and a result. One in a hundred has failed,
 * and one in a thousand is the record of an incident that is over. Not thread-safe.
 */
final class FinishedTaskLoad {
  /**
   * Interval between tasks, as in a swarm of a hundred machines that each add a task every ten
   * minutes.
   */
  private static final long TASK_MILLIS = 6_000;

  private static final int TASKS_PER_COMMIT = 250;
  private static final int TASKS_PER_FAILURE = 100;
  private static final int TASKS_PER_INCIDENT = 1_000;
  private static final int SIGNATURE_BYTES = 64;

  private final SplittableRandom random = new SplittableRandom(1);
  private final EntryCodec codec;
  private final SwarmHash hash;
  private final Signer realSigner;
  private final Signer fakeSigner;
  private final long firstMillis;
  private final List<Write> writes = new ArrayList<>();
  private final SortedMap<TaskKey, String> notes = new TreeMap<>();
  private LogState log;
  private LiveDigest live = LiveDigest.EMPTY;
  private long arrivals;
  private int tasks;
  private Bytes chain = SwarmHash.CHAIN_START;
  private int firstSignedTask = Integer.MAX_VALUE;

  /**
   * Creates a load whose last task will have the current time.
   *
   * @param member creates and runs all tasks
   */
  FinishedTaskLoad(Identity member, int tasksMax) {
    this.hash = member.hash();
    this.realSigner = member.signer();
    this.codec = new EntryWire(hash);
    this.fakeSigner =
        new RandomSigner(member.signer().author(), member.signer().publicKey(), random);
    this.log = LogState.empty(new LogId(fakeSigner.author(), 1));
    this.firstMillis = System.currentTimeMillis() - tasksMax * TASK_MILLIS;
  }

  private record RandomSigner(Author author, Bytes publicKey, SplittableRandom random)
      implements Signer {
    @Override
    public Bytes sign(Bytes message) {
      return randomBytes(random, SIGNATURE_BYTES);
    }
  }

  private static Bytes randomBytes(SplittableRandom random, int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return Bytes.copyOf(bytes);
  }

  /** Signs the tasks from this number on with the member's key, which is slow. */
  void signFrom(int task) {
    firstSignedTask = task;
  }

  /** Queues a note by the member, which the next {@link #growTo} writes first. */
  void queueNote(TaskKey task, String text) {
    notes.put(task, text);
  }

  /**
   * Adds tasks until the store holds {@code total}, and marks them all as confirmed on the link.
   */
  void growTo(int total, Path folder, LinkName link) throws StoreException {
    try (MapDbStore store = new MapDbStore(folder, codec, StoreSettings.of("benchmark"))) {
      Restored restored = store.open();
      live = restored.live();
      arrivals = restored.arrivals();
      notes.forEach((task, text) -> addNote(task, text, store.reader().live(task)));
      notes.clear();
      while (tasks < total) {
        for (int i = 0; i < TASKS_PER_COMMIT && tasks < total; i++) {
          addTask();
        }
        if (tasks == total) {
          Bytes signature = realSigner.sign(hash.headSignInput(log.log(), log.maxSeq(), chain));
          log = log.withProof(new HeadSig(log.log(), log.maxSeq(), chain, signature, Bytes.EMPTY));
        }
        writes.add(new Write.Log(log));
        writes.add(new Write.Digest(live));
        writes.add(new Write.Cursor(link, arrivals));
        store.commit(writes);
        writes.clear();
      }
    }
  }

  private void addNote(TaskKey task, String text, List<StoredEntry> existing) {
    Entry note = append(task.bytes(), HybridTime.ofWall(firstMillis), new Body.Note(text)).entry();
    List<EntryId> ids = new ArrayList<>(List.of(note.id()));
    existing.forEach(stored -> ids.add(stored.entry().id()));
    live = new LiveDigest(live.count() + 1, live.sum().plus(note.id()));
    writes.add(new Write.Live(task, ids));
  }

  private void addTask() {
    tasks++;
    HybridTime time = HybridTime.ofWall(firstMillis + tasks * TASK_MILLIS);
    StoredEntry create = append(Bytes.EMPTY, time, create(time));
    TaskKey key = TaskId.of(create.entry().id()).key();
    Body end =
        tasks % TASKS_PER_FAILURE == 1 ? TaskSteps.failed(0, 1, "exit 1") : TaskSteps.done(0, 1);
    List<StoredEntry> all = new ArrayList<>(List.of(create));
    for (Body step :
        List.of(new Body.Life(0, 1, Phase.RUNNING, ""), end, new Body.Result(0, 1, "ok"))) {
      time = time.next();
      all.add(append(key.bytes(), time, step));
    }
    List<EntryId> ids = LiveSelection.select(all).stream().map(one -> one.entry().id()).toList();
    ids.forEach(id -> live = new LiveDigest(live.count() + 1, live.sum().plus(id)));
    writes.add(new Write.Live(key, ids));
  }

  private Body create(HybridTime time) {
    boolean incident = tasks % TASKS_PER_INCIDENT == 0;
    Map<String, String> parameters =
        incident
            ? Map.of(
                "incident", String.valueOf(tasks),
                "kind", "critical",
                "machines", fakeSigner.author().toString(),
                "since", String.valueOf(time.wallMillis() / 1_000),
                "over", "yes")
            : Map.of("text", "check the pump number " + tasks);
    return new Body.Create(
        randomBytes(random, Body.Create.SALT_BYTES),
        new ActionName(incident ? "swarm-alarm" : "notify"),
        Optional.of(fakeSigner.author()),
        0,
        Spec.of(parameters),
        false,
        List.of(),
        Bytes.EMPTY);
  }

  /**
   * Whether the current task needs a valid signature. Incident records do, because they may be
   * retained longer than the tasks around them.
   */
  private boolean needsValidSignature() {
    return tasks >= firstSignedTask
        || (firstSignedTask < Integer.MAX_VALUE && tasks % TASKS_PER_INCIDENT == 0);
  }

  private StoredEntry append(Bytes task, HybridTime time, Body body) {
    Entry entry =
        codec.compose(
            new Draft(log.log(), log.maxSeq() + 1, 0, task, time, body),
            needsValidSignature() ? realSigner : fakeSigner);
    chain = hash.chain(chain, entry.id());
    StoredEntry stored = new StoredEntry(entry, ++arrivals, body.requiresSignature());
    log = log.plus(entry);
    writes.add(new Write.Append(stored));
    return stored;
  }
}
