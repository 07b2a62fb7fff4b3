package io.echofield.swarmkit.tools.cli.tree;

import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.VersionCommand;
import io.echofield.swarmkit.tools.cli.agent.AgentCommands;
import io.echofield.swarmkit.tools.cli.agent.DoctorCommand;
import io.echofield.swarmkit.tools.cli.agent.PauseCommands;
import io.echofield.swarmkit.tools.cli.agent.ReloadCommand;
import io.echofield.swarmkit.tools.cli.config.ConfigAcceptCommand;
import io.echofield.swarmkit.tools.cli.config.ConfigCheckCommand;
import io.echofield.swarmkit.tools.cli.config.ConfigCommands;
import io.echofield.swarmkit.tools.cli.config.ShareCommands;
import io.echofield.swarmkit.tools.cli.ledger.DecodeCommand;
import io.echofield.swarmkit.tools.cli.ledger.LedgerCommands;
import io.echofield.swarmkit.tools.cli.ledger.LedgerMaintenanceCommands;
import io.echofield.swarmkit.tools.cli.ledger.SyncCommands;
import io.echofield.swarmkit.tools.cli.ledger.SyncExportCommand;
import io.echofield.swarmkit.tools.cli.ledger.SyncImportCommands;
import io.echofield.swarmkit.tools.cli.link.AccountCommands;
import io.echofield.swarmkit.tools.cli.link.BrokerCertificateCommand;
import io.echofield.swarmkit.tools.cli.link.BrokerCommands;
import io.echofield.swarmkit.tools.cli.link.BrokerTestCommand;
import io.echofield.swarmkit.tools.cli.link.LinkCommands;
import io.echofield.swarmkit.tools.cli.link.LinkShareCommand;
import io.echofield.swarmkit.tools.cli.link.OutboxCommands;
import io.echofield.swarmkit.tools.cli.status.AlertCommands;
import io.echofield.swarmkit.tools.cli.status.HealthCommands;
import io.echofield.swarmkit.tools.cli.status.HealthHistoryCommand;
import io.echofield.swarmkit.tools.cli.status.HealthRunCommand;
import io.echofield.swarmkit.tools.cli.status.NodeStatusCommand;
import io.echofield.swarmkit.tools.cli.status.OpenCommand;
import io.echofield.swarmkit.tools.cli.status.ScheduleListCommand;
import io.echofield.swarmkit.tools.cli.status.WatchCommand;
import io.echofield.swarmkit.tools.cli.status.WhyCommands;
import io.echofield.swarmkit.tools.cli.status.WhyNodeCommand;
import io.echofield.swarmkit.tools.cli.status.WhyOutboxCommand;
import io.echofield.swarmkit.tools.cli.swarm.AbsenceCommands;
import io.echofield.swarmkit.tools.cli.swarm.InviteCommands;
import io.echofield.swarmkit.tools.cli.swarm.JoinCommand;
import io.echofield.swarmkit.tools.cli.swarm.KeysInitCommand;
import io.echofield.swarmkit.tools.cli.swarm.NodeCommands;
import io.echofield.swarmkit.tools.cli.swarm.RecoveryCommands;
import io.echofield.swarmkit.tools.cli.swarm.SwarmCommands;
import io.echofield.swarmkit.tools.cli.swarm.SwarmCreateCommand;
import io.echofield.swarmkit.tools.cli.swarm.SwarmEncryptCommand;
import io.echofield.swarmkit.tools.cli.swarm.SwarmKeepCommand;
import io.echofield.swarmkit.tools.cli.swarm.SwarmLeaveCommand;
import io.echofield.swarmkit.tools.cli.task.RunCommand;
import io.echofield.swarmkit.tools.cli.task.TaskAddCommand;
import io.echofield.swarmkit.tools.cli.task.TaskCommands;
import io.echofield.swarmkit.tools.cli.transfer.FileGetCommand;
import io.echofield.swarmkit.tools.cli.transfer.FileListCommand;
import io.echofield.swarmkit.tools.cli.transfer.FilePutCommand;
import io.echofield.swarmkit.tools.cli.transfer.LogsCommand;
import io.echofield.swarmkit.tools.cli.transfer.TaskOutputCommand;
import io.echofield.swarmkit.tools.cli.upgrade.UpgradeCommand;
import io.echofield.swarmkit.tools.demo.DemoCommand;
import io.echofield.swarmkit.tools.manual.CommandText;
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
final class CommandTree {
  private static final Set<String> FLAGS_WITH_VALUE =
      Set.of("-c", "--config", "-n", "--node-id", "--data-dir", "-o", "--output", "--timeout");

