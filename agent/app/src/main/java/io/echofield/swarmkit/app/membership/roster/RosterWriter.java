package io.echofield.swarmkit.app.membership.roster;

import io.echofield.swarmkit.app.membership.keys.RosterChange;
import io.echofield.swarmkit.app.membership.keys.RosterComposer;
import io.echofield.swarmkit.app.membership.keys.SwarmKeys;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.security.KeyException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * Changes the roster on a running node that has the authority's key, one change at a time.
 * Thread-safe, but must not be called on the driver thread.
 */
public final class RosterWriter {
  private final NodeDriver driver;
  private final RosterComposer composer;
  private final SwarmKeys keys;

  public RosterWriter(NodeDriver driver, RosterComposer composer, SwarmKeys keys) {
    this.driver = driver;
    this.composer = composer;
    this.keys = keys;
  }

  private record PreparedChange(RosterComposer.Base base, RosterChange change) {}

  /**
   * Writes the next version of the roster, which then spreads like every entry.
   *
   * @param change computes the change from the current roster, on the driver thread
   * @return the new version
   * @throws KeyException if the change conflicts with the current members, or the store rejects it
   */
  public synchronized long change(Function<SwarmNode, RosterChange> change) throws KeyException {
    try {
      PreparedChange prepared =
          driver
              .query(node ->
                  new PreparedChange(
                      composer.readBase(node.roster(), node.ledger(), keys), change.apply(node)))
              .join();
      HybridTime now = HybridTime.ofWall(System.currentTimeMillis());
      List<Entry> entries = composer.compose(prepared.base(), prepared.change(), now);
      Reply.Result result = driver.command(new Command.ImportEntries(entries)).join();
      if (result instanceof Reply.Refused refused) {
        throw new KeyException("cannot change the roster: " + refused.reason());
      }
      return prepared.base().version() + 1;
    } catch (CompletionException e) {
      throw new KeyException("cannot change the roster: " + e.getCause().getMessage(), e);
    }
  }
}
