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
    page.forEach(
        stored -> entries.add(entry(stored, Optional.of(sentences.describe(stored.entry())))));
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
    return new EntryRow(remark(entry), entry.seq(), id, isVerified(stored), sentence);
  }

  Remark remark(Entry entry) {
    Description description = entry.body().accept(new Describer());
    return new Remark(
        Documents.time(entry.hlc().wallMillis()),
        names.forJson(entry.author()),
        description.kind(),
        description.text(),
        Optional.of(description.plain()).filter(plain -> !plain.equals(description.text())));
  }

  private boolean isVerified(StoredEntry stored) {
    Entry entry = stored.entry();
    return entry.body().requiresSignature()
        ? node.ledger().hasValidSignature(stored)
        : node.ledger().log(entry.log()).verifiedSeq() >= entry.seq();
  }

  /**
   * The description of an entry. {@code plain} is the human-readable text, without protocol
   * numbers.
   */
  private record Description(String kind, String text, String plain) {
    Description(String kind, String text) {
      this(kind, text, text);
    }
  }

  private final class Describer implements Body.Visitor<Description> {
    @Override
    public Description create(Body.Create create) {
      return new Description(
          "create", create.action() + " on " + create.target().map(names::forJson).orElse("any"));
    }

    @Override
    public Description edit(Body.Edit edit) {
      return new Description("edit", "version " + edit.spec().version());
    }

    @Override
    public Description phaseChangeOf(Body.Life life) {
      String attempt = "gen " + life.gen() + " term " + life.term();
      String kind = life.phase().name().toLowerCase(Locale.ROOT);
      return new Description(
          kind,
          life.reason().isEmpty() ? attempt : attempt + ": " + life.reason(),
          RepairNote.toDisplayText(life.reason()));
    }

    @Override
    public Description cancel(Body.Cancel cancel) {
      return new Description("cancel", cancel.reason());
    }

    @Override
    public Description reopen(Body.Reopen reopen) {
      return new Description("reopen", "gen " + reopen.gen(), "");
    }

    @Override
    public Description approve(Body.Approve approve) {
      return new Description("approve", "gen " + approve.gen(), "");
    }

    @Override
    public Description note(Body.Note note) {
      return new Description("note", note.text(), TaskSentences.formatNote(note.text(), names));
    }

    @Override
    public Description result(Body.Result result) {
      return new Description("result", result.text());
    }

    @Override
    public Description epochStart(Body.EpochStart epochStart) {
      return new Description("epoch-start", epochStart.cause().name().toLowerCase(Locale.ROOT));
    }

    @Override
    public Description roster(Body.RosterItem roster) {
      return new Description("roster", "version " + roster.version());
    }
  }
}
