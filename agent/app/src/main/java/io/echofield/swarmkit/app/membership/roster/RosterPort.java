package io.echofield.swarmkit.app.membership.roster;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.driver.NodeDriver;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * The node operations needed to react to roster changes. Called on the driver thread; no method
 * blocks.
 */
public interface RosterPort {
  /** Queues entries to be merged into the ledger. */
  void importEntries(List<Entry> entries);

  /** Sends an enrolment message on one link, if it exists. */
  void post(LinkName link, Bytes message);

  /** Sends an enrolment message on every link. */
  void postAll(Bytes message);

  /** Returns the largest payload of a link; empty if it does not exist. */
  Optional<Integer> frameBytesMax(LinkName link);

  /** Deletes the retained messages of a former member. */
  void clearRetained(NodeId formerMember);

  /** Resends all of this node's retained messages. */
  void resendRetained();

  /** Tells the operator that this version of the roster has removed the node. */
  void reportRemoval(long rosterVersion);

  /** Returns an implementation that delegates to a driver. */
  static RosterPort of(NodeDriver driver) {
    return new RosterPort() {
      @Override
      public void importEntries(List<Entry> entries) {
        var _ = driver.command(new Command.ImportEntries(entries));
      }

      @Override
      public void post(LinkName link, Bytes message) {
        driver.post(link, message);
      }

      @Override
      public void postAll(Bytes message) {
        driver.postAll(message);
      }

      @Override
      public Optional<Integer> frameBytesMax(LinkName name) {
        return driver.links().stream()
            .filter(link -> link.name().equals(name))
            .findFirst()
            .map(link -> link.limits().frameBytesMax());
      }

      @Override
      public void clearRetained(NodeId formerMember) {
        driver.clearRetained(formerMember);
      }

      @Override
      public void resendRetained() {
        driver.reintroduce();
      }

      @Override
      public void reportRemoval(long rosterVersion) {
        LoggerFactory.getLogger(RosterResender.class)
            .warn("roster={} member=removed next=\"echofield join CODE\"", rosterVersion);
      }
    };
  }
}
