package io.echofield.swarmkit.tools.cli.status;

import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.ScheduleFormatter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists the schedules of all machines. */
@Command(
    customSynopsis = "echofield schedule list [NODE] [-o json|jsonl]",
    description = {
      "Lists the schedules of all machines, each with its last and its next run.",
      "Write schedules into a machine's configuration or into shared settings:",
      "  schedules: [{do: update-maps, at: \"03:00\"}, {do: sync-data, every: 15m}]",
      "  schedules: [{do: monthly-report, cron: \"52 6 1 * *\"}]"
    },
    footer = {"  echofield schedule list", "  echofield schedule list van-2 -o json"})
public final class ScheduleListCommand extends Subcommand {
  @Parameters(paramLabel = "NODE", arity = "0..1", description = "only this machine")
  private String node;

  @Override
  public Integer call() {
    return request("schedule.list").with("node", node).print("schedules", ScheduleFormatter::list);
  }
}
