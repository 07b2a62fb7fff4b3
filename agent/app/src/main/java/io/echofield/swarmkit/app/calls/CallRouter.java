package io.echofield.swarmkit.app.calls;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.call.CallSignature;
import io.echofield.swarmkit.api.call.CheckedCall;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.membership.calls.MembershipFile;
import io.echofield.swarmkit.app.membership.calls.OwnerAdvice;
import io.echofield.swarmkit.app.membership.calls.SwarmCreation;
import io.echofield.swarmkit.app.membership.calls.SwarmInvite;
import io.echofield.swarmkit.app.membership.calls.SwarmJoin;
import io.echofield.swarmkit.app.membership.calls.SwarmLeave;
import io.echofield.swarmkit.app.membership.calls.SwarmMembership;
import io.echofield.swarmkit.app.membership.calls.SwarmRecovery;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.app.node.NodeHost;
import io.echofield.swarmkit.app.settings.shared.ConfigDocument;
import io.echofield.swarmkit.app.settings.stored.StoredSettings;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.feature.alerts.NoticeCalls;
import io.echofield.swarmkit.feature.carry.SyncCalls;
import io.echofield.swarmkit.feature.dashboard.PageCalls;
import io.echofield.swarmkit.feature.history.HistoryCalls;
import io.echofield.swarmkit.feature.pause.PauseCalls;
import io.echofield.swarmkit.feature.shared.ShareCalls;
import io.echofield.swarmkit.security.KeyException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Answers the calls of an agent: itself those about its swarm, and through the running node all
 * others. Any thread.
 */
public final class CallRouter implements AgentCalls {
  /** A call that may change files, the node or both. */
  interface Verb {
    Map<String, Object> answer(Arguments arguments)
        throws AgentException, KeyException, IOException;
  }

  private static final int EVENTS_MAX = 1_000;

  /** Those of its own calls that only read, and end soon. */
  private static final Set<String> BRIEF = Set.of("log.list", "config.show", "config.shared");

  private final NodeHost agent;
  private final ChangeGate gate;
  private final TaskRouting routing;
  private final HistoryCalls history;
  private final SortedMap<String, Verb> verbs = new TreeMap<>();

  public CallRouter(NodeHost agent, ChangeGate gate) {
    this.agent = agent;
    this.gate = gate;
    this.routing = new TaskRouting(agent);
    this.history = new HistoryCalls(agent);
    verbs.put("swarm.create", new SwarmCreation(agent)::create);
    SwarmJoin join = new SwarmJoin(agent);
    verbs.put("join", join::join);
    verbs.put("join.progress", join::progress);
    MembershipFile file = new MembershipFile(agent);
    verbs.put("roster.read", file::readPage);
    verbs.put("roster.take", file::takePage);
    SwarmInvite invite = new SwarmInvite(agent);
    verbs.put("swarm.invite", invite::invite);
    verbs.put("swarm.withdraw", invite::withdraw);
    verbs.put("swarm.leave", new SwarmLeave(agent)::leave);
    SwarmMembership membership = new SwarmMembership(agent);
    verbs.put("swarm.members", membership::members);
    verbs.put("swarm.remove", membership::remove);
    verbs.put("swarm.replace", membership::replace);
    verbs.put("swarm.rotate", membership::rotate);
    PauseCalls pause = new PauseCalls(agent);
    verbs.put("swarm.pause", given -> pause.ofSwarm("swarm.pause", true, given));
    verbs.put("swarm.resume", given -> pause.ofSwarm("swarm.resume", false, given));
    verbs.put("agent.pause", given -> pause.ofNode("agent.pause", true, given));
    verbs.put("agent.resume", given -> pause.ofNode("agent.resume", false, given));
    SwarmRecovery recovery = new SwarmRecovery(agent);
    verbs.put("swarm.backup", recovery::backup);
    verbs.put("swarm.recover", recovery::recover);
    verbs.put("link.remove", this::removeLink);
    SyncCalls sync = new SyncCalls(agent);
    verbs.put("sync.inbox", sync::inbox);
    verbs.put("sync.inboxes", sync::inboxes);
    verbs.put("sync.now", sync::now);
    verbs.put("health.history", given -> history.answer(given, false));
    verbs.put("health.fetch", given -> history.answer(given, true));
    verbs.put("log.list", this::log);
    verbs.put("config.show", this::config);
    ShareCalls sharing = new ShareCalls(agent);
    verbs.put("config.share", sharing::share);
    verbs.put("config.shared", sharing::shared);
    verbs.put("page.link", new PageCalls(agent)::link);
    NoticeCalls notices = new NoticeCalls(agent);
    verbs.put("notices.list", notices::list);
    verbs.put("notices.test", notices::test);
    BrokerCalls broker = new BrokerCalls(agent);
    verbs.put("broker.account.add", broker::addAccount);
    verbs.put("broker.account.list", broker::accounts);
    verbs.put("broker.account.remove", broker::removeAccount);
    verbs.put("broker.certificate", broker::certificate);
    verbs.put("broker.test", broker::test);
  }

