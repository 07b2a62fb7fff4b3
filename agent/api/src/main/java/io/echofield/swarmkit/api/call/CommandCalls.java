package io.echofield.swarmkit.api.call;

import io.echofield.swarmkit.api.call.CallSignature.Argument;
import io.echofield.swarmkit.api.call.CallSignature.JsonType;
import java.util.List;

/** The calls that only the command line and the dashboard make; see {@link SupportedCalls}. */
final class CommandCalls {
  /** The bound of an argument that holds a whole file or record. */
  private static final int FILE_CHARACTERS_MAX = ApiServer.BODY_BYTES_MAX;

  private static final Argument NODE = text("node");
  private static final Argument NAME = text("name");
  private static final Argument LINK = text("link");
  private static final Argument REASON = text("reason");
  private static final Argument UNTIL = Argument.of("until", JsonType.TIME, "");

  static final List<CallSignature> ALL =
      List.of(
          new CallSignature("task.check", SupportedCalls.TASK_ADD.arguments(), "", ""),
          call("why.health"),
          call("health.run").changing("run the health checks"),
          call("metrics"),
          call("log.list", number("after"), number("limit")),
          call("stop").changing("stop the agent"),
          call("agent.pause", text("service"), UNTIL, REASON).changing("pause the node or check"),
          call("agent.resume", text("service")).changing("resume the node or check"),
          call("ack", NODE, text("about"), UNTIL, REASON, flag("undo"))
              .changing("change which problems are known"),
          call("node.away", NODE, UNTIL).changing("declare the node away"),
          call("node.back", NODE).changing("declare the node back"),
          call("node.forget", NODE).changing("forget the node"),
          call("link.show", LINK),
          call("link.remove", NAME).changing("remove the link"),
          call("outbox.list"),
          call("outbox.show", LINK),
          call("ledger.heads"),
          call("ledger.compact").changing("compact the ledger"),
          call("config.show", flag("effective")),
          call("config.shared"),
          call(
                  "config.share",
                  text("text").upTo(FILE_CHARACTERS_MAX),
                  text("file"),
                  text("label"),
                  flag("previous"),
                  flag("stop"),
                  flag("check"))
              .changing("change the shared settings"),
          call("page.link", flag("renew")).changing("show or renew the link to the dashboard"),
          call("notices.list"),
          call("notices.test").changing("send a test alert"),
          call(
                  "swarm.create",
                  text("title"),
                  text("topic_root"),
                  number("port"),
                  flag("no_authority"))
              .changing("close the swarm"),
          call("swarm.members"),
          call("swarm.invite", NODE, number("uses"), flag("offline")).changing("invite a machine"),
          call("swarm.withdraw", text("which")).changing("withdraw invitations"),
          call("swarm.leave").changing("leave the swarm"),
          call("swarm.remove", NODE).changing("remove the member"),
          call("swarm.replace", text("old"), text("new")).changing("replace the member"),
          call("swarm.rotate").changing("change the swarm's key"),
          call("swarm.pause", UNTIL, REASON).changing("pause the swarm"),
          call("swarm.resume").changing("resume the swarm"),
          call("swarm.backup", flag("written")).changing("make a recovery file"),
          call("swarm.recover", text("text").upTo(CallSignature.LONG_CHARACTERS_MAX))
              .changing("take over the authority"),
          call(
                  "join",
                  text("code").upTo(CallSignature.LONG_CHARACTERS_MAX),
                  text("membership").upTo(FILE_CHARACTERS_MAX),
                  list("links").onlyWith("code"),
                  flag("leave"),
                  flag("rename").onlyWith("membership"))
              .changing("join the swarm of the invitation"),
          call("join.progress"),
          call("roster.read", number("after")),
          call("roster.take", text("page").upTo(FILE_CHARACTERS_MAX)).changing("store the roster"),
          call("broker.account.add", NAME, list("read"), list("write")).changing("add the account"),
          call("broker.account.list"),
          call("broker.account.remove", NAME).changing("remove the account"),
          call("broker.certificate"),
          call("broker.test", text("broker")).changing("send test messages to the broker"),
          call("sync.now").changing("sync on every link"),
          call("sync.inbox", text("folder")).changing("watch the folder"),
          call("sync.inboxes"),
          call("sync.maker", text("swarm"), text("maker"), text("file")),
          call("sync.lacking", NODE, number("after")),
          call(
                  "sync.take",
                  text("record").upTo(FILE_CHARACTERS_MAX),
                  text("maker"),
                  text("maker_name"),
                  LINK,
                  flag("roster_only"))
              .changing("import the entries"));

  private CommandCalls() {}

  private static CallSignature call(String name, Argument... arguments) {
    return new CallSignature(name, List.of(arguments), "", "");
  }

  private static Argument text(String name) {
    return Argument.of(name, JsonType.TEXT, "");
  }

  private static Argument number(String name) {
    return Argument.of(name, JsonType.NUMBER, "");
  }

  private static Argument flag(String name) {
    return Argument.of(name, JsonType.FLAG, "");
  }

  private static Argument list(String name) {
    return Argument.of(name, JsonType.LIST, "");
  }
}
