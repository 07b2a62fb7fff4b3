package io.echofield.swarmkit.feature.collect.status;

import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.store.state.SavedFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Decides which losses raise an alert. One that grows raises another after {@code ack}, and
 * otherwise once a day. Not thread-safe.
 */
public final class LossAlerts {
  private static final long REPEAT_MILLIS = 86_400_000;
  private static final int FILE_BYTES_MAX = 4 << 20;

  private record Raised(LossExtent extent, long wallMillis) {}

  private final SavedFile file;
  private final Map<String, Raised> raisedByName;

  /** Reads the earlier alerts from a file. Without it, each open loss raises one again. */
  public LossAlerts(Path path) {
    file = SavedFile.at(path, FILE_BYTES_MAX);
    raisedByName = file.readText(LossAlerts::parse).orElseGet(TreeMap::new);
  }

  private static Map<String, Raised> parse(String text) {
    Map<String, Raised> found = new TreeMap<>();
    for (String line : text.lines().toList()) {
      String[] words = line.split(" ", -1);
      found.put(
          words[0], new Raised(LossExtent.parse(words[1]).orElseThrow(), Long.parseLong(words[2])));
    }
    return found;
  }

  /** Passes one text for all due losses to {@code alert}. If that throws, they stay due. */
  public void raise(CollectStatus status, Consumer<String> alert) {
    List<SourceLoss> due =
        status.losses().stream()
            .filter(loss -> status.isOpen(loss) && isDue(loss, status))
            .toList();
    if (!due.isEmpty()) {
      String others =
          due.size() == 1 ? "" : " For " + (due.size() - 1) + " more, see echofield status.";
      alert.accept(MessageCatalog.of(due.getFirst().problem()) + others);
      due.forEach(
          loss -> raisedByName.put(name(loss), new Raised(loss.extent(), status.nowMillis())));
    }
    StringBuilder lines = new StringBuilder();
    raisedByName.forEach((name, last) ->
        lines.append(Texts.format("%s %s %d\n", name, last.extent().text(), last.wallMillis())));
    file.save(lines.toString());
  }

  /** Whether an open loss has grown since its last alert. */
  public boolean hasUntold(CollectStatus status) {
    return status.losses().stream().filter(status::isOpen).anyMatch(loss -> !isTold(loss));
  }

  private boolean isTold(SourceLoss loss) {
    Raised last = raisedByName.get(name(loss));
    return last != null && last.extent().covers(loss.extent());
  }

  private boolean isDue(SourceLoss loss, CollectStatus status) {
    Raised last = raisedByName.get(name(loss));
    return last == null
        || (!isTold(loss)
            && (status.isAcknowledged(loss, last.extent())
                || Math.abs(status.nowMillis() - last.wallMillis()) >= REPEAT_MILLIS));
  }

  private static String name(SourceLoss loss) {
    return loss.key().station() + "/" + loss.subject();
  }
}
