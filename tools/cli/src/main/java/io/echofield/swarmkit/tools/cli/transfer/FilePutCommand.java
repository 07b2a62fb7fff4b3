package io.echofield.swarmkit.tools.cli.transfer;

import static io.echofield.swarmkit.api.call.ApiServer.RAW;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.task.TaskShow;
import io.echofield.swarmkit.core.alert.Acknowledgement;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.node.StalledTask;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.core.text.PastedText;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.feature.transfer.AcceptedFolders;
import io.echofield.swarmkit.feature.transfer.FileAccess;
import io.echofield.swarmkit.feature.transfer.Transfer;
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
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sends files to other machines. */
@Command(
    customSynopsis = {
      "echofield file put FILE... --to FOLDER (--on NODE | --all)",
      "                        [--label KEY=VALUE]... [--as NAME] [--wait]"
    },
    description = {
      "Sends files of up to 4 GiB into a folder of other machines.",
      "This node keeps a copy, so a machine that is away gets it when it returns. A file",
      "appears whole or not at all, and is never executable. The owner must accept the folder:",
      "  sudo echofield config accept files=/srv/maps",
      "Missing folders below it are created. A replaced file keeps its mode, and a new one",
      "is no more readable than its source.",
      "More than 100 kB on a metered link need --yes."
    },
    footerHeading =
        "%nWith --wait, exit code 1 unless it is done; 2 if only absent machines are left.%n%nExamples%n",
    footer = {
      "  echofield file put maps.tar --all --to /srv/maps",
      "  echofield file put maps.tar --on 'van-*' --to /srv/maps --wait",
      "  echofield file put app.conf.new --on van-2 --to /srv/app --as app.conf"
    })
public final class FilePutCommand extends Subcommand {
  public static final AgentRequirement EFFORT =
      new AgentRequirement(Duration.ofMinutes(2), false, true);

  /** Larger calls overflow the agent's young generation, and then cause full collections. */
  public static final int CALL_BYTES = 64 * 1_024;

  @Parameters(paramLabel = "FILE", arity = "1..*", description = "a file on this machine")
  private List<String> typedFiles;

  @Option(
      names = "--to",
      paramLabel = "FOLDER",
      required = true,
      description =
          "the folder's whole path on those machines; or a file's, if it exists or has the name or suffix of FILE")
  private String folder;

  @Option(names = "--as", paramLabel = "NAME", description = "the name of the one file there")
  private String name;

  @Mixin private MachineOptions machines;
  @Mixin private TransferOptions options;

  private List<Path> files;

  @Override
  public Integer call() {
    if (!machines.hasNames()) {
      throw new Failure(Exit.USAGE, "name the machines", "add --all, or --on NODE");
    }
    Optional<String> invisible =
        PastedText.invisibleInPath(name == null ? folder : folder + "/" + name);
    if (invisible.isPresent() && !globals.isYes()) {
      throw new Failure(
          Exit.USAGE,
          "the destination contains " + invisible.get(),
          "type it again, or add --yes if that is meant");
    }
    files = typedFiles.stream().map(LocalFile::path).distinct().toList();
    long bytes = files.stream().mapToLong(this::checkedSize).sum();
    if (files.stream().map(this::pathOf).distinct().count() < files.size()) {
      throw new Failure(Exit.USAGE, "two files would get the same name", "put them one by one");
    }
    try (AgentCalls agent = globals.agent(EFFORT)) {
      AnswerFields checked =
          check(globals, agent, machines.addTo(request("file.check")), pathOf(files.get(0)));
      List<String> names = checked.docs("machines").stream().map(one -> one.text("node")).toList();
      warnOfEarlierReleases(checked);
      warnOfMissingConsent(checked);
      explainTarget(checked);
      if (globals.isDryRun()) {
        return DryRun.say(
            globals, "send " + Texts.size(bytes) + " to each of " + DryRun.counted(names), names);
      }
      boolean paid = acceptsCost(globals, named(checked, "metered"), bytes);
      List<String> narrow = named(checked, "narrow");
      if (!narrow.isEmpty()) {
        hint(
            "Only a radio, folder or USB drive leads to %s, and these carry no files. The file waits for a broker or HTTP link."
                .formatted(MessageCatalog.names(narrow)));
      }
      List<ApiAnswer> added = files.stream().map(file -> add(agent, checked, file, paid)).toList();
      return options.waits() ? await(agent, added) : print(added, names);
    }
  }

  /** Returns the machines of a put, with the way to each. */
  public static AnswerFields check(
      Globals globals, AgentCalls agent, AgentRequest call, String path) {
    AgentRequest put = call.with("action", TransferKind.PUT.action().text());
    AnswerFields checked = put.with("params", Map.of(Transfer.PATH, path)).ask(agent);
    HintPrinter.notice(globals, checked);
    return checked;
  }