  private static final List<CommandEntry> BUILT_IN =
      List.of(
          CommandEntry.of("demo", DemoCommand::new),
          CommandEntry.group(
              "agent",
              "agent run|once|stop|reload|pause|resume",
              "Runs, pauses and stops a node on this machine.",
              CommandEntry.of("run", () -> new AgentCommands.Run(QuickCommands::enable)),
              CommandEntry.of("once", AgentCommands.Once::new),
              CommandEntry.of("stop", AgentCommands.Stop::new),
              CommandEntry.of("reload", ReloadCommand::new),
              CommandEntry.of("pause", PauseCommands.PauseAgent::new),
              CommandEntry.of("resume", PauseCommands.ResumeAgent::new)),
          CommandEntry.of("status", NodeStatusCommand::new),
          CommandEntry.of("watch", WatchCommand::new),
          CommandEntry.of("ack", AbsenceCommands.Ack::new),
          CommandEntry.of("doctor", DoctorCommand::new),
          CommandEntry.of("run", RunCommand::new),
          CommandEntry.of("logs", LogsCommand::new),
          CommandEntry.group(
              "file",
              "file get|put|list",
              "Copies files from and to other machines.",
              CommandEntry.of("get", FileGetCommand::new),
              CommandEntry.of("put", FilePutCommand::new),
              CommandEntry.of("list", FileListCommand::new)),
          CommandEntry.of("upgrade", UpgradeCommand::new),
          CommandEntry.of(CheckCommand.NAME, CheckCommand::new),
          CommandEntry.of("open", OpenCommand::new),
          CommandEntry.group(
              "swarm",
              "swarm create|invite|withdraw|members|remove|leave|...",
              "Manages the members of a closed swarm.",
              CommandEntry.of("create", SwarmCreateCommand::new),
              CommandEntry.of("invite", InviteCommands.Invite::new),
              CommandEntry.of("withdraw", InviteCommands.Withdraw::new),
              CommandEntry.of("members", SwarmCommands.Members::new),
              CommandEntry.of("operator", SwarmCommands.Operator::new),
              CommandEntry.of("remove", SwarmCommands.Remove::new),
              CommandEntry.of("replace", InviteCommands.Replace::new),
              CommandEntry.of("leave", SwarmLeaveCommand::new),
              CommandEntry.of("rotate", SwarmCommands.Rotate::new),
              CommandEntry.of("encrypt", SwarmEncryptCommand::new),
              CommandEntry.of("keep", SwarmKeepCommand::new),
              CommandEntry.of("pause", PauseCommands.PauseSwarm::new),
              CommandEntry.of("resume", PauseCommands.ResumeSwarm::new),
              CommandEntry.of("backup", RecoveryCommands.Backup::new),
              CommandEntry.of("recover", RecoveryCommands.Recover::new)),
          CommandEntry.of("join", JoinCommand::new),
          CommandEntry.group(
              "node",
              "node list|away|back|forget",
              "Lists known nodes and manages planned absences.",
              CommandEntry.of("list", NodeCommands.Listing::new),
              CommandEntry.of("away", AbsenceCommands.Away::new),
              CommandEntry.of("back", AbsenceCommands.Back::new),
              CommandEntry.of("forget", NodeCommands.Forget::new)),
          new CommandEntry(
              "notices",
              CommandEntry.withGlobals(AlertCommands.Notices::new),
              List.of(
                  CommandEntry.of("list", AlertCommands.Listing::new),
                  CommandEntry.of("test", AlertCommands.Test::new))),
          CommandEntry.group(
              "link",
              "link list|show|share|remove",
              "Shows, shares and removes links to other nodes.",
              CommandEntry.of("list", LinkCommands.Listing::new),
              CommandEntry.of("show", LinkCommands.Show::new),
              CommandEntry.of("share", LinkShareCommand::new),
              CommandEntry.of("remove", LinkCommands.Remove::new)),
          CommandEntry.group(
              "health",
              "health run|show|history",
              "Shows and checks the health of nodes.",
              CommandEntry.of("run", HealthRunCommand::new),
              CommandEntry.of("show", HealthCommands.Show::new),
              CommandEntry.of("history", HealthHistoryCommand::new)),
          CommandEntry.group(
              "task",
              "task add|actions|list|show|output|history|cancel|approve|retry|reopen",
              "Adds, lists and changes the tasks of the swarm.",
              CommandEntry.of("add", TaskAddCommand::new),
              CommandEntry.of("actions", TaskCommands.Actions::new),
              CommandEntry.of("list", TaskCommands.Listing::new),
              CommandEntry.of("show", TaskCommands.Show::new),
              CommandEntry.of("output", TaskOutputCommand::new),
              CommandEntry.of("history", TaskCommands.History::new),
              CommandEntry.of("cancel", TaskCommands.Cancel::new),
              CommandEntry.of("approve", TaskCommands.Approve::new),
              CommandEntry.of("retry", TaskCommands.Retry::new),
              CommandEntry.of("reopen", TaskCommands.Reopen::new)),
          CommandEntry.group(
              "schedule",
              "schedule list",
              "Shows what machines run at set times.",
              CommandEntry.of("list", ScheduleListCommand::new)),
          CommandEntry.group(
              "outbox",
              "outbox list|show",
              "Shows the entries that no peer has confirmed yet.",
              CommandEntry.of("list", OutboxCommands.Listing::new),
              CommandEntry.of("show", OutboxCommands.Show::new)),
          CommandEntry.group(
              "sync",
              "sync now|export|import|verify|inbox",
              "Exchanges entries now, or by files that you carry.",
              CommandEntry.of("now", SyncCommands.Now::new),
              CommandEntry.of("export", SyncExportCommand::new),
              CommandEntry.of("import", SyncImportCommands.Import::new),
              CommandEntry.of("verify", SyncImportCommands.Verify::new),
              CommandEntry.of("inbox", SyncCommands.Inbox::new)),
          CommandEntry.group(
              "ledger",
              "ledger hash|heads|decode|verify|snapshot|repair|compact",
              "Shows, checks and repairs the ledger as a whole.",
              CommandEntry.of("hash", LedgerCommands.Hash::new),
              CommandEntry.of("heads", LedgerCommands.Heads::new),
              CommandEntry.of("decode", DecodeCommand::new),
              CommandEntry.of("verify", LedgerMaintenanceCommands.Verify::new),
              CommandEntry.of("snapshot", LedgerMaintenanceCommands.Snapshot::new),
              CommandEntry.of("repair", LedgerMaintenanceCommands.Repair::new),
              CommandEntry.of("compact", LedgerMaintenanceCommands.Compact::new)),
          CommandEntry.group(
              "broker",
              "broker run|test|certificate|account",
              "Runs and tests MQTT brokers, and manages access to this node's own.",
              CommandEntry.of("run", BrokerCommands.Run::new),
              CommandEntry.of("test", BrokerTestCommand::new),
              CommandEntry.of("certificate", BrokerCertificateCommand::new),
              CommandEntry.group(
                  "account",
                  "broker account add|list|remove",
                  "Manages broker accounts for other tools, such as Home Assistant.",
                  CommandEntry.of("add", AccountCommands.Add::new),
                  CommandEntry.of("list", AccountCommands.Listing::new),
                  CommandEntry.of("remove", AccountCommands.Remove::new))),
          CommandEntry.group(
              "config",
              "config init|check|show|accept|share|shared",
              "Writes, checks and shows the configuration; shares it with all machines.",
              CommandEntry.of("init", ConfigCommands.Init::new),
              CommandEntry.of("check", ConfigCheckCommand::new),
              CommandEntry.of("show", ConfigCommands.Show::new),
              CommandEntry.of("accept", ConfigAcceptCommand::new),
              CommandEntry.of("share", ShareCommands.Share::new),
              CommandEntry.of("shared", ShareCommands.Shared::new)),
          CommandEntry.group(
              "keys",
              "keys init",
              "Creates the keys of a closed swarm.",
              CommandEntry.of("init", KeysInitCommand::new)),
          CommandEntry.group(
              "why",
              "why task|health|node|outbox",
              "Explains a state: the reason, since when, and the next step.",
              CommandEntry.of("task", WhyCommands.Task::new),
              CommandEntry.of("health", WhyCommands.Health::new),
              CommandEntry.of("node", WhyNodeCommand::new),
              CommandEntry.of("peer", WhyNodeCommand.Peer::new),
              CommandEntry.of("outbox", WhyOutboxCommand::new)),
          CommandEntry.of("completion", CompletionCommand::new),
          CommandEntry.of("man-page", ManPageCommand::new),
          CommandEntry.of("version", VersionCommand::new));

