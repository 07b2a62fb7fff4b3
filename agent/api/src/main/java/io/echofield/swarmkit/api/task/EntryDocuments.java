package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.NodeNames;
import io.echofield.swarmkit.api.Row;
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

/** Entries of the ledger as JSON documents. Called on the node's thread. */
public final class EntryDocuments {
  private final SwarmNode node;
  private final NodeNames names;

  public EntryDocuments(SwarmNode node, NodeNames names) {
    this.node = node;
    this.names = names;
  }

  /** Answers {@code task.history} with a page of at most {@code limit} entries. */
  Row history(TaskKey key, List<StoredEntry> page, int limit) {
    TaskSentences sentences = new TaskSentences(names);
    List<Row> entries = new ArrayList<>();
    page.forEach(
        stored -> entries.add(entry(stored).with("sentence", sentences.next(stored.entry()))));
    Row document = Documents.of("task.history").with("id", key.toString()).with("entries", entries);
    return page.size() < limit ? document : document.with("next", page.get(limit - 1).arrival());
  }

  /** Returns the row of an entry in a history or an outbox. */
  public Row entry(StoredEntry stored) {
    Entry entry = stored.entry();
    return remark(entry)
        .with("seq", entry.seq())
        .with("entry", entry.id().toString().substring(0, 16))
        .with("proven", proven(stored));
  }

  /** Returns when who wrote an entry, its kind, and what it says in a few words. */
  Row remark(Entry entry) {
    Said said = entry.body().accept(new Wording());
    return new Row()
        .with("time", Documents.time(entry.hlc().wallMillis()))
        .with("author", names.field(entry.author()))
        .with("kind", said.kind())
        .with("text", said.text())
        .with("plain", Optional.of(said.plain()).filter(plain -> !plain.equals(said.text())));
  }

  private boolean proven(StoredEntry stored) {
    Entry entry = stored.entry();
    return entry.body().isSkind()
        ? node.ledger().proven(stored)
        : node.ledger().log(entry.log()).provenSeq() >= entry.seq();
  }

  /** {@code plain}: the text for people, without numbers of the protocol. */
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
      return new Said("note", note.text(), new StoredTexts(names).note(note.text()));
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
