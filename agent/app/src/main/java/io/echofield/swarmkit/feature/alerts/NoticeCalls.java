package io.echofield.swarmkit.feature.alerts;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.app.node.NodeHost;
import io.echofield.swarmkit.link.proxy.Proxies;
import io.echofield.swarmkit.notice.DeliveryException;
import io.echofield.swarmkit.notice.Notice;
import io.echofield.swarmkit.notice.host.HostSenders;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells where notices go, and tests whether they arrive. */
public final class NoticeCalls {
  private static final String TEST_TEXT =
      "This is a test. Messages about silent machines arrive here.";

  private final NodeHost agent;

  public NoticeCalls(NodeHost agent) {
    this.agent = agent;
  }

  /** Answers {@code notices.list}. */
  public Map<String, Object> list(Arguments arguments) {
    AgentNode node = agent.node();
    List<Map<String, Object>> rows = dispatcher(node).rows();
    rows.forEach(row -> advise(row, "notices.to"));
    Optional<Map<String, Object>> alive = node.alive().map(HeartbeatService::row);
    alive.ifPresent(row -> advise(row, "notices.alive"));
    ApiAnswer overview = node.api().call("overview", Map.of());
    return Documents.of("notices.list")
        .with("node", node.settings().nodeId().text())
        .with("running", node.notices().isPresent())
        .with("destinations", rows)
        .with("alive", alive)
        .with("waiting", NoticeReport.waiting(rows))
        .with("speakers", senders(overview))
        .with("speakers_unreachable", unreachable(overview))
        .withSaid("command", node.notices().isPresent() ? "" : "echofield agent run")
        .with("silent_after_s", node.settings().notices().silentAfterMillis() / 1_000);
  }

  private static void advise(Map<String, Object> row, String setting) {
    if (row.containsKey("fault")) {
      row.put("next", NoticeReport.next(row, setting));
    }
  }

  /** Answers {@code notices.test}: sends a message to each destination, and the alive call. */
  public Map<String, Object> test(Arguments arguments) throws AgentException {
    AgentNode node = agent.node();
    String name = node.settings().nodeId().text();
    if (node.notices().isEmpty()) {
      throw new AgentException(
          Exit.UNAVAILABLE, name + " does not run", "start it: echofield agent run");
    } else if (!node.notices().get().hasReceivers() && node.alive().isEmpty()) {
      throw new AgentException(
          Exit.FAILED, name + " sends no notices", "see how to change that: echofield notices");
    }
    List<Map<String, Object>> rows =
        node.notices().get().test(new Notice(name, TEST_TEXT, "", Instant.now(), false));
    Optional<Map<String, Object>> alive = node.alive().map(HeartbeatService::test);
    return Documents.of("notices.test")
        .with("node", name)
        .with(
            "accepted",
            Stream.concat(rows.stream(), alive.stream())
                .allMatch(row -> row.get("accepted").equals(true)))
        .with("destinations", rows)
        .with("alive", alive);
  }

  /** Adds where notices go to a {@code status} or {@code overview}. */
  public static void put(AgentNode node, ApiAnswer answer, Map<String, Object> document) {
    List<Map<String, Object>> rows = dispatcher(node).rows();

    List<String> senders = senders(answer).isEmpty() ? unreachable(answer) : senders(answer);
    Row notices = new Row().with("text", NoticeReport.text(rows, senders));
    if (rows.isEmpty() && senders.isEmpty()) {
      notices.put("next", "echofield notices");
    }
    notices.put("to", rows.stream().map(row -> row.get("to")).toList());
    document.put("notices", notices.with("waiting", NoticeReport.waiting(rows)));
  }

  private static List<String> senders(ApiAnswer answer) {
    return new Arguments(answer.document()).list("speakers");
  }

  private static List<String> unreachable(ApiAnswer answer) {
    return new Arguments(answer.document()).list("speakers_unreachable");
  }

  /** Returns that of a running node, or one that only reads what waits. */
  private static NoticeDispatcher dispatcher(AgentNode node) {
    return node.notices()
        .orElseGet(
            () ->
                new NoticeDispatcher(
                    new HostSenders(
                        (topic, json, deadline) -> {
                          throw new DeliveryException("the node does not run", null);
                        },
                        Proxies.NONE),
                    node.settings().notices().to(),
                    new NodeFolders(node.settings().dataDir()).notices(),
                    InstantSource.system()));
  }
}
