package io.echofield.swarmkit.app.calls;

import static io.echofield.swarmkit.api.call.CallSignature.Argument.flag;
import static io.echofield.swarmkit.api.call.CallSignature.Argument.text;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.MachineChoice;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.call.Call;
import io.echofield.swarmkit.api.call.CallSignature;
import io.echofield.swarmkit.api.call.CheckedCall;
import io.echofield.swarmkit.api.call.DeclaredCalls;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.app.node.NodeHost;
import io.echofield.swarmkit.app.settings.shared.ConfigDocument;
import io.echofield.swarmkit.app.settings.stored.StoredSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Routes an agent's API calls. It handles calls about the swarm itself, and passes all others to
 * the running node and its features. Thread-safe.
 */
public final class CallRouter implements DeclaredCalls {
  private final NodeHost agent;
  private final ChangeGate gate;
  private final SortedMap<String, Call> ownCallByName = new TreeMap<>();

  public CallRouter(NodeHost agent, ChangeGate gate) {
    this.agent = agent;
    this.gate = gate;
    List<Call> settings =
        List.of(
            OwnCalls.of(
                    CallSignature.of("agent.reload", flag("check"))
                        .mutating("reload the configuration"),
                    new AgentReload(agent)::reload)
                .withDryRun("check"),
            OwnCalls.of(
                CallSignature.of("link.remove", text("name"), flag("close_broker"))
                    .mutating("remove the link"),
                this::removeLink),
            OwnCalls.of(CallSignature.of("config.show", flag("effective")), this::showConfig)
                .asShortRunning());
    Stream.of(
            settings,
            OwnCalls.joinCalls(agent),
            OwnCalls.memberCalls(agent),
            OwnCalls.brokerCalls(agent))
        .flatMap(List::stream)
        .forEach(call -> ownCallByName.put(call.name(), call));
  }

  @Override
  public Stream<CallSignature> signatures() {
    AgentNode node = agent.node();
    return Stream.of(
            ownCallByName.values().stream().map(Call::signature),
            node.features().signatures(),
            node.api().signatures())
        .flatMap(Function.identity());
  }

  @Override
  public ApiAnswer call(String name, Map<String, Object> arguments) {
    Optional<Call> found = find(name);
    if (found.isEmpty()) {
      return CheckedCall.unknownCallError(name, signatures());
    }
    Call call = found.get();
    return CheckedCall.answer(
        call.signature(),
        arguments,
        agent.name(),
        (checked, dryRun) -> dryRun ? dryRun(call, checked) : route(name, checked));
  }

  /**
   * Describes what a call would do, and validates it as far as possible without changing anything.
   */
  private ApiAnswer dryRun(Call call, Map<String, Object> arguments) {
    return call.dryRun()
        .map(handler -> handler.answer(this::route, arguments))
        .orElseGet(() -> previewWithMachines(call.signature(), arguments));
  }

  /** Returns a dry-run response, listing the target machines if the call selects several. */
  private ApiAnswer previewWithMachines(CallSignature signature, Map<String, Object> arguments) {
    Row preview = signature.dryRunAnswer();
    MachineChoice choice = MachineChoice.of(new Arguments(arguments));
    if (!signature.takesMachines() || choice.isEmpty() || choice.isSingleName()) {
      return preview.ok();
    }
    ApiAnswer matched = route("node.match", arguments);
    return matched.isError()
        ? matched
        : preview.with("nodes", matched.document().get("nodes")).ok();
  }

  private Optional<Call> find(String name) {
    return findOutsideCore(name).or(() -> agent.node().api().find(name));
  }

  private Optional<Call> findOutsideCore(String name) {
    return agent
        .node()
        .features()
        .call(name)
        .or(() -> Optional.ofNullable(ownCallByName.get(name)));
  }

  private ApiAnswer route(String call, Map<String, Object> arguments) {
    if (find(call).orElseThrow().isShortRunning()) {
      return gate.runCall(() -> answer(call, arguments));
    }
    // Calls that are not brief may restart the node or take long. They wait for a restart in
    // progress, but do not hold the lock.
    ApiAnswer waited = gate.runCall(() -> Documents.of(call).ok());
    return waited.isError() ? waited : answer(call, arguments);
  }

  /**
   * Runs a call. Looks it up again, because the node may have been replaced while the call waited
   * for a restart.
   */
  private ApiAnswer answer(String call, Map<String, Object> arguments) {
    return findOutsideCore(call)
        .map(found -> found.answer(arguments))
        .orElseGet(() -> callCore(call, arguments));
  }

  /** Returns the core's answer with the fields that the agent and its features add. */
  private ApiAnswer callCore(String call, Map<String, Object> arguments) {
    AgentNode node = agent.node();
    ApiAnswer answer = node.api().call(call, arguments);
    if (answer.isError()) {
      return answer;
    }
    if (answer.document() instanceof Row document) {
      document.source().ifPresent(core -> AnswerAdditions.add(agent, node, core, document));
    }
    return answer;
  }

  /**
   * Returns the settings in use, even if the configuration file has changed since they were loaded.
   */
  private Map<String, Object> showConfig(Arguments arguments) throws AgentException {
    SettingsResult.Loaded loaded =
        agent
            .loaded()
            .orElseThrow(() ->
                new AgentException(
                    Exit.FAILED,
                    "another program started this node, without a configuration file",
                    ""));
    return ConfigDocument.of(loaded, agent.node().sharedTexts(), arguments.flag("effective"));
  }

  /** Removes a link that {@code join} has stored, or the broker that {@code swarm create} has. */
  private Map<String, Object> removeLink(Arguments arguments) throws AgentException {
    String name = arguments.text("name");
    NodeFolders folders = new NodeFolders(agent.configured().dataDir());
    StoredSettings stored = StoredSettings.read(folders);
    boolean closesBroker =
        arguments.flag("close_broker") && stored.leadsToStoredBroker(agent.configured(), name);
    StoredSettings rest =
        closesBroker ? stored.withoutBroker() : stored.withoutLink(agent.configured(), name);
    agent.change(
        agent.node(),
        () -> {
          rest.write(folders);
          return null;
        });
    return Documents.of("link.remove").with("name", name);
  }

  @Override
  public void close() {
    // Closing the API does not close the agent.
  }
}
