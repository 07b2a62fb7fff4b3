package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.NodeNames;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.RepairNote;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Entries of the ledger as JSON documents. Called on the driver thread. */
public final class EntryDocuments {
  private final SwarmNode node;
  private final NodeNames names;

  public EntryDocuments(SwarmNode node, NodeNames names) {
    this.node = node;
    this.names = names;
  }

  /** Answers {@code task.history} with a page of at most {@code limit} entries. */
  TaskHistory history(TaskKey key, List<StoredEntry> page, int limit, boolean isArchived) {
    TaskSentences sentences = new TaskSentences(names);
    List<EntryRow> entries = new ArrayList<>();
    page.forEach(stored -> entries.add(entry(stored, Optional.of(sentences.next(stored.entry())))));
    Optional<Long> next =
        page.size() < limit ? Optional.empty() : Optional.of(page.get(limit - 1).arrival());
    return new TaskHistory(key.toString(), entries, next, Documents.unlessFalse(isArchived));
  }

  /** Returns the row of an entry in an outbox. */
  public EntryRow entry(StoredEntry stored) {
    return entry(stored, Optional.empty());
  }

  private EntryRow entry(StoredEntry stored, Optional<String> sentence) {
    Entry entry = stored.entry();
    String id = entry.id().toString().substring(0, 16);
    return new EntryRow(remark(entry), entry.seq(), id, proven(stored), sentence);
  }

  Remark remark(Entry entry) {
    Said said = entry.body().accept(new Wording());
    return new Remark(
        Documents.time(entry.hlc().wallMillis()),
        names.field(entry.author()),
        said.kind(),
        said.text(),
        Optional.of(said.plain()).filter(plain -> !plain.equals(said.text())));
  }

  private boolean proven(StoredEntry stored) {
    Entry entry = stored.entry();
    return entry.body().isSkind()
        ? node.ledger().proven(stored)
        : node.ledger().log(entry.log()).provenSeq() >= entry.seq();
  }

  /**
   * The description of an entry. {@code plain} is the human-readable text, without protocol
   * numbers.
   */
  private record Said(String kind, String text, String plain) {
    Said(String kind, String text) {
      this(kind, text, text);
    }
  }

  private final class Wording implements Body.Visitor<Said> {
    @Override
    public Said create(Body.Create create) {
      return new Said(
          "create", create.action() + " on " + create.target().map(names::field).orElse("any"));
    }

    @Override
    public Said edit(Body.Edit edit) {
      return new Said("edit", "version " + edit.spec().version());
    }

    @Override
    public Said life(Body.Life life) {
      String place = "gen " + life.gen() + " term " + life.term();
      String kind = life.phase().name().toLowerCase(Locale.ROOT);
      return new Said(
          kind,
          life.reason().isEmpty() ? place : place + ": " + life.reason(),
          RepairNote.plain(life.reason()));
    }

    @Override
    public Said cancel(Body.Cancel cancel) {
      return new Said("cancel", cancel.reason());
    }

    @Override
    public Said reopen(Body.Reopen reopen) {
      return new Said("reopen", "gen " + reopen.gen(), "");
    }

    @Override
    public Said approve(Body.Approve approve) {
      return new Said("approve", "gen " + approve.gen(), "");
    }

    @Override
    public Said note(Body.Note note) {
      return new Said("note", note.text(), TaskSentences.plain(note.text(), names));
    }

    @Override
    public Said result(Body.Result result) {
      return new Said("result", result.text());
    }

    @Override
    public Said epochStart(Body.EpochStart epochStart) {
      return new Said("epoch-start", epochStart.cause().name().toLowerCase(Locale.ROOT));
    }

    @Override
    public Said roster(Body.RosterItem roster) {
      return new Said("roster", "version " + roster.version());
    }
  }
}
