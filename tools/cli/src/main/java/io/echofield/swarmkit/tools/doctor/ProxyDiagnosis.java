package io.echofield.swarmkit.tools.doctor;

import io.echofield.swarmkit.api.node.LinkList;
import io.echofield.swarmkit.api.node.LinkRow;
import io.echofield.swarmkit.link.proxy.Proxies;
import io.echofield.swarmkit.link.proxy.ProxyServer;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.util.Map;
import java.util.Optional;

/** Detects a proxy that is set in the user's shell but not configured for the agent. */
public final class ProxyDiagnosis {
  private ProxyDiagnosis() {}

  /**
   * Returns a note if a link that is down may need the proxy.
   *
   * @param settings the agent's answer to {@code config.show}, with its defaults
   * @param links its answer to {@code link.list}
   * @param environment the environment variables of this command
   */
  public static Optional<Diagnosis> of(
      AnswerFields settings, AnswerFields links, Map<String, String> environment) {
    boolean agentHasNone =
        settings.docs("settings").stream()
            .anyMatch(
                one -> one.text("setting").equals("proxy") && one.text("from").equals("default"));
    boolean down =
        links.as(LinkList.class).links().stream()
            .anyMatch(link -> link.state().equals(LinkRow.DOWN));
    if (!agentHasNone || !down) {
      return Optional.empty();
    }
    return Proxies.variableNames("https").stream()
        .filter(name -> !environment.getOrDefault(name, "").isBlank())
        .findFirst()
        .flatMap(name ->
            ProxyServer.parse(environment.get(name), name)
                .fold(Optional::of, reason -> Optional.<ProxyServer>empty()))
        .map(proxy ->
            Diagnosis.note(
                "proxy",
                "this shell uses " + proxy + ", and the agent uses none",
                "if a link needs it, add to the agent's configuration: proxy: " + proxy,
                ""));
  }
}
