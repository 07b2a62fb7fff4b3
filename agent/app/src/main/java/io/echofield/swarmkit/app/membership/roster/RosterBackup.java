package io.echofield.swarmkit.app.membership.roster;

import io.echofield.swarmkit.app.membership.keys.RosterFile;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.driver.AfterCommitHook;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.security.KeyException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the base's {@link RosterFile} complete, and restores entries from it that a damaged store
 * has lost. Peers cannot send those to a base that no longer knows them as members. Confined to the
 * driver thread.
 */
public final class RosterBackup implements AfterCommitHook {
  private static final Logger LOG = LoggerFactory.getLogger(RosterBackup.class);

  private final Path keysFolder;
  private final EntryCodec codec;
  private int lastItemCount;

  public RosterBackup(Path keysFolder, EntryCodec codec) {
    this.keysFolder = keysFolder;
    this.codec = codec;
  }

  @Override
  public long afterCommit(NodeDriver driver, SwarmNode node, Now now) {
    RosterState roster = node.roster();
    int added = roster.itemCount() - lastItemCount;
    lastItemCount = roster.itemCount();
    try {
      if (added < 0) {
        RosterPort.of(driver).importEntries(RosterFile.load(keysFolder, codec));
      } else if (added > 0
          && lastItemCount <= RosterFile.ENTRIES_MAX
          && roster.isBase(node.self())) {
        Set<Entry> entries = new LinkedHashSet<>(RosterFile.load(keysFolder, codec));
        if (entries.addAll(roster.read(node.ledger().reader(), 1, lastItemCount))) {
          RosterFile.write(keysFolder, List.copyOf(entries));
        }
      }
    } catch (KeyException e) {
      LOG.warn("file={} state=not-saved reason=\"{}\"", RosterFile.NAME, e.getMessage());
    }
    return Long.MAX_VALUE;
  }
}
