package io.echofield.swarmkit.feature.dashboard;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.links.OwnAddresses;
import io.echofield.swarmkit.app.node.HttpServers;
import io.echofield.swarmkit.app.node.NodeHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Answers the call for the link that opens the web page. */
public final class PageCalls {
  private final NodeHost agent;

  public PageCalls(NodeHost agent) {
    this.agent = agent;
  }

  /** Returns the links. With {@code renew} they are new, and the earlier ones stop working. */
  public Map<String, Object> link(Arguments arguments) throws AgentException {
    HttpServers doors =
        agent
            .doors()
            .orElseThrow(
                () ->
                    new AgentException(
                        Exit.UNAVAILABLE, "no agent runs here", "echofield agent run"));
    if (arguments.flag("renew")) {
      doors.renewPage();
    }
    String key = "/#" + doors.page().key().text();

    HostPort here = new HostPort(agent.configured().http().host(), doors.port());

    Optional<Integer> port = doors.page().remotePort();
    List<Object> others = new ArrayList<>();
    if (port.isPresent() && agent.configured().tools().pageTls()) {
      for (String address : OwnAddresses.all()) {
        others.add("https://" + new HostPort(address, port.get()).text() + key);
      }
    }
    return Documents.of("page.link")
        .with("node", agent.name().text())
        .with("link", "http://" + here.text() + key)
        .with("elsewhere", others);
  }
}