  @Override
  public ApiAnswer call(String call, Map<String, Object> arguments) {
    return CheckedCall.answer(
        call,
        arguments,
        agent.name(),
        (form, checked, dryRun) -> dryRun ? dryRun(form, checked) : route(call, checked));
  }

  /** Says what a call would do, and checks as much of it as can be checked without a change. */
  private ApiAnswer dryRun(CallSignature form, Map<String, Object> arguments) {
    String call = form.name();
    Row would = Documents.of("dry-run").with("would", form.deed());
    return switch (call) {
      case "task.add" -> route("task.check", arguments);
      case "config.share" -> route(call, with(arguments, "check"));
      case "swarm.create", "swarm.leave" -> route(call, with(arguments, "dry_run"));
      case "task.approve", "task.cancel", "task.reopen", "task.retry" -> {
        ApiAnswer shown = route("task.show", arguments);
        yield shown.isError()
            ? shown
            : would
                .with("id", shown.text("task", "id"))
                .with("status", shown.text("task", "status"))
                .ok();
      }
      default -> would.ok();
    };
  }

  private static Map<String, Object> with(Map<String, Object> arguments, String flag) {
    Map<String, Object> more = new TreeMap<>(arguments);
    more.put(flag, true);
    return more;
  }

  private ApiAnswer route(String call, Map<String, Object> arguments) {
    if (BRIEF.contains(call) || !(verbs.containsKey(call) || call.startsWith("sync."))) {
      return gate.pass(() -> answer(call, arguments));
    }
    // The others may restart the node or take long, so they only wait for a restart to end.
    ApiAnswer waited = gate.pass(() -> Documents.of(call).ok());
    return waited.isError() ? waited : answer(call, arguments);
  }

  private ApiAnswer answer(String call, Map<String, Object> arguments) {
    Verb own = verbs.get(call);
    if (own == null && call.startsWith("sync.")) {
      return agent.node().carry().call(call, arguments);
    } else if (own == null) {
      Optional<ApiAnswer> refusal = routing.refusal(call);
      ApiAnswer answer =
          refusal.orElseGet(() -> agent.node().api().call(call, routing.resolved(call, arguments)));
      if (answer.isError()) {
        return answer;
      } else if (call.equals("why.health")) {
        return new ApiAnswer(answer.exit(), history.withSince(answer));
      }
      return switch (call) {
        case "status" -> withSwarm(answer);
        case "overview" -> withSettings(answer);
        case "ack" -> forThisNode(answer);
        case "health.show" -> withLimits(answer);
        case "link.show" -> withSilence(answer);
        default -> answer;
      };
    }
    try {
      return new ApiAnswer(Exit.OK, own.answer(new Arguments(arguments)));
    } catch (AgentException e) {
      return ApiAnswer.error(e.exit(), e.getMessage(), e.next());
    } catch (KeyException | IOException e) {
      return ApiAnswer.error(Exit.CANNOT_CREATE, e.getMessage(), "");
    } catch (IllegalArgumentException e) {
      return ApiAnswer.error(Exit.USAGE, e.getMessage(), "");
    }
  }

  /** Answers {@code log.list}: what happened to the machines that this node sees. */
  private Map<String, Object> log(Arguments arguments) {
    long after = arguments.number("after", 0, 0, Long.MAX_VALUE);
    int limit = (int) arguments.number("limit", EVENTS_MAX, 1, EVENTS_MAX);
    return Documents.of("log.list")
        .with(
            "events",
            agent.node().events().map(logger -> logger.rows(after, limit)).orElse(List.of()));
  }

