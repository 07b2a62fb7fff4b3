package io.echofield.swarmkit.tools.cli.tree;

import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.VersionVerb;
import io.echofield.swarmkit.tools.cli.agent.AgentVerbs;
import io.echofield.swarmkit.tools.cli.agent.DoctorVerb;
import io.echofield.swarmkit.tools.cli.agent.PauseVerbs;
import io.echofield.swarmkit.tools.cli.config.ConfigCheckVerb;
import io.echofield.swarmkit.tools.cli.config.ConfigVerbs;
import io.echofield.swarmkit.tools.cli.config.ShareVerbs;
import io.echofield.swarmkit.tools.cli.ledger.LedgerCareVerbs;
import io.echofield.swarmkit.tools.cli.ledger.LedgerVerbs;
import io.echofield.swarmkit.tools.cli.ledger.SyncExportVerb;
import io.echofield.swarmkit.tools.cli.ledger.SyncImportVerbs;
import io.echofield.swarmkit.tools.cli.ledger.SyncVerbs;
import io.echofield.swarmkit.tools.cli.link.AccountVerbs;
import io.echofield.swarmkit.tools.cli.link.BrokerCertificateVerb;
import io.echofield.swarmkit.tools.cli.link.BrokerTestVerb;
import io.echofield.swarmkit.tools.cli.link.BrokerVerbs;
import io.echofield.swarmkit.tools.cli.link.LinkVerbs;
import io.echofield.swarmkit.tools.cli.link.OutboxVerbs;
import io.echofield.swarmkit.tools.cli.status.HealthHistoryVerb;
import io.echofield.swarmkit.tools.cli.status.HealthRunVerb;
import io.echofield.swarmkit.tools.cli.status.HealthVerbs;
import io.echofield.swarmkit.tools.cli.status.NoticeVerbs;
import io.echofield.swarmkit.tools.cli.status.OpenVerb;
import io.echofield.swarmkit.tools.cli.status.StatusVerb;
import io.echofield.swarmkit.tools.cli.status.WatchVerb;
import io.echofield.swarmkit.tools.cli.status.WhyNodeVerb;
import io.echofield.swarmkit.tools.cli.status.WhyOutboxVerb;
import io.echofield.swarmkit.tools.cli.status.WhyVerbs;
import io.echofield.swarmkit.tools.cli.swarm.AbsenceVerbs;
import io.echofield.swarmkit.tools.cli.swarm.InviteVerbs;
import io.echofield.swarmkit.tools.cli.swarm.JoinVerb;
import io.echofield.swarmkit.tools.cli.swarm.KeysInitVerb;
import io.echofield.swarmkit.tools.cli.swarm.NodeVerbs;
import io.echofield.swarmkit.tools.cli.swarm.RecoveryVerbs;
import io.echofield.swarmkit.tools.cli.swarm.SwarmCreateVerb;
import io.echofield.swarmkit.tools.cli.swarm.SwarmLeaveVerb;
import io.echofield.swarmkit.tools.cli.swarm.SwarmVerbs;
import io.echofield.swarmkit.tools.cli.task.TaskAddVerb;
import io.echofield.swarmkit.tools.cli.task.TaskVerbs;
import io.echofield.swarmkit.tools.demo.DemoVerb;
import io.echofield.swarmkit.tools.manual.VerbText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * The tree of commands.
 *
 * <p>Registers only the branch that the arguments choose, because each command adds milliseconds to
 * every start. If they choose none, registers all, so that the parser can suggest a similar name.
 */
final class Verbs {
  private static final Set<String> FLAGS_WITH_VALUE =
      Set.of("-c", "--config", "-n", "--node-id", "--data-dir", "-o", "--output", "--timeout");

