package io.echofield.swarmkit.feature.carry.bundle;

import io.echofield.swarmkit.api.NodeAnswers;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.driver.StoreRefusedException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Reads the ledger of a running node page by page, between its other work. */
public final class RunningLedgerSource implements LedgerSource {
  private final NodeDriver driver;

  public RunningLedgerSource(NodeDriver driver) {
    this.driver = driver;
  }

  @Override
  public List<LogState> logs() throws IOException {
    return await(driver.query(node -> List.copyOf(node.ledger().logs().values())));
  }

  @Override
  public long forgottenEntries() throws IOException {
    return await(driver.query(node -> node.ledger().floor().forgottenEntries()));
  }

  @Override
  public List<StoredEntry> entriesAfter(long arrival) throws IOException {
    return await(driver.query(node -> node.ledger().reader().arrivals(arrival, PAGE_ENTRIES)));
  }

  public static <T> T await(CompletableFuture<T> future) throws IOException {
    try {
      return NodeAnswers.await(future);
    } catch (StoreRefusedException e) {
      throw new IOException("this node cannot read its ledger: " + e.getMessage(), e);
    }
  }
}
