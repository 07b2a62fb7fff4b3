package io.echofield.swarmkit.api.call;

import static io.echofield.swarmkit.api.call.CallSignature.Argument.file;
import static io.echofield.swarmkit.api.call.CallSignature.Argument.flag;
import static io.echofield.swarmkit.api.call.CallSignature.Argument.list;
import static io.echofield.swarmkit.api.call.CallSignature.Argument.number;
import static io.echofield.swarmkit.api.call.CallSignature.Argument.text;
import static io.echofield.swarmkit.api.call.CallSignature.Argument.time;

import io.echofield.swarmkit.api.call.CallSignature.Argument;
import java.util.List;

/** The calls that only the command line and the dashboard make; see {@link SupportedCalls}. */
final class CommandCalls {
  private static final Argument NODE = text("node");
  private static final Argument NAME = text("name");
  private static final Argument LINK = text("link");
  private static final Argument REASON = text("reason");
  private static final Argument UNTIL = time("until");

  static final List<CallSignature> ALL =
      List.of(
          new CallSignature("task.check", SupportedCalls.TASK_ADD.arguments(), "", ""),
          CallSignature.of("why.health"),
          CallSignature.of("health.run").changing("run the health checks"),
          CallSignature.of("metrics"),
          CallSignature.of("stop").changing("stop the agent"),
          CallSignature.of("agent.reload", flag("check")).changing("reload the configuration"),
          CallSignature.of("ack", NODE, text("about"), UNTIL, REASON, flag("undo"))
              .forMachines()
              .changing("change which problems are known"),
          CallSignature.of("node.away", NODE, UNTIL)
              .forMachines()
              .changing("declare the node away"),
          CallSignature.of("node.back", NODE).forMachines().changing("declare the node back"),
          CallSignature.of("node.match").forMachines(),
          CallSignature.of("node.forget", NODE).changing("forget the node"),
          CallSignature.of("link.show", LINK),
          CallSignature.of("link.remove", NAME).changing("remove the link"),
          CallSignature.of("outbox.list"),
          CallSignature.of("outbox.show", LINK),
          CallSignature.of("ledger.heads"),
          CallSignature.of("ledger.compact").changing("compact the ledger"),
          CallSignature.of("config.show", flag("effective")),
          CallSignature.of(
                  "swarm.create",
                  text("title"),
                  text("topic_root"),
                  number("port"),
                  flag("no_broker"),
                  flag("no_authority"),
                  flag("encrypt"),
                  number("keep"))
              .changing("close the swarm"),
          CallSignature.of("swarm.members"),
          CallSignature.of("swarm.invite", NODE, number("uses"), flag("offline"))
              .changing("invite a machine"),
          CallSignature.of("swarm.withdraw", text("which")).changing("withdraw invitations"),
          CallSignature.of("swarm.leave").changing("leave the swarm"),
          CallSignature.of("swarm.remove", NODE, flag("stolen")).changing("remove the member"),
          CallSignature.of("swarm.replace", text("old"), text("new"))
              .changing("replace the member"),
          CallSignature.of("swarm.operator", NODE).changing("make the member an operator"),
          CallSignature.of("swarm.rotate").changing("change the swarm's key"),
          CallSignature.of("swarm.backup", flag("written")).changing("make a recovery file"),
          CallSignature.of(
                  "swarm.recover",
                  text("text").upTo(CallSignature.LONG_CHARACTERS_MAX),
                  list("links"))
              .changing("take over the authority"),
          CallSignature.of(
                  "join",
                  text("code").upTo(CallSignature.LONG_CHARACTERS_MAX),
                  file("membership"),
                  list("links"),
                  flag("leave"),
                  flag("reload_follows"),
                  flag("rename").onlyWith("membership"))
              .changing("join the swarm of the invitation"),
          CallSignature.of("join.progress"),
          CallSignature.of("roster.read", number("after")),
          CallSignature.of("roster.take", file("page")).changing("store the roster"),
          CallSignature.of("broker.account.add", NAME, list("read"), list("write"))
              .changing("add the account"),
          CallSignature.of("broker.account.list"),
          CallSignature.of("broker.account.remove", NAME).changing("remove the account"),
          CallSignature.of("broker.certificate"),
          CallSignature.of("broker.test", text("broker"))
              .changing("send test messages to the broker"));

  private CommandCalls() {}
}