  private long checkedSize(Path file) {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      String next =
          Files.isDirectory(file) ? "pack it with tar first" : "check its name and rights";
      throw new Failure(Exit.USAGE, file + " is no file that you can read", next);
    } else if (!AcceptedFolders.isPlain(pathOf(file))) {
      throw new Failure(
          Exit.USAGE,
          "--to and the file's name must make a path of at most %s bytes, without . and .."
              .formatted(AcceptedFolders.PATH_BYTES_MAX),
          "write one like /srv/maps");
    } else if (name == null && !file.equals(file.resolveSibling(file.getFileName().toString()))) {
      throw new Failure(
          Exit.USAGE,
          "the name of " + file + " is not UTF-8",
          "give it another name there with --as NAME");
    } else if (AcceptedFolders.nameOf(pathOf(file)).startsWith(".")) {
      throw new Failure(
          Exit.USAGE,
          "hidden files are not transferred",
          "give it another name there with --as NAME");
    }
    try {
      long size = Files.size(file);
      if (size > TransferMessage.FILE_BYTES_MAX) {
        throw new Failure(Exit.USAGE, file + " has more than 4 GiB", "split it");
      }
      return size;
    } catch (IOException e) {
      throw Failure.cannotRead(Exit.FAILED, file, e, "");
    }
  }

  /** Returns the path on the other machines. Each may still find that --to {@link #mayNameFile}. */
  private String pathOf(Path file) {
    String own = String.valueOf(file.getFileName());
    int dot = own.lastIndexOf('.');
    boolean isFile =
        name == null && files.size() == 1 && dot > 0 && folder.endsWith(own.substring(dot));
    return Fetch.plainPath(isFile ? folder : folder + "/" + (name == null ? own : name));
  }

  /** Whether only the receiver can tell if --to is a folder or the file. */
  private boolean mayNameFile() {
    return name == null
        && files.size() == 1
        && !folder.matches(".*/\\.?")
        && !pathOf(files.get(0)).equals(Fetch.plainPath(folder));
  }

  /** Says what happens to a --to that looks like a file. */
  private void explainTarget(AnswerFields checked) {
    String last = AcceptedFolders.nameOf(folder);
    boolean hasOwnName = last.equals(String.valueOf(files.get(0).getFileName()));
    if (!mayNameFile() || !(hasOwnName || last.contains("."))) {
      return;
    }
    List<String> earlier =
        checked.docs("machines").stream()
            .filter(one -> one.text("version").matches("0\\.[12]\\..*"))
            .map(one -> one.text("node"))
            .toList();
    if (!earlier.isEmpty()) {
      hint(
          "On %s, --to is a folder: versions up to 0.2.0 need --as NAME to name the file."
              .formatted(MessageCatalog.names(earlier)));
    } else if (!options.waits()) {
      hint(
          "It is stored as "
              + folder
              + (hasOwnName ? " unless that is a folder." : " if that is a file."));
    }
  }

  private void warnOfEarlierReleases(AnswerFields checked) {
    boolean isPrivate = files.stream().anyMatch(file -> (modeOf(file) & 04) == 0);
    List<String> names =
        checked.docs("machines").stream()
            .filter(
                one -> one.flag("earlier_release") || (isPrivate && !one.has("earlier_release")))
            .map(one -> one.text("node") + (one.has("earlier_release") ? "" : " (version unknown)"))
            .toList();
    if (!names.isEmpty()) {
      hint(
          "A private file may not stay private on %s. Version 0.1.0 lets all users read what it stores (mode 644), and creates no folders."
              .formatted(MessageCatalog.names(names)));
    }
  }

  /** Only warns, because the owner may accept the folder before the file arrives. */
  private void warnOfMissingConsent(AnswerFields checked) {
    List<AnswerFields> lacking =
        checked.docs("machines").stream().filter(one -> one.has("accepts_only")).toList();
    if (!lacking.isEmpty()) {
      String names = MessageCatalog.names(lacking.stream().map(one -> one.text("node")).toList());
      List<String> others =
          lacking.stream().flatMap(one -> one.texts("accepts_only").stream()).distinct().toList();
      hint(
          "As last reported, the folder is not accepted on "
              + names
              + ", so the put will fail there."
              + (others.isEmpty()
                  ? ""
                  : " Accepted folders: " + MessageCatalog.names(others) + "."));
    }
  }

  private static int modeOf(Path file) {
    try {
      return FileAccess.modeForCopy(file);
    } catch (IOException e) {
      return FileAccess.PRIVATE; // reading it will fail with the reason
    }
  }

  /** Returns the machines with this way in an answer of {@code file.check}. */
  public static List<String> named(AnswerFields checked, String way) {
    return checked.docs("machines").stream()
        .filter(machine -> machine.text("way").equals(way))
        .map(machine -> machine.text("node"))
        .toList();
  }

  /** Returns whether the transfer may use metered links; throws if it needs them and may not. */
  public static boolean acceptsCost(Globals globals, List<String> metered, long bytes) {
    if (metered.isEmpty()) {
      return globals.isYes();
    }
    String cost =
        "%s on the metered link to %s%s"
            .formatted(
                Texts.size(bytes),
                metered.size() > 1 ? "each of " : "",
                MessageCatalog.names(metered));
    if (globals.isYes() || bytes <= Transfer.UNASKED_BYTES_MAX) {
      HintPrinter.print(globals, Paragraph.lines("This costs " + cost + "."));
      return globals.isYes();
    } else if (Prompt.isPossible(globals)
        && Prompt.yes(globals, "This costs " + cost + ". Send it?")) {
      return true;
    }
    throw new Failure(Exit.DENIED, "this costs " + cost, "to send it anyway, add --yes");
  }

  private ApiAnswer add(AgentCalls agent, AnswerFields checked, Path file, boolean paid) {
    Map<String, String> parameters = upload(globals, agent, file, pathOf(file), paid);
    parameters.put(Transfer.MODIFIED, Long.toString(file.toFile().lastModified()));
    if (mayNameFile()) {
      parameters.put(Transfer.OR_FILE, "true");
    }
    String on =
        machines.names()
            + (checked.has("leaves_out_self") ? ",!" + checked.text("leaves_out_self") : "");
    Map<String, Object> task = new LinkedHashMap<>(options.task(TransferKind.PUT, on, parameters));
    if (machines.isSeveral() && !machines.labels().isEmpty()) {
      task.put("labels", machines.labels());
    }
    ApiAnswer answer = agent.call("task.add", task);
    AnswerFields unused = AnswerPrinter.check(answer);
    return answer;
  }

  /** Gives the node its copy, and returns the parameters of the task. */
  public static Map<String, String> upload(
      Globals globals, AgentCalls agent, Path file, String path, boolean paid) {
    String id = UUID.randomUUID().toString();
    try (FileChannel channel = FileChannel.open(file);
        ProgressLine line = ProgressDisplay.line(globals)) {
      InputStream in = Channels.newInputStream(channel);
      long size = channel.size();
      String mode = Texts.format("%03o", modeOf(file));
      String form = "bytes"; // earlier releases take only Base64
      for (long offset = 0; ; offset += CALL_BYTES) {
        byte[] bytes = new byte[(int) Math.min(CALL_BYTES, size - offset)];
        if (in.readNBytes(bytes, 0, bytes.length) < bytes.length) {
          throw new IOException("it changed while it was read");
        }
        String text =
            new String(form.equals(RAW) ? bytes : Base64.getEncoder().encode(bytes), ISO_8859_1);
        AnswerFields stored =
            AnswerPrinter.check(
                agent.call(
                    "file.upload", Map.of("id", id, "size", size, "offset", offset, form, text)));
        form = stored.has("takes_raw") ? RAW : form;
        line.at("copying", offset, size);
        if (stored.has("file")) {
          Map<String, String> put = new TreeMap<>(paid ? Map.of(Transfer.PAID, "true") : Map.of());
          put.putAll(Map.of(Transfer.PATH, path, Transfer.FILE, stored.text("file")));
          put.putAll(Map.of(Transfer.MODE, mode, Transfer.SIZE, "" + size));
          return put;
        }
      }
    } catch (IOException e) {
      throw Failure.cannotRead(Exit.FAILED, file, e, "");
    }
  }

  private int await(AgentCalls agent, List<ApiAnswer> added) {
    List<Integer> exits = added.stream().map(one -> await(agent, one.text("id"))).toList();
    return exits.contains(Exit.FAILED) ? Exit.FAILED : Collections.max(exits);
  }

  /** Acknowledges the failures that it has printed, so that they raise no alert. */
  private int await(AgentCalls agent, String id) {
    TaskWait task = new TaskWait(globals, agent, id);
    int exit = task.untilEnd();
    if (exit == Exit.FAILED) {
      TaskShow shown = task.show();
      if (shown.machines().isEmpty() && shown.row().status().equals("failed")) {
        acknowledge(agent, shown.row().target(), shown.row().id());
      }
      shown.allMachines().stream()
          .filter(one -> one.status().equals("failed"))
          .forEach(one -> one.id().ifPresent(own -> acknowledge(agent, one.node(), own)));
    }
    return exit;
  }

  private static void acknowledge(AgentCalls agent, String node, String task) {
    long until = System.currentTimeMillis() + StalledTask.FAILED_SHOWN_MILLIS;
    Row ack =
        new Row()
            .with("node", node)
            .with("about", Acknowledgement.task(new TaskId(Bytes.ofHex(task)).key()))
            .with("until", Documents.time(until))
            .with("reason", "shown by file put --wait");
    ApiAnswer unused = agent.call("ack", ack); // if that fails, there is an alert
  }

  private int print(List<ApiAnswer> added, List<String> names) {
    List<Row> rows =
        IntStream.range(0, files.size())
            .mapToObj(
                i ->
                    new Row()
                        .with("id", added.get(i).text("id"))
                        .with("path", pathOf(files.get(i))))
            .toList();
    Row document = Documents.of("file.put").with("files", rows).with("nodes", names);
    int exit =
        print(
            document.ok(),
            "files",
            (doc, colours, now) ->
                doc.docs("files").stream()
                    .map(
                        one ->
                            Table.printable(
                                one.text("id").substring(0, 8) + "  " + one.text("path")))
                    .toList());
    hint("Sending to " + MessageCatalog.names(names) + ". See the progress: echofield file list");
    return exit;
  }

  private void hint(String text) {
    HintPrinter.print(globals, Paragraph.lines(text));
  }
}
