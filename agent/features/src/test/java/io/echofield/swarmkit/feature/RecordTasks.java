package io.echofield.swarmkit.feature;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes the task of a record, without a ledger. */
public final class RecordTasks {
  private RecordTasks() {}

  /** Returns a verified, finished task, with these notes of its creator. */
  public static TaskView of(ActionName action, Map<String, String> parameters, String... notes) {
    Spec spec = Spec.of(parameters);
    Author author = new Author(Bytes.ofHex("0a0b0c0d0e0f"));
    Optional<Author> self = Optional.of(author);
    Bytes salt = Bytes.copyOf(new byte[Body.Create.SALT_BYTES]);
    Entry create =
        new Entry(
            new EntryId(Bytes.copyOf(new byte[EntryId.BYTES])),
            new LogId(author, 1),
            1,
            0,
            Bytes.EMPTY,
            HybridTime.ofWall(HybridTime.BASE_MILLIS),
            new Body.Create(salt, action, self, 0, spec, false, List.of(), Bytes.EMPTY),
            Bytes.EMPTY,
            true);
    return new TaskView(
        create,
        true,
        false,
        spec,
        create,
        0,
        1,
        TaskStatus.DONE,
        self,
        1,
        List.of(),
        false,
        false,
        "",
        Stream.of(notes).map(text -> note(create, text)).toList(),
        create.hlc(),
        Phase.DONE);
  }

  private static Entry note(Entry create, String text) {
    return new Entry(
        create.id(),
        create.log(),
        2,
        0,
        Bytes.copyOf(new byte[TaskKey.BYTES]),
        create.hlc(),
        new Body.Note(text),
        Bytes.EMPTY,
        true);
  }
}