  private CommandTree() {}

  /** Registers the commands that could match these arguments. */
  static void register(CommandLine root, Globals globals, List<String> arguments) {
    List<String> words = positionalArguments(arguments);
    boolean own = !words.isEmpty() && isBuiltIn(words.getFirst());
    register(root, globals, own ? BUILT_IN : all(), words);
  }

  /** Returns whether a word is the name of a built-in command. */
  static boolean isBuiltIn(String word) {
    return BUILT_IN.stream().anyMatch(command -> command.name().equals(word));
  }

  /** Returns all commands, including those of other jars, which are slow to discover. */
  static List<CommandEntry> all() {
    List<CommandEntry> added =
        ServiceLoader.load(CommandProvider.class).stream()
            .flatMap(source -> source.get().commands().stream())
            .toList();
    return Stream.of(BUILT_IN, added.isEmpty() ? MissingCommand.LAB_COMMANDS : added)
        .flatMap(List::stream)
        .toList();
  }

  /** Describes the program with all installed commands. */
  static CommandText text(Globals globals) {
    return text(globals, all());
  }

  /** Describes the program without the commands of other jars. */
  static CommandText builtInText(Globals globals) {
    return text(globals, BUILT_IN);
  }

  private static CommandText text(Globals globals, List<CommandEntry> commands) {
    CommandLine root = new CommandLine(globals);
    register(root, globals, commands, List.of());
    return CommandText.of(root);
  }

  private static void register(
      CommandLine parent, Globals globals, List<CommandEntry> commands, List<String> words) {
    Optional<CommandEntry> chosen =
        commands.stream()
            .filter(v -> !words.isEmpty() && v.name().equals(words.getFirst()))
            .findFirst();
    for (CommandEntry command : chosen.map(List::of).orElse(commands)) {
      CommandLine line = new CommandLine(command.command().apply(globals));
      List<String> rest = chosen.isPresent() ? words.subList(1, words.size()) : List.of();
      register(line, globals, command.subcommands(), rest);
      parent.addSubcommand(command.name(), line);
    }
  }

  /** Returns the arguments without global options and their values. */
  static List<String> positionalArguments(List<String> arguments) {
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
