package io.echofield.swarmkit.app;

import java.util.List;
import java.util.Optional;

/**
 * Limits what the settings shared by operators may do on this machine.
 *
 * @param programs whether shared settings may run programs and delete files
 * @param keep keys or key prefixes, as in {@code config show}, that shared settings cannot override
 * @param own the machine's local settings; empty if no shared settings were applied
 * @param scripts whether shared settings may add scripts and schedules
 * @param repairs the services that shared rules may restart even in dry-run mode
 */
public record SharingSetting(
    boolean programs,
    List<String> keep,
    Optional<Settings> own,
    boolean scripts,
    List<String> repairs) {
  /** Name of the setting that allows shared configurations to run programs and delete files. */
  public static final String PROGRAMS = "accept.shared_programs";

  public SharingSetting {
    keep = List.copyOf(keep);
    repairs = List.copyOf(repairs);
  }

  /** Whether the local value of a key is protected from shared settings. */
  public boolean keeps(String key) {
    return keep.stream().anyMatch(kept -> key.equals(kept) || key.startsWith(kept + "."));
  }

  /** Whether both sections are kept, which means that the machine takes nothing at all. */
  public boolean keepsAll() {
    return keeps("health") && keeps("remediation");
  }
}
