package io.echofield.swarmkit.tools.cli.transfer;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.task.AbsentStation;
import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.api.task.TaskAdded;
import io.echofield.swarmkit.api.task.TaskShow;
import io.echofield.swarmkit.core.alert.Acknowledgement;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.node.StalledTask;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.core.text.PastedText;
import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.data.io.FileAccess;
import io.echofield.swarmkit.feature.transfer.answers.FileCheck;
import io.echofield.swarmkit.feature.transfer.answers.FileUpload;
import io.echofield.swarmkit.feature.transfer.answers.TransferRoute;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.feature.transfer.storage.AcceptedFolders;
import io.echofield.swarmkit.tools.cli.AgentRequest;
import io.echofield.swarmkit.tools.cli.AgentRequirement;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.DryRun;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.HintPrinter;
import io.echofield.swarmkit.tools.cli.MachineOptions;
import io.echofield.swarmkit.tools.cli.ProgressDisplay;
import io.echofield.swarmkit.tools.cli.Prompt;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.cli.task.TaskWait;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.Paragraph;
import io.echofield.swarmkit.tools.show.ProgressLine;
import io.echofield.swarmkit.tools.show.Table;
import io.echofield.swarmkit.wire.TransferMessage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sends files to other machines. */
@Command(
    customSynopsis = {
      "echofield file put FILE... --to FOLDER (--on NODE | --all)",
      "                        [--label KEY=VALUE]... [--as NAME] [--via VAN] [--wait]"
    },
    description = {
      "Sends files of up to 4 GiB to a folder on other machines.",
      "This node keeps a copy, so a machine that is away gets it when it returns. A file",
      "is written atomically, and is never executable. The owner must accept the folder:",
      "  sudo echofield config accept files=/srv/maps",
      "Missing folders below it are created. A replaced file keeps its mode, and a new one",
      "is no more readable than its source.",
      "More than 100 kB on a metered link requires --yes.",
      "A van or USB drive takes the file to a machine that has no link."
    },
    footerHeading =
        "%nWith --wait, exit code 1 unless it is done; 2 if only offline machines"
            + " remain.%n%nExamples%n",
    footer = {
      "  echofield file put maps.tar --all --to /srv/maps",
      "  echofield file put maps.tar --on 'van-*' --to /srv/maps --wait",
      "  echofield file put app.conf.new --on van-2 --to /srv/app --as app.conf"
    })
public final class FilePutCommand extends Subcommand {
  public static final AgentRequirement REQUIREMENT =
      new AgentRequirement(Duration.ofMinutes(2), false, true);

  /** The JSON that the command prints without {@code --wait}. */
  private record Report(List<Put> files, List<String> nodes) {}

  private record Put(String id, String path) {}

  @Parameters(paramLabel = "FILE", arity = "1..*", description = "a file on this machine")
  private List<String> fileArguments;

  @Option(
      names = "--to",
      paramLabel = "FOLDER",
      required = true,
      description =
          "absolute path of the remote folder; treated as a file if that file exists or has"
              + " the name or suffix of FILE")
  private String folder;

  @Option(names = "--as", paramLabel = "NAME", description = "store a single file under this name")
  private String name;

  @Option(
      names = "--unchecked",
      description = "send it even to a station that has reported that it refuses the folder")
  private boolean unchecked;

  @Mixin private MachineOptions machines;
  @Mixin private ViaOption via;
  @Mixin private TransferOptions options;

  private List<Path> files;

