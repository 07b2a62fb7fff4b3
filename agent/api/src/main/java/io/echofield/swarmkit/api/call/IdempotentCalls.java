package io.echofield.swarmkit.api.call;

import java.util.Map;
import java.util.Set;

/** The calls that a client may repeat freely: they change nothing, or nothing the second time. */
public final class IdempotentCalls {
  private static final Set<String> NAMES =
      Set.of(
          "broker.account.list",
          "broker.certificate",
          "config.show",
          "file.check",
          "file.list",
          "file.read",
          "health.history",
          "health.run",
          "health.show",
          "ledger.compact",
          "ledger.hash",
          "ledger.heads",
          "link.list",
          "link.shared",
          "link.show",
          "log.list",
          "metrics",
          "node.list",
          "node.match",
          "notices.list",
          "outbox.list",
          "outbox.show",
          "overview",
          "page.link",
          "page.logins",
          "roster.read",
          "roster.take",
          "schedule.list",
          "status",
          "stop",
          "swarm.members",
          "sync.inboxes",
          "sync.lacking",
          "sync.maker",
          "sync.now",
          "sync.take",
          "task.actions",
          "task.check",
          "task.history",
          "task.list",
          "task.output",
          "task.show",
          "why.health",
          "why.task");

  private IdempotentCalls() {}

  public static boolean contains(String call, Map<String, Object> arguments) {
    return NAMES.contains(call) || Boolean.TRUE.equals(arguments.get("dry_run"));
  }
}
