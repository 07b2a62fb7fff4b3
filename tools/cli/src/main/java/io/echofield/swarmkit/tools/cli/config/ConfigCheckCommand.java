package io.echofield.swarmkit.tools.cli.config;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.Fault;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.node.StartCheck;
import io.echofield.swarmkit.app.plugins.MissingLibraries;
import io.echofield.swarmkit.app.settings.explain.AlertSentences;
import io.echofield.swarmkit.app.settings.explain.ClientKeyFaults;
import io.echofield.swarmkit.app.settings.explain.CollectPreflight;
import io.echofield.swarmkit.app.settings.explain.OrderSentences;
import io.echofield.swarmkit.app.settings.schedules.ScheduleCheck;
import io.echofield.swarmkit.app.settings.shared.ConfigDocument;
import io.echofield.swarmkit.app.settings.shared.ScriptList;
import io.echofield.swarmkit.app.settings.shared.SharedLayers;
import io.echofield.swarmkit.app.settings.shared.SharedReader;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.feature.collect.setting.SourceSetting;
import io.echofield.swarmkit.feature.shared.SharedContent;
import io.echofield.swarmkit.feature.shared.SharedText;
import io.echofield.swarmkit.machine.FileText;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.tools.cli.ActiveSettings;
import io.echofield.swarmkit.tools.cli.AgentChoice;
import io.echofield.swarmkit.tools.cli.AgentOptions;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.OwnerProcess;
import io.echofield.swarmkit.tools.cli.PathArgument;
import io.echofield.swarmkit.tools.cli.RequiredSettings;
import io.echofield.swarmkit.tools.cli.ServiceNode;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.Paragraph;
import io.echofield.swarmkit.tools.show.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks a configuration file, and explains what an agent would do with it. */
@Command(
    customSynopsis = "echofield config check [FILE] [--now|--shared|--would-start] [-o json]",
    description = {
      "Lists every error in a configuration file, with line and column.",
      "For a machine's own file, it also explains what each rule does, whether it is",
      "true now, and which files it would delete. Changes nothing."
    },
    footerHeading = "%nExit code 78 if the file has errors.%n%nExamples%n",
    footer = {
      "  echofield config check /etc/echofield/echo_config.yaml",
      "  echofield config check my_config.yaml --now"
    })
public final class ConfigCheckCommand extends Subcommand {

  @Parameters(
      paramLabel = "FILE",
      arity = "0..1",
      description = "default: the file that an agent would read here, or that of the service")
  private String file;

  @Option(
      names = "--now",
      description = {
        "run the file's checks once to see which rules are true",
        "(default: the latest readings of its running agent)"
      })
  private boolean now;

  @Option(
      names = "--shared",
      description = "check FILE for \"config share\" (default: if it has scripts)")
  private boolean shared;

  @Option(
      names = "--would-start",
      description = "only check whether this version would start with it")
  private boolean wouldStart;

  @Override
  public Integer call() {
    if (wouldStart && (shared || now)) {
      throw new Failure(
          Exit.USAGE, "--would-start cannot be used with --now or --shared", "use one of them");
    } else if (shared && file == null) {
      throw new Failure(
          Exit.USAGE,
          "--shared needs a file",
          "for example: echofield config check --shared vans.yaml");
    } else if (shared || (file != null && !wouldStart && hasScripts())) {
      return checkShared();
    }
    if (file == null && AgentChoice.targetsService(globals)) {
      file = ServiceNode.file().toString();
    }
    AgentFlags flags = AgentOptions.globalFlags(globals).with(Flag.CONFIG, file);
    return wouldStart
        ? checkStartup(RequiredSettings.load(flags))
        : RequiredSettings.read(flags).fold(this::checkLoaded, this::reportErrors);
  }

  /**
   * Implements {@code --would-start}. Also runs the read-only startup checks on the data folder and
   * the plugins.
   */
  private int checkStartup(SettingsResult.Loaded loaded) {
    loaded.file().ifPresent(OwnerProcess::requireServiceUser);
    List<String> missing = MissingLibraries.find();
    if (!missing.isEmpty()) {
      throw new Failure(
          Exit.CONFIG,
          String.join("; ", missing),
          "copy the library's jars beside the plugin, or rebuild the plugin for this version");
    }
    try {
      StartCheck.require(loaded.settings());
    } catch (AgentException e) {
      throw new Failure(Exit.CONFIG, e.getMessage(), e.next(), e);
    }
    String read = loaded.file().map(Path::toString).orElse("");
    Map<String, Object> document = document(read, List.of());
    document.put("notices", loaded.notices());
    String verdict = "this version would start with " + (read.isEmpty() ? "the defaults" : read);
    List<String> lines = new ArrayList<>();
    loaded.notices().forEach(line -> lines.addAll(Paragraph.lines(line)));
    lines.addAll(Paragraph.lines(verdict));
    return report(Exit.OK, document, lines);
  }

  private boolean hasScripts() {
    try {
      Path path = Path.of(file).toAbsolutePath().normalize();
      // A pipe can be read only once.
      return Files.isRegularFile(path)
          && !path.equals(ServiceNode.file())
          && !path.endsWith("echo_config.yaml")
          && ScriptList.hasScriptsKey(FileText.read(path, SharedText.BYTES_MAX));
    } catch (IOException | InvalidPathException e) {
      return false; // The regular check reports the error.
    }
  }

