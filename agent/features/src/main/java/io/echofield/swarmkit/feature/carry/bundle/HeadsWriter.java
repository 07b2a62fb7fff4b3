package io.echofield.swarmkit.feature.carry.bundle;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.wire.BundleWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Writes the heads of all logs and their signatures to a bundle, to show what its author has. */
public final class HeadsWriter {
  /** Maximum number of items in one HEADS record, well below the size limit of a record. */
  private static final int HEADS_ITEMS = 512;

  private HeadsWriter() {}

  /** Writes the heads and signatures, sorted by log. */
  public static void write(BundleWriter bundle, List<LogState> states) throws IOException {
    List<LogState> logs = states.stream().sorted(Comparator.comparing(LogState::log)).toList();
    int parts = Math.max(1, (logs.size() + HEADS_ITEMS - 1) / HEADS_ITEMS);
    for (int part = 0; part < parts; part++) {
      List<Message.Heads.Item> items = new ArrayList<>();
      int from = part * HEADS_ITEMS;
      int to = Math.min(logs.size(), from + HEADS_ITEMS);
      for (LogState log : logs.subList(from, to)) {
        items.add(
            new Message.Heads.Item(
                log.log(), log.maxSeq(), log.count(), log.sum(), log.signedSeq()));
      }
      Bytes lower = part == 0 ? Bytes.EMPTY : logs.get(from).log().key();
      Bytes upper = to == logs.size() ? Bytes.EMPTY : logs.get(to).log().key();
      bundle.writeHeads(new Message.Heads(items, new Message.Stamp(0, 0), lower, upper, false));
    }
    for (LogState log : logs) {
      if (log.signature().isPresent()) {
        bundle.writeProof(log.signature().get());
      }
    }
  }
}