  private static final List<Verb> OWN =
      List.of(
          Verb.of("demo", DemoVerb::new),
          Verb.group(
              "agent",
              "agent run|once|stop|pause|resume",
              "Runs, pauses and stops a node on this machine.",
              Verb.of("run", AgentVerbs.Run::new),
              Verb.of("once", AgentVerbs.Once::new),
              Verb.of("stop", AgentVerbs.Stop::new),
              Verb.of("pause", PauseVerbs.OfAgent::new),
              Verb.of("resume", PauseVerbs.ResumeAgent::new)),
          Verb.of("status", StatusVerb::new),
          Verb.of("watch", WatchVerb::new),
          Verb.of("ack", AbsenceVerbs.Ack::new),
          Verb.of("doctor", DoctorVerb::new),
          Verb.of(CheckVerb.NAME, CheckVerb::new),
          Verb.of("open", OpenVerb::new),
          Verb.group(
              "swarm",
              "swarm create|invite|withdraw|members|remove|leave|...",
              "Manages the members of a closed swarm.",
              Verb.of("create", SwarmCreateVerb::new),
              Verb.of("invite", InviteVerbs.Invite::new),
              Verb.of("withdraw", InviteVerbs.Withdraw::new),
              Verb.of("members", SwarmVerbs.Members::new),
              Verb.of("remove", SwarmVerbs.Remove::new),
              Verb.of("replace", InviteVerbs.Replace::new),
              Verb.of("leave", SwarmLeaveVerb::new),
              Verb.of("rotate", SwarmVerbs.Rotate::new),
              Verb.of("pause", PauseVerbs.OfSwarm::new),
              Verb.of("resume", PauseVerbs.ResumeSwarm::new),
              Verb.of("backup", RecoveryVerbs.Backup::new),
              Verb.of("recover", RecoveryVerbs.Recover::new)),
          Verb.of("join", JoinVerb::new),
          Verb.group(
              "node",
              "node list|away|back|forget",
              "Lists the nodes that this one knows, and says which are away.",
              Verb.of("list", NodeVerbs.Listing::new),
              Verb.of("away", AbsenceVerbs.Away::new),
              Verb.of("back", AbsenceVerbs.Back::new),
              Verb.of("forget", NodeVerbs.Forget::new)),
          new Verb(
              "notices",
              Verb.withGlobals(NoticeVerbs.Notices::new),
              List.of(
                  Verb.of("list", NoticeVerbs.Listing::new),
                  Verb.of("test", NoticeVerbs.Test::new))),
          Verb.group(
              "link",
              "link list|show|remove",
              "Shows and removes links to other nodes.",
              Verb.of("list", LinkVerbs.Listing::new),
              Verb.of("show", LinkVerbs.Show::new),
              Verb.of("remove", LinkVerbs.Remove::new)),
          Verb.group(
              "health",
              "health run|show|history",
              "Shows and checks the health of nodes.",
              Verb.of("run", HealthRunVerb::new),
              Verb.of("show", HealthVerbs.Show::new),
              Verb.of("history", HealthHistoryVerb::new)),
          Verb.group(
              "task",
              "task add|actions|list|show|history|cancel|approve|retry|reopen",
              "Adds, lists and changes the tasks of the swarm.",
              Verb.of("add", TaskAddVerb::new),
              Verb.of("actions", TaskVerbs.Actions::new),
              Verb.of("list", TaskVerbs.Listing::new),
              Verb.of("show", TaskVerbs.Show::new),
              Verb.of("history", TaskVerbs.History::new),
              Verb.of("cancel", TaskVerbs.Cancel::new),
              Verb.of("approve", TaskVerbs.Approve::new),
              Verb.of("retry", TaskVerbs.Retry::new),
              Verb.of("reopen", TaskVerbs.Reopen::new)),
          Verb.group(
              "outbox",
              "outbox list|show",
              "Shows the entries that no peer has confirmed yet.",
              Verb.of("list", OutboxVerbs.Listing::new),
              Verb.of("show", OutboxVerbs.Show::new)),
          Verb.group(
              "sync",
              "sync now|export|import|verify|inbox",
              "Exchanges entries now, or by files that you carry.",
              Verb.of("now", SyncVerbs.Now::new),
              Verb.of("export", SyncExportVerb::new),
              Verb.of("import", SyncImportVerbs.Import::new),
              Verb.of("verify", SyncImportVerbs.Verify::new),
              Verb.of("inbox", SyncVerbs.Inbox::new)),
          Verb.group(
              "ledger",
              "ledger hash|heads|verify|snapshot|repair|compact",
              "Shows, checks and repairs the ledger as a whole.",
              Verb.of("hash", LedgerVerbs.Hash::new),
              Verb.of("heads", LedgerVerbs.Heads::new),
              Verb.of("verify", LedgerCareVerbs.Verify::new),
              Verb.of("snapshot", LedgerCareVerbs.Snapshot::new),
              Verb.of("repair", LedgerCareVerbs.Repair::new),
              Verb.of("compact", LedgerCareVerbs.Compact::new)),
          Verb.group(
              "broker",
              "broker run|test|certificate|account",
              "Runs and tests MQTT brokers, and manages access to this node's own.",
              Verb.of("run", BrokerVerbs.Run::new),
              Verb.of("test", BrokerTestVerb::new),
              Verb.of("certificate", BrokerCertificateVerb::new),
              Verb.group(
                  "account",
                  "broker account add|list|remove",
                  "Accounts of other tools, such as Home Assistant, on this node's broker.",
                  Verb.of("add", AccountVerbs.Add::new),
                  Verb.of("list", AccountVerbs.Listing::new),
                  Verb.of("remove", AccountVerbs.Remove::new))),
          Verb.group(
              "config",
              "config init|check|show|share|shared",
              "Writes, checks and shows the configuration; shares it with all machines.",
              Verb.of("init", ConfigVerbs.Init::new),
              Verb.of("check", ConfigCheckVerb::new),
              Verb.of("show", ConfigVerbs.Show::new),
              Verb.of("share", ShareVerbs.Share::new),
              Verb.of("shared", ShareVerbs.Shared::new)),
          Verb.group(
              "keys",
              "keys init",
              "Creates the keys of a closed swarm.",
              Verb.of("init", KeysInitVerb::new)),
          Verb.group(
              "why",
              "why task|health|node|outbox",
              "Explains a state: the reason, since when, and the next step.",
              Verb.of("task", WhyVerbs.Task::new),
              Verb.of("health", WhyVerbs.Health::new),
              Verb.of("node", WhyNodeVerb::new),
              Verb.of("peer", WhyNodeVerb.Peer::new),
              Verb.of("outbox", WhyOutboxVerb::new)),
          Verb.of("completion", CompletionVerb::new),
          Verb.of("man-page", ManPageVerb::new),
          Verb.of("version", VersionVerb::new));

