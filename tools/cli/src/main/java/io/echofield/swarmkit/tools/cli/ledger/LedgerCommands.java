package io.echofield.swarmkit.tools.cli.ledger;

import io.echofield.swarmkit.tools.cli.Subcommand;
import java.util.List;
import picocli.CommandLine.Command;

/** Commands that show hashes of the ledger. */
public final class LedgerCommands {
  private LedgerCommands() {}

  @Command(
      customSynopsis = "echofield ledger hash [-o json]",
      description = {
        "Prints a hash of the states of all tasks.",
        "Two nodes with equal hashes show the same tasks. To compare their histories too, use",
        "\"ledger heads\"."
      },
      footer = {
        "  echofield ledger hash -n a",
        "  [ \"$$(echofield ledger hash -n a)\" = \"$$(echofield ledger hash -n b)\" ]"
      })
  public static final class Hash extends Subcommand {
    @Override
    public Integer call() {
      return request("ledger.hash").print((doc, colours, now) -> List.of(doc.text("ledger")));
    }
  }

  @Command(
      customSynopsis = "echofield ledger heads [-o json]",
      description = {
        "Prints a hash of the complete history.",
        "Two nodes with equal hashes have the same entries and head signatures in every log,",
        "including entries that no longer determine any task state."
      },
      footer = "  echofield ledger heads -n node-a")
  public static final class Heads extends Subcommand {
    @Override
    public Integer call() {
      return request("ledger.heads").print((doc, colours, now) -> List.of(doc.text("heads")));
    }
  }
}
