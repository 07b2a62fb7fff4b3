package io.echofield.swarmkit.data.delivery.station;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.delivery.NoteSender;
import io.echofield.swarmkit.data.delivery.SourceKind;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.SourceReport;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Tells the base about sources that were removed from the settings, so that it stops listing them.
 * It does so again after each start of the base, which may have been restored. Their state stays,
 * so a source that is added again sends nothing twice. Only {@link #shipments} is thread-safe.
 */
public final class RetiredSources {
  /** Name of the marker file which records that a base has heard of a source's removal. */
  public static final String MARKER = "retired";

  /** Name of the file with the disk that a source expects. Removing a source gives its disk up. */
  public static final String DISK_FILE = "disk";

  /** The collected folder may also be restored while the base runs. */
  private static final long REPEAT_MILLIS = TimeUnit.DAYS.toMillis(1);

  private final Function<String, FileTree> stateOf;
  private final NoteSender notes;
  private final LongSupplier clock;
  private final long serial = new SecureRandom().nextLong();

  private final Map<String, SourceReport> reportByName = new ConcurrentHashMap<>();
  private final Set<String> marked = ConcurrentHashMap.newKeySet();
  private Optional<Reader> lastReader = Optional.empty();

  // The present round of reports over a link.
  private final Set<String> unanswered = new HashSet<>();
  private Optional<BaseContact> addressee = Optional.empty();
  private long startMillis;
  private long dueMillis;
  private long repeatMillis;

  /** Reads the last report of a source that no longer runs. Equal readers give equal reports. */
  public interface Reader {
    SourceReport.Builder read(FileTree state) throws IOException;
  }

  /** {@code stateOf} returns the folder of a source's own files. */
  public RetiredSources(Function<String, FileTree> stateOf, NoteSender notes, LongSupplier clock) {
    this.stateOf = stateOf;
    this.notes = notes;
    this.clock = clock;
  }

  /** Sets the sources that have stored state but are no longer active. */
  public void setInactive(List<String> names, Reader reader) {
    reportByName.keySet().retainAll(names);
    marked.retainAll(names);
    unanswered.retainAll(names);
    for (String name : names) {
      if (!reportByName.containsKey(name) || !lastReader.equals(Optional.of(reader))) {
        read(name, reader);
      }
    }
    lastReader = Optional.of(reader);
    restartBackoff(clock.getAsLong());
  }

  private void read(String name, Reader reader) {
    try (FileTree state = stateOf.apply(name)) {
      if (state.stat(DISK_FILE).isPresent()) {
        state.delete(DISK_FILE);
        state.syncFolder("");
      }
      if (state.stat(MARKER).isPresent()) {
        marked.add(name);
      }
      SourceReport report = reader.read(state).setRetired(true).build();
      if (!report.equals(reportByName.put(name, report))) {
        unanswered.add(name);
      }
    } catch (IOException e) {
      // Without a usable folder, its receipt could not be recorded either.
    }
  }

  private void restartBackoff(long nowMillis) {
    startMillis = nowMillis;
    dueMillis = nowMillis;
  }

  /** Sends the reports that are due, and returns the milliseconds until the next ones, if any. */
  public OptionalLong report(BaseContact base) {
    long now = clock.getAsLong();
    if (now >= repeatMillis || addressee.filter(base::isSameProcess).isEmpty()) {
      addressee = Optional.of(base);
      repeatMillis = now + REPEAT_MILLIS;
      unanswered.addAll(reportByName.keySet());
      restartBackoff(now);
    }
    if (now >= dueMillis) {
      dueMillis = now + base.retryPauseMillis(now - startMillis, CollectHold.NOT_HELD);
      unanswered.forEach(name -> notes.send(base.author(), note(name, reportByName.get(name))));
    }
    return reportByName.isEmpty()
        ? OptionalLong.empty()
        : OptionalLong.of((unanswered.isEmpty() ? repeatMillis : dueMillis) - now);
  }

  private CollectNote note(String name, SourceReport report) {
    return CollectNote.newBuilder().setSource(name).setSerial(serial).setReport(report).build();
  }

  /** Returns the same reports for carriers. They get no receipt, so each carrier takes them. */
  public List<Shipment> shipments(Author base) {
    return reportByName.entrySet().stream()
        .filter(one -> !marked.contains(one.getKey()) || canShowLoss(one.getValue()))
        .map(one ->
            Shipment.ofStatus(
                SourceKind.FILES.heading(base, one.getKey()),
                ProtoBytes.encode(note(one.getKey(), one.getValue()))))
        .toList();
  }

  private static boolean canShowLoss(SourceReport report) {
    return report.getDeliveredCount() + report.getSummary().getLossesCount() > 0
        || report.hasFinalMessages();
  }

  public void onReceipt(CollectNote note) throws IOException {
    String name = note.getSource();
    if (note.getSerial() == serial && unanswered.remove(name) && marked.add(name)) {
      try (FileTree state = stateOf.apply(name)) {
        state.openToWrite(MARKER, FileTree.PRIVATE).close();
      }
    }
  }
}