  private Verbs() {}

  /** Registers the commands that these arguments may mean. */
  static void register(CommandLine root, Globals globals, List<String> arguments) {
    List<String> words = words(arguments);
    boolean own =
        OWN.stream().anyMatch(verb -> words.stream().findFirst().equals(Optional.of(verb.name())));
    register(root, globals, own ? OWN : all(), words);
  }

  /** Includes the commands of other jars, which take time to find. */
  static List<Verb> all() {
    List<Verb> added =
        ServiceLoader.load(VerbSource.class).stream()
            .flatMap(source -> source.get().verbs().stream())
            .toList();
    return Stream.of(OWN, added.isEmpty() ? AbsentVerb.LABORATORY : added)
        .flatMap(List::stream)
        .toList();
  }

  /** Describes the program with all installed commands. */
  static VerbText text(Globals globals) {
    return text(globals, all());
  }

  /** Describes the program without the commands of other jars. */
  static VerbText ownText(Globals globals) {
    return text(globals, OWN);
  }

  private static VerbText text(Globals globals, List<Verb> verbs) {
    CommandLine root = new CommandLine(globals);
    register(root, globals, verbs, List.of());
    return VerbText.of(root);
  }

  private static void register(
      CommandLine parent, Globals globals, List<Verb> verbs, List<String> words) {
    Optional<Verb> chosen =
        verbs.stream().filter(v -> !words.isEmpty() && v.name().equals(words.get(0))).findFirst();
    for (Verb verb : chosen.map(List::of).orElse(verbs)) {
      CommandLine line = new CommandLine(verb.command().apply(globals));
      List<String> rest = chosen.isPresent() ? words.subList(1, words.size()) : List.of();
      register(line, globals, verb.below(), rest);
      parent.addSubcommand(verb.name(), line);
    }
  }

  /** Returns the arguments without global options and their values. */
  static List<String> words(List<String> arguments) {
    List<String> words = new ArrayList<>();
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      if (FLAGS_WITH_VALUE.contains(argument)) {
        i++;
      } else if (!argument.startsWith("-")) {
        words.add(argument);
      }
    }
    return words;
  }
}
