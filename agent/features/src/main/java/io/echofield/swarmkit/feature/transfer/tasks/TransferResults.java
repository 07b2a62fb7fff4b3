package io.echofield.swarmkit.feature.transfer.tasks;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Command.EndTransfers.End;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.data.transport.Download;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.link.LinkThread;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends the tasks of transfers, and fails commands whose input cannot arrive. Not thread-safe. */
final class TransferResults {
  private static final Logger LOG = LoggerFactory.getLogger(TransferResults.class);

  private final FeatureContext node;
  private final CommandInputs inputs;
  private final PendingEnds pendingEnds = new PendingEnds(this::write);

  TransferResults(FeatureContext node, CommandInputs inputs) {
    this.node = node;
    this.inputs = inputs;
  }

  void end(Transfer transfer, Download.End end) {
    TaskView task = transfer.task();
    String text = end.text().replaceAll("[\\p{Cc}\\p{Cf}]", " ");
    if (!transfer.isInput()) {
      pendingEnds.add(new End(transfer.key(), task.gen(), task.term(), end.done(), text));
    } else if (!end.done()) {
      inputs.recordFailure(transfer.key(), text);
    }
  }

  void fail(Transfer transfer, String reason) {
    end(transfer, new Download.End(false, reason));
  }

  /** See {@link PendingEnds#write}. */
  @CanIgnoreReturnValue
  long flush(boolean moreExpected) {
    return pendingEnds.write(moreExpected, LinkThread.monoMillis());
  }

  /**
   * Writes transfer results to the ledger. If the store refuses them, the next evaluation retries.
   */
  private boolean write(List<End> all) {
    Reply.Result result =
        node.driver().command(new Command.EndTransfers(all)).exceptionally(e -> null).join();
    if (result instanceof Reply.Accepted) {
      for (End end : all) {
        LOG.info("task={} transfer=ended done={} text=\"{}\"", end.task(), end.done(), end.text());
      }
    }
    return result instanceof Reply.Accepted;
  }
}