  /** Returns the settings of this process, even if its file has changed since. */
  private Map<String, Object> config(Arguments arguments) throws AgentException {
    SettingsResult.Loaded loaded =
        agent
            .loaded()
            .orElseThrow(
                () ->
                    new AgentException(
                        Exit.FAILED,
                        "another program started this node, without a configuration file",
                        ""));
    return ConfigDocument.of(loaded, agent.node().sharedTexts(), arguments.flag("effective"));
  }

  /** Removes a link that {@code join} has stored. */
  private Map<String, Object> removeLink(Arguments arguments) throws AgentException {
    String name = arguments.text("name");
    NodeFolders folders = new NodeFolders(agent.configured().dataDir());
    StoredSettings rest = StoredSettings.read(folders).without(agent.configured(), name);
    agent.change(
        agent.node(),
        () -> {
          rest.write(folders);
          return null;
        });
    return Documents.of("link.remove").with("name", name);
  }

  /** Adds what the node knows as a member of its swarm to its status. */
  private ApiAnswer withSwarm(ApiAnswer status) {
    AgentNode node = agent.node();
    Map<String, Object> document = new LinkedHashMap<>(status.document());
    document.put("closed", node.closed().isPresent());
    node.closed().ifPresent(swarm -> document.put("title", swarm.title()));
    NoticeCalls.put(node, status, document);
    document.put("next_steps", OwnerAdvice.of(node));
    return forThisNode(new ApiAnswer(status.exit(), document));
  }

  /** Adds how long a machine on a link is silent until people are told. */
  private ApiAnswer withSilence(ApiAnswer link) {
    AgentNode node = agent.node();
    long usual = node.settings().notices().silentAfterMillis();
    Map<String, Object> document = new LinkedHashMap<>(link.document());
    LinkName name = new LinkName(((Map<?, ?>) document.get("link")).get("name").toString());
    document.put(
        "silent_after_s", node.driver().query(n -> n.patienceMillis(name, usual)).join() / 1_000);
    return new ApiAnswer(link.exit(), document);
  }

  /** Adds the limits to this node's readings; those of other nodes are unknown. */
  private ApiAnswer withLimits(ApiAnswer health) {
    AgentNode node = agent.node();
    boolean own = node.settings().nodeId().text().equals(health.document().get("node"));
    return own && health.document().containsKey("faults")
        ? new ApiAnswer(
            health.exit(),
            ReadingLimits.in(health.document(), node.settings().checks().thresholds()))
        : health;
  }

  /** Adds this node's name to the commands of problems, if several nodes run on this machine. */
  private ApiAnswer forThisNode(ApiAnswer answer) {
    if (!agent.isOneOfSeveral()) {
      return answer;
    }
    String name = " -n " + agent.name();
    answer.document().computeIfPresent("undo", (field, undo) -> undo + name);
    List<Map<String, Object>> problems = answer.rows("problems");
    for (Map<String, Object> row : problems) {
      String command = String.valueOf(row.get("command"));
      row.computeIfPresent("ack", (field, ack) -> ack + name);
      if (command.startsWith("echofield ") && !row.containsKey("type_on")) {
        row.put("command", command + name);
        row.computeIfPresent(
            "next", (field, next) -> next.toString().endsWith(command) ? next + name : next);
      }
    }
    answer.document().put("problems", problems);
    return answer;
  }

  /** Adds the intervals from which a reader sees how old the data may be. */
  private ApiAnswer withSettings(ApiAnswer overview) {
    AgentNode node = agent.node();
    Map<String, Object> document = new LinkedHashMap<>(overview.document());
    document.put("interval_s", Math.max(1, node.settings().syncIntervalMillis() / 1_000));
    document.put("max_age_s", node.settings().maxAgeMillis() / 1_000);
    node.closed().ifPresent(swarm -> document.put("title", swarm.title()));
    node.events().ifPresent(logger -> document.put("repairs", logger.repairs()));
    NoticeCalls.put(node, overview, document);
    return forThisNode(new ApiAnswer(overview.exit(), document));
  }

  @Override
  public void close() {
    // the agent outlives its calls
  }
}