  @Override
  public Integer call() {
    if (!machines.hasNames()) {
      throw new Failure(Exit.USAGE, "no machines specified", "add --all, or --on NODE");
    }
    Optional<String> invisible =
        PastedText.invisibleInPath(name == null ? folder : folder + "/" + name);
    if (invisible.isPresent() && !globals.isYes()) {
      throw new Failure(
          Exit.USAGE,
          "the destination contains " + invisible.get(),
          "type it again, or add --yes if this is intended");
    }
    files = fileArguments.stream().map(LocalFile::parsePath).distinct().toList();
    long bytes = files.stream().mapToLong(this::checkedSize).sum();
    if (files.stream().map(this::remotePathOf).distinct().count() < files.size()) {
      throw new Failure(Exit.USAGE, "two files would get the same name", "put them one by one");
    }
    try (AgentCalls agent = globals.agent(REQUIREMENT)) {
      FileCheck checked =
          check(
              globals,
              agent,
              machines.addTo(request("file.check")),
              remotePathOf(files.getFirst()),
              via);
      List<String> names = checked.names();
      checked.machines().forEach(this::checkJourney);
      warnOfMissingConsent(checked);
      explainTarget();
      if (globals.isDryRun()) {
        return DryRun.print(
            globals,
            "send " + Texts.size(bytes) + " to each of " + DryRun.formatCount(names),
            names);
      }
      boolean costAccepted =
          confirmCost(globals, via.costly(globals, checked.names(TransferRoute.METERED)), bytes);
      explainNarrowLinks(checked);
      List<Put> added =
          files.stream().map(file -> add(agent, checked, file, costAccepted)).toList();
      return options.shouldWait() ? await(agent, added) : print(added, checked);
    }
  }

  /** Checks a put, and returns its target machines with the route to each. */
  public static FileCheck check(
      Globals globals, AgentCalls agent, AgentRequest call, String path, ViaOption via) {
    AgentRequest put = call.with("action", TransferKind.PUT.action().text());
    Map<String, String> parameters = new TreeMap<>(via.parameters());
    parameters.put(Transfer.PATH, path);
    AnswerFields checked = put.with("params", parameters).sendChecked(agent);
    HintPrinter.notice(globals, checked);
    FileCheck found = checked.as(FileCheck.class);
    via.warnOfObstacles(globals, found);
    return found;
  }

  private void explainNarrowLinks(FileCheck checked) {
    List<String> narrow = checked.names(TransferRoute.NARROW);
    if (!narrow.isEmpty()) {
      hint(
          "No broker or HTTP link leads to "
              + MessageCatalog.joinNames(narrow)
              + ". The file waits for one, or for a van or USB drive.");
    }
  }

