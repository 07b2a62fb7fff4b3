package io.echofield.swarmkit.tools.cli.swarm;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.node.NodeList;
import io.echofield.swarmkit.setting.Wording;
import io.echofield.swarmkit.tools.cli.AnswerFormatter;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.Lists;
import io.echofield.swarmkit.tools.show.ReadingColumn;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that list and forget nodes. */
public final class NodeCommands {
  private NodeCommands() {}

  @Command(
      customSynopsis = "echofield node list [--readings] [--sort COLUMN] [-o json|jsonl]",
      description = {
        "Lists every known node, with its state and the reason.",
        "Nodes never expire: one that stays unreachable shows as silent or",
        "offline."
      },
      footer = {
        "  echofield node list",
        "  echofield node list --sort disk",
        "  echofield node list -o jsonl | grep '\"state\":\"offline\"'"
      })
  public static final class Listing extends Subcommand {
    @Option(
        names = "--readings",
        description =
            "show load, CPU, RAM, disk, temperature, battery, services down and named readings")
    private boolean readings;

    @Option(
        names = "--sort",
        paramLabel = "COLUMN",
        description =
            "sort by a reading, worst first: load, cpu, ram, disk, temp, battery or down;"
                + " or by a named one, lowest first")
    private String sort;

    @Override
    public Integer call() {
      AnswerFormatter table = readings || sort != null ? Lists::readings : Lists::nodes;
      return request("node.list").mapAnswer(this::sortNodes).print("nodes", table);
    }

    private ApiAnswer sortNodes(ApiAnswer answer) {
      if (sort != null && !answer.isError()) {
        Comparator<Map<String, Object>> order =
            Comparator.comparingDouble(sortColumn(answer)::rank);
        answer.document().put("nodes", answer.rows("nodes").stream().sorted(order).toList());
      }
      return answer;
    }

    private ReadingColumn sortColumn(ApiAnswer answer) {
      List<ReadingColumn> columns =
          ReadingColumn.of(AnswerFields.of(answer).as(NodeList.class).nodes());
      for (ReadingColumn column : columns) {
        if (column.name().equalsIgnoreCase(sort.replace('-', '_'))) {
          return column;
        }
      }
      throw new Failure(
          Exit.USAGE,
          "--sort: there is no column " + Wording.quote(sort),
          "choose one of " + String.join(", ", columns.stream().map(ReadingColumn::name).toList()));
    }
  }

  @Command(
      customSynopsis = "echofield node forget NODE [-o json]",
      description = {
        "Removes a node that is gone for good from the lists.",
        "Its tasks stay. If it returns, it is listed again; in a closed swarm, use \"swarm",
        "remove\" to keep it out."
      },
      footer = "  echofield node forget van-1")
  public static final class Forget extends Subcommand {
    @Parameters(paramLabel = "NODE", description = "a name from node list")
    private String node;

    @Override
    public Integer call() {
      String removed = " was removed from the lists; it reappears if it sends messages again";
      return request("node.forget")
          .with("node", node)
          .withDryRunText("forget " + node)
          .print((doc, colours, now) -> List.of(doc.text("node") + removed));
    }
  }
}
