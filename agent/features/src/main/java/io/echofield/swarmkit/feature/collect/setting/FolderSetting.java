package io.echofield.swarmkit.feature.collect.setting;

import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.delivery.SourceKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One item of the setting {@code collect}: a folder whose files are sent to the base.
 *
 * @param only globs of the file names to send; empty for all
 * @param except globs of the file names to leave out
 * @param settleMillis how long a file must stay unchanged before it is sent
 * @param deletion when delivered files are deleted; empty to keep them
 * @param maxWait how long data may remain undelivered before a problem is reported
 * @param expectMillis how long the folder may go without new data before a problem is reported
 * @param metered whether the data may use metered links
 * @param shared whether the item comes from shared settings, and so needs the owner's consent
 */
public record FolderSetting(
    String name,
    String folder,
    List<String> only,
    List<String> except,
    long settleMillis,
    Optional<Deletion> deletion,
    Optional<Long> maxWait,
    Optional<Long> expectMillis,
    boolean metered,
    boolean shared)
    implements SourceSetting {
  /** Maximum number of sources on one machine. */
  public static final int COUNT_MAX = SourceKey.PER_STATION_MAX;

  public FolderSetting {
    only = List.copyOf(only);
    except = List.copyOf(except);
  }

  @Override
  public FolderSetting asShared() {
    return new FolderSetting(
        name, folder, only, except, settleMillis, deletion, maxWait, expectMillis, metered, true);
  }

  /** Whether the source's folder is this one or lies below it. */
  public boolean isWithin(String other) {
    return (folder + "/").startsWith(other + "/");
  }

  @Override
  public String text() {
    List<String> parts = new ArrayList<>(List.of(folder));
    if (!only.isEmpty()) {
      parts.add("only " + String.join(" ", only));
    }
    if (!except.isEmpty()) {
      parts.add("except " + String.join(" ", except));
    }
    parts.add("settle " + Spans.text(settleMillis));
    deletion.ifPresent(rule -> parts.add("delete " + rule.text()));
    parts.add("max_wait " + Spans.text(maxWaitMillis()));
    expectMillis.ifPresent(millis -> parts.add("expect " + Spans.text(millis)));
    if (metered) {
      parts.add("metered");
    }
    // A reload compares these texts, so 24h must differ from true.
    if (deletion.equals(Optional.of(Deletion.after(Deletion.DAILY.dueMillis())))) {
      parts.add("no early deletion");
    }
    return String.join(", ", parts);
  }

  @Override
  public SourceKind kind() {
    return SourceKind.FILES;
  }
}