  private long checkedSize(Path file) {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      String next =
          Files.isDirectory(file) ? "pack it with tar first" : "check its name and permissions";
      throw new Failure(Exit.USAGE, file + " is not a readable file", next);
    } else if (!AcceptedFolders.isPlain(remotePathOf(file))) {
      throw new Failure(
          Exit.USAGE,
          ("--to and the file's name must form an absolute path of at most %s bytes, without"
                  + " . or ..")
              .formatted(AcceptedFolders.PATH_BYTES_MAX),
          "for example: /srv/maps");
    } else if (name == null && !file.equals(file.resolveSibling(file.getFileName().toString()))) {
      throw new Failure(
          Exit.USAGE,
          "the name of " + file + " is not UTF-8",
          "choose another name with --as NAME");
    } else if (AcceptedFolders.nameOf(remotePathOf(file)).startsWith(".")) {
      throw new Failure(
          Exit.USAGE, "hidden files are not transferred", "choose another name with --as NAME");
    }
    try {
      long size = Files.size(file);
      if (size > TransferMessage.FILE_BYTES_MAX) {
        throw new Failure(Exit.USAGE, file + " is larger than 4 GiB", "split it");
      }
      return size;
    } catch (IOException e) {
      throw Failure.cannotRead(Exit.FAILED, file, e, "");
    }
  }

  /**
   * Returns the destination path. A receiver may still treat --to as the file itself; see {@link
   * #mayNameFile}.
   */
  private String remotePathOf(Path file) {
    String own = String.valueOf(file.getFileName());
    int dot = own.lastIndexOf('.');
    boolean isFile =
        name == null && files.size() == 1 && dot > 0 && folder.endsWith(own.substring(dot));
    String remoteName = name == null ? own : name;
    return Fetch.normalisePath(isFile ? folder : folder + "/" + remoteName);
  }

  /**
   * Whether {@code --to} could name either a folder or a file, which only the receiver can
   * determine.
   */
  private boolean mayNameFile() {
    return name == null
        && files.size() == 1
        && !folder.matches(".*/\\.?")
        && !remotePathOf(files.getFirst()).equals(Fetch.normalisePath(folder));
  }

  /** Prints how --to will be interpreted, if it looks like a file name. */
  private void explainTarget() {
    String last = AcceptedFolders.nameOf(folder);
    boolean hasOwnName = last.equals(String.valueOf(files.getFirst().getFileName()));
    if (mayNameFile() && (hasOwnName || last.contains(".")) && !options.shouldWait()) {
      hint(
          "It is stored as "
              + folder
              + (hasOwnName ? " unless that is a folder." : " if that is a file."));
    }
  }

  /** Refuses a put that a station would refuse, and warns of one that may arrive too late. */
  private void checkJourney(FileCheck.Machine machine) {
    if (machine.station().isEmpty()) {
      return;
    }
    AbsentStation station = machine.station().get();
    if (machine.acceptsOnly().isPresent() && !unchecked) {
      List<String> folders = machine.acceptsOnly().get();
      throw new Failure(
          Exit.DENIED,
          machine.node() + " does not accept that folder" + station.asOf(),
          (folders.isEmpty()
                  ? "on " + machine.node() + ", run sudo echofield config accept files=FOLDER"
                  : "choose a folder in " + MessageCatalog.joinNames(folders))
              + (machines.isSeveral()
                  ? "; or leave it out: --on "
                      + ShellWord.of(machines.names() + ",!" + machine.node())
                  : "")
              + "; or send it anyway with --unchecked");
    }
    options
        .expiry(TransferKind.PUT)
        .flatMap(lifetime -> station.expiryWarning(machine.node(), lifetime.toMillis()))
        .ifPresent(warning -> hint("Note: " + warning + "."));
  }

  /**
   * Warns if a machine does not accept the folder. Not an error: its owner may accept it before the
   * file arrives.
   */
  private void warnOfMissingConsent(FileCheck checked) {
    List<FileCheck.Machine> lacking =
        checked.machines().stream().filter(one -> one.acceptsOnly().isPresent()).toList();
    if (!lacking.isEmpty()) {
      String names =
          MessageCatalog.joinNames(lacking.stream().map(FileCheck.Machine::node).toList());
      List<String> others =
          lacking.stream()
              .flatMap(one -> one.acceptsOnly().orElseThrow().stream())
              .distinct()
              .toList();
      hint(
          "As last reported, the folder is not accepted on "
              + names
              + ", so the put will fail there."
              + (others.isEmpty()
                  ? ""
                  : " Accepted folders: " + MessageCatalog.joinNames(others) + "."));
    }
  }

  private static int modeOf(Path file) {
    try {
      return FileAccess.modeForCopy(file);
    } catch (IOException e) {
      return FileAccess.PRIVATE; // Reading the file will fail later and report the reason.
    }
  }

  /**
   * Returns whether the transfer may use metered links. Throws if the cost needs confirmation and
   * the user does not give it.
   */
  public static boolean confirmCost(Globals globals, List<String> metered, long bytes) {
    if (metered.isEmpty()) {
      return globals.isYes();
    }
    String cost =
        "%s on the metered link to %s%s"
            .formatted(
                Texts.size(bytes),
                metered.size() > 1 ? "each of " : "",
                MessageCatalog.joinNames(metered));
    if (globals.isYes() || bytes <= Transfer.UNCONFIRMED_BYTES_MAX) {
      HintPrinter.print(globals, Paragraph.lines("This costs " + cost + "."));
      return globals.isYes();
    } else if (Prompt.isPossible(globals)
        && Prompt.askYesNo(globals, "This costs " + cost + ". Send it?")) {
      return true;
    }
    throw new Failure(Exit.DENIED, "this costs " + cost, "to send it anyway, add --yes");
  }

  private Put add(AgentCalls agent, FileCheck checked, Path file, boolean costAccepted) {
    Map<String, String> parameters = upload(globals, agent, file, remotePathOf(file), costAccepted);
    parameters.putAll(via.parameters());
    parameters.put(Transfer.MODIFIED, Long.toString(file.toFile().lastModified()));
    if (mayNameFile()) {
      parameters.put(Transfer.OR_FILE, "true");
    }
    String on = machines.names() + checked.leavesOutSelf().map(",!"::concat).orElse("");
    Map<String, Object> task =
        new LinkedHashMap<>(options.taskArguments(TransferKind.PUT, on, parameters));
    if (machines.isSeveral() && !machines.labels().isEmpty()) {
      task.put("labels", machines.labels());
    }
    TaskAdded added = AnswerPrinter.check(agent.call("task.add", task)).as(TaskAdded.class);
    return new Put(added.id().orElseThrow(), remotePathOf(file));
  }

  /** Uploads a file to the local agent, and returns the task parameters. */
  public static Map<String, String> upload(
      Globals globals, AgentCalls agent, Path file, String path, boolean costAccepted) {
    try (FileChannel channel = FileChannel.open(file);
        ProgressLine line = ProgressDisplay.line(globals)) {
      InputStream in = Channels.newInputStream(channel);
      long size = channel.size();
      String mode = Texts.format("%03o", modeOf(file));
      FileUpload stored =
          Uploader.upload(agent, in, size, offset -> line.update("copying", offset, size));
      Map<String, String> put =
          new TreeMap<>(costAccepted ? Map.of(Transfer.PAID, "true") : Map.of());
      put.putAll(Map.of(Transfer.PATH, path, Transfer.FILE, stored.file().orElseThrow()));
      put.putAll(Map.of(Transfer.MODE, mode, Transfer.SIZE, "" + size));
      return put;
    } catch (IOException e) {
      throw Failure.cannotRead(Exit.FAILED, file, e, "");
    }
  }

  private int await(AgentCalls agent, List<Put> added) {
    List<Integer> exits = added.stream().map(one -> await(agent, one.id())).toList();
    return exits.contains(Exit.FAILED) ? Exit.FAILED : Collections.max(exits);
  }

  /** Waits for one put. Acknowledges the failures that it prints, so that they raise no alert. */
  private int await(AgentCalls agent, String id) {
    TaskWait task = new TaskWait(globals, agent, id);
    int exit = task.awaitEnd();
    if (exit == Exit.FAILED) {
      TaskShow shown = task.currentState();
      if (shown.machines().isEmpty() && shown.row().status() == ReportedStatus.FAILED) {
        acknowledge(agent, shown.row().target(), shown.row().id());
      }
      shown.allMachines().stream()
          .filter(one -> one.status() == ReportedStatus.FAILED)
          .forEach(one -> one.id().ifPresent(own -> acknowledge(agent, one.node(), own)));
    }
    return exit;
  }

  private static void acknowledge(AgentCalls agent, String node, String task) {
    long until = System.currentTimeMillis() + StalledTask.FAILED_SHOWN_MILLIS;
    Row ack =
        new Row()
            .with("node", node)
            .with("about", Acknowledgement.taskSubject(new TaskId(Bytes.ofHex(task)).key()))
            .with("until", Documents.time(until))
            .with("reason", "shown by file put --wait");
    var _ = agent.call("ack", ack); // Ignore errors: at worst an alert is sent.
  }

  private int print(List<Put> added, FileCheck checked) {
    List<String> names = checked.names();
    Row document = Documents.of("file.put", new Report(added, names));
    int exit =
        print(
            document.ok(),
            "files",
            (doc, colours, now) ->
                added.stream()
                    .map(one -> Table.printable(one.id().substring(0, 8) + "  " + one.path()))
                    .toList());
    hint(
        (checked.machines().stream().allMatch(one -> one.station().isPresent())
                ? "Waiting for the next visit to "
                : "Sending to ")
            + MessageCatalog.joinNames(names)
            + ". See the progress: echofield file list");
    return exit;
  }

  private void hint(String text) {
    HintPrinter.print(globals, Paragraph.lines(text));
  }
}