  /**
   * Checks a file for {@code config share} without a node. Unknown actions, which other machines
   * may have, and suspected secrets are only warnings.
   */
  private int checkShared() {
    SharedContent content = ShareCommands.Share.readContent(PathArgument.parse(file));
    List<Action> known = ActionCatalog.builtIn("/");
    Faults faults = new Faults();
    SharedReader.check(file, content, known, ActionName::isLegal, true, faults);
    if (!faults.isEmpty()) {
      return reportErrors(new SettingsResult.Faulty(faults.inOrder()));
    }
    Set<String> unknownActions = new TreeSet<>();
    Predicate<String> collectUnknown =
        name -> {
          unknownActions.add(name);
          return true;
        };
    SharedReader.Result read =
        SharedReader.check(file, content, known, collectUnknown, false, faults);
    List<String> warnings = new ArrayList<>();
    faults.inOrder().forEach(fault -> warnings.add(Table.printable(fault.line())));
    unknownActions.forEach(
        name -> warnings.add(name + " is not shared; each machine needs that action"));
    List<SourceSetting> sources = read.sources().stream().map(SourcedValue::value).toList();
    sources.forEach(source -> warnings.addAll(CollectPreflight.overlaps(source, sources)));
    Map<String, Object> document = document(file, List.of());
    document.put("notices", warnings);
    List<String> lines = new ArrayList<>();
    read.layer()
        .orElse(SettingKey.SCHEDULES, List.of())
        .forEach(each -> lines.addAll(Paragraph.lines(ScheduleCheck.sentence(each.value(), 0))));
    warnings.forEach(line -> lines.addAll(Paragraph.lines(line)));
    lines.addAll(Paragraph.lines(verdict("the shared file " + file, warnings.size())));
    return report(Exit.OK, document, lines);
  }

  /**
   * Returns the shared settings of the node that uses the file; none for a draft that no node uses.
   */
  private List<SharedText> sharedTexts(SettingsResult.Loaded own) {
    boolean isDraft = file != null && own.chosen().get("data_dir").origin().equals(Origin.DEFAULT);
    return LatestReadings.sharedTexts(own)
        .orElseGet(() -> isDraft ? List.of() : ActiveSettings.storedSharedTexts(own));
  }

  private int checkLoaded(SettingsResult.Loaded own) {
    own.file().ifPresent(OwnerProcess::requireServiceUser);
    List<Fault> faults = new ArrayList<>(ClientKeyFaults.of(own.settings(), own.chosen()));
    faults.addAll(ScheduleCheck.withScripts(own.settings()).faults(own.chosen()));
    if (!faults.isEmpty()) {
      return reportErrors(new SettingsResult.Faulty(faults));
    }
    SettingsResult.Loaded loaded = SharedLayers.apply(own, sharedTexts(own));
    List<String> obstacles = loaded.obstacles();
    RulesReport rules = new RulesReport(loaded, readings(loaded), obstacles);
    String read = loaded.file().map(Path::toString).orElse("");
    Map<String, Object> document = document(read, List.of());
    document.put("notices", Stream.concat(loaded.notices().stream(), obstacles.stream()).toList());
    rules.addTo(document);
    List<String> lines = new ArrayList<>(loaded.notices());
    lines.addAll(Paragraph.lines(String.join(" ", AlertSentences.of(loaded.settings().notices()))));
    lines.addAll(rules.lines());
    OrderSentences.of(loaded.settings()).forEach(line -> lines.addAll(Paragraph.lines(line)));
    ScheduleCheck.sentences(loaded.settings()).forEach(line -> lines.addAll(Paragraph.lines(line)));
    // Print the most serious warnings last, where users look first.
    List<String> warnings = new ArrayList<>(obstacles);
    warnings.addAll(rules.warnings());
    if (!warnings.isEmpty()) {
      lines.add("");
    }
    warnings.forEach(line -> lines.addAll(Paragraph.lines(line)));
    lines.add(verdict(read, warnings.size()));
    return report(Exit.OK, document, lines);
  }

  private LatestReadings readings(SettingsResult.Loaded loaded) {
    if (loaded.settings().remediation().rules().isEmpty()) {
      return LatestReadings.NONE;
    }
    return now
        ? LatestReadings.runChecks(loaded, globals.timeoutMillis())
        : LatestReadings.ofAgent(loaded);
  }

  private static String verdict(String read, int warnings) {
    String valid =
        read.isEmpty()
            ? "there is no configuration file, so the defaults apply"
            : read + " is valid";
    return switch (warnings) {
      case 0 -> valid;
      case 1 -> valid + ", with 1 warning";
      default -> valid + ", with " + warnings + " warnings";
    };
  }

  private int reportErrors(SettingsResult.Faulty faulty) {
    Map<String, Object> document =
        document(file == null ? globals.config().orElse("") : file, faulty.faults());
    return report(
        Exit.CONFIG,
        document,
        faulty.faults().stream().map(fault -> Table.printable(fault.line())).toList());
  }

  private int report(int exit, Map<String, Object> document, List<String> lines) {
    return print(
        new ApiAnswer(exit, document),
        "faults",
        (doc, colours, time) -> Paragraph.fit(lines, colours));
  }

  private static Map<String, Object> document(String read, List<Fault> faults) {
    Map<String, Object> document = Documents.of("config.check");
    document.put("file", read);
    document.put("ok", faults.isEmpty());
    document.put("faults", faults.stream().map(ConfigDocument::of).toList());
    return document;
  }
}
