package io.echofield.swarmkit.feature.upgrade;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.RemedyException;
import java.nio.file.Path;
import java.util.List;

/** Provides access to the parts of an agent that must work after an upgrade. */
public interface UpgradeHost {
  /** Returns the latest script job of each execution lane. */
  List<Job.RunAction> scripts();

  /** Returns the orders that the node offers now. */
  List<Action> orders();

  Path storeFolder();

  /** Returns the newest store format that this version can read. */
  int storeFormat();

  boolean brokerListens();

  /**
   * Whether the node has contact that a new version must regain, which excludes that with a passing
   * van. Confined to the driver thread.
   *
   * @param operator the member that ordered the upgrade
   */
  boolean hasLastingContact(SwarmNode core, Author operator);

  /** Whether a member's messages arrive on a configured link. Confined to the driver thread. */
  boolean hears(SwarmNode core, Author member);

  /** Sends a no-op request to the root process, and waits for the response. */
  void probeRoot(long deadlineNanos) throws RemedyException;
}
