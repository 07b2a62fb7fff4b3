package io.echofield.swarmkit.data.delivery.station;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.delivery.NoteSender;
import io.echofield.swarmkit.data.delivery.SourceKind;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.SourceReport;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Tells the base about sources that were removed from the settings, so that it stops listing them.
 * Their state stays, so a source that is added again sends nothing twice. Only {@link #shipments}
 * is thread-safe.
 */
public final class RetiredSources {
  /** Name of the marker file which records that the base knows of a source's removal. */
  public static final String MARKER = "retired";

  /** Name of the file with the disk that a source expects. Removing a source gives its disk up. */
  public static final String DISK_FILE = "disk";

  private final Function<String, FileTree> stateOf;
  private final NoteSender notes;
  private final LossReader losses;
  private final Map<String, SourceReport> pending = new ConcurrentHashMap<>();
  private final long serial = new SecureRandom().nextLong();
  private long startMillis;
  private long dueMillis;

  /** Reads what a source that no longer runs has lost. The base may not have heard of it yet. */
  public interface LossReader {
    SourceReport.Builder read(FileTree state) throws IOException;
  }

  /** {@code stateOf} returns the folder of a source's own files. */
  public RetiredSources(Function<String, FileTree> stateOf, NoteSender notes, LossReader losses) {
    this.losses = losses;
    this.stateOf = stateOf;
    this.notes = notes;
  }

  /** Sets the sources that have stored state but are no longer active. */
  public void setInactive(List<String> names) {
    pending.clear();
    for (String name : names) {
      try (FileTree state = stateOf.apply(name)) {
        if (state.stat(MARKER).isEmpty()) {
          pending.put(name, losses.read(state).setRetired(true).build());
        }
        if (state.stat(DISK_FILE).isPresent()) {
          state.delete(DISK_FILE);
          state.syncFolder("");
        }
      } catch (IOException e) {
        // Without a usable folder, its receipt could not be recorded either.
      }
    }
    startMillis = LinkThread.monoMillis();
    dueMillis = startMillis;
  }

  /** Sends the reports that are due, and returns the milliseconds until the next ones, if any. */
  public OptionalLong report(BaseContact base) {
    long now = LinkThread.monoMillis();
    if (now >= dueMillis) {
      dueMillis = now + base.retryPauseMillis(now - startMillis, CollectHold.NOT_HELD);
      pending.forEach((name, report) -> notes.send(base.author(), note(name, report)));
    }
    return pending.isEmpty() ? OptionalLong.empty() : OptionalLong.of(dueMillis - now);
  }

  private CollectNote note(String name, SourceReport report) {
    return CollectNote.newBuilder().setSource(name).setSerial(serial).setReport(report).build();
  }

  /** Returns the same reports for carriers. They get no receipt, so each carrier takes them. */
  public List<Shipment> shipments(Author base) {
    return pending.entrySet().stream()
        .map(
            one ->
                Shipment.ofStatus(
                    SourceKind.FILES.heading(base, one.getKey()),
                    ProtoBytes.encode(note(one.getKey(), one.getValue()))))
        .toList();
  }

  public void onReceipt(CollectNote note) throws IOException {
    if (note.getSerial() == serial && pending.remove(note.getSource()) != null) {
      try (FileTree state = stateOf.apply(note.getSource())) {
        state.openToWrite(MARKER, FileTree.PRIVATE).close();
      }
    }
  }
}
