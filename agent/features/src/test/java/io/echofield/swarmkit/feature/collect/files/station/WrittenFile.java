package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.id.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.OptionalLong;

/** One file as its writers know it, through all changes and renames. */
final class WrittenFile {
  /** Its names; the last is the present one. */
  final List<String> paths = new ArrayList<>();

  /** All modification times that it has had, in seconds. */
  final LongSummaryStatistics modified = new LongSummaryStatistics();

  Bytes content = Bytes.EMPTY;

  /** Since when the agent may have known a file of this name. */
  long createdMillis;

  /** When it last changed, or left the folder. */
  long changedMillis;

  /** From when a running agent must know of that. */
  long noticeableMillis;

  /** Since when the agent has been running with that knowledge. */
  OptionalLong noticedMillis = OptionalLong.empty();

  /** The content that the agent has certainly seen settle, unless that was overwritten since. */
  Optional<Bytes> seen = Optional.empty();

  long seenMillis;

  /** Whether the agent has had the time to handle the last change. */
  boolean atRest;

  /** Whether its content has changed without any of its attributes. */
  boolean mapped;

  /**
   * Whether it is a new file to the agent, because a power cut brought it back or the agent was
   * restored.
   */
  boolean returned;

  /** Whether it has yet to settle under a new name. A power cut may then make it look new. */
  boolean justRenamed;

  /**
   * Whether it was rewritten, and the agent may not know. Under a new name it would be another
   * file.
   */
  boolean justRewritten;

  /** Whether it has been changed or renamed since it was created. */
  boolean changed;

  /** Whether a restored agent may remember it as it was before such a change. */
  boolean misremembered;

  /** Whether only the base may know of it. To the base, a later file of its name overwrites it. */
  boolean knownOnlyToBase;

  boolean gone;

  String path() {
    return paths.getLast();
  }

  @Override
  public String toString() {
    return String.join(" > ", paths) + " (" + changedMillis / 1_000 + " s)";
  }
}
