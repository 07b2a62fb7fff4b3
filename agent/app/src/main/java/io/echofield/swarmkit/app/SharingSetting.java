package io.echofield.swarmkit.app;

import java.util.List;
import java.util.Optional;

/**
 * What a machine takes of the settings that operators share.
 *
 * @param programs whether they may run programs and delete files here
 * @param keep keys as {@code config show} has them, or their beginnings, that they do not change
 * @param own the settings of the machine without shared ones; empty if none were added
 * @param scripts whether they may bring scripts and schedules
 * @param repairs the services that their rules restart also in the mode dry-run
 */
public record SharingSetting(
    boolean programs,
    List<String> keep,
    Optional<Settings> own,
    boolean scripts,
    List<String> repairs) {
  /** Name of the setting that allows programs and deletion. */
  public static final String PROGRAMS = "accept.shared_programs";

  public static final SharingSetting USUAL = new SharingSetting(false, List.of(), Optional.empty());

  public SharingSetting {
    keep = List.copyOf(keep);
    repairs = List.copyOf(repairs);
  }

  /** Accepts no scripts and no repairs. */
  public SharingSetting(boolean programs, List<String> keep, Optional<Settings> own) {
    this(programs, keep, own, false, List.of());
  }

  /** Whether the machine keeps its own value of a key. */
  public boolean keeps(String key) {
    return keep.stream().anyMatch(kept -> key.equals(kept) || key.startsWith(kept + "."));
  }
}
