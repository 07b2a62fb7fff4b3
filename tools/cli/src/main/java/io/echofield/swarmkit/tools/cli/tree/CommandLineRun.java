package io.echofield.swarmkit.tools.cli.tree;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.text.DidYouMean;
import io.echofield.swarmkit.core.text.PastedText;
import io.echofield.swarmkit.tools.cli.AgentOptions;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.DurationArgument;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Format;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.PathArgument;
import io.echofield.swarmkit.tools.cli.SizeArgument;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.cli.Terminal;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Parses and runs a command, and returns its exit code. */
public final class CommandLineRun {
  private static final int USAGE_COLUMNS = 80;

  /** The values of an enum, as picocli lists them. */
  private static final Pattern ENUM_CONSTANTS = Pattern.compile("\\[[A-Z_, ]+\\]");

  /**
   * The beginning of picocli's message on an invalid value, up to the name of the option or
   * parameter.
   */
  private static final String INVALID_VALUE_PREFIX =
      "(?i)^invalid value for (?:option|positional parameter)[^:]*?";

  private static final Pattern INVALID_VALUE =
      Pattern.compile(INVALID_VALUE_PREFIX + "(?:'([^']+)'[^:]*|\\(([^)]+)\\)): ");

  private static final Pattern INVALID_CHOICE =
      Pattern.compile(
          INVALID_VALUE_PREFIX
              + "'?\\(?(--[a-z-]+|[A-Z]+)\\)?'?(?: \\([^)]*\\))?: expected one of \\[(.*)\\]"
              + " \\(case-insensitive\\) but was '(.*)'$");

  private CommandLineRun() {}

  /** Runs a command with the streams, environment and agents of this process. */
  public static int ofProcess(String[] arguments) {
    return run(arguments, Globals.ofProcess());
  }

  /** Runs a command with these streams and agents, and returns the exit code. */
  public static int run(String[] arguments, Globals globals) {
    int exit = execute(arguments, globals);
    // With any other code, the command has already reported a failure.
    if ((exit == Exit.OK || exit == Exit.DEGRADED) && globals.terminal().hasLostOutput()) {
      globals
          .terminal()
          .err()
          .println("echofield: the command ran, but cannot write its output: the disk may be full");
      return exit == Exit.OK ? Exit.FAILED : exit;
    }
    return exit;
  }

  private static int execute(String[] arguments, Globals globals) {
    Optional<String> topic =
        arguments.length == 2 && arguments[0].equals("help")
            ? HelpTopics.of(arguments[1])
            : Optional.empty();
    if (topic.isPresent()) {
      globals.terminal().out().print(topic.get());
      return Exit.OK;
    }
    List<String> words = CheckCommand.replaceShortOptions(replaceAliases(Arrays.asList(arguments)));
    CommandLine root = parser(words, globals);
    root.setParameterExceptionHandler((thrown, typed) -> reportUsageError(globals, thrown));
    root.setExecutionExceptionHandler(
        (thrown, line, parsed) -> AnswerPrinter.handleException(globals, arguments, thrown));
    root.setExecutionStrategy(parsed -> {
      RepeatedOptions.check(parsed);
      return printHelpIfRequested(globals.terminal(), parsed)
          .orElseGet(() -> runLast(globals, parsed));
    });
    int exit = root.execute(words.toArray(String[]::new));
    if (exit != Exit.OK) {
      warnOfOddCharacter(globals.terminal(), arguments);
    }
    return exit;
  }

  private static int runLast(Globals globals, ParseResult parsed) {
    List<CommandLine> commands = parsed.asCommandLineList();
    Object last = commands.getLast().getCommand();
    if (globals.format() == Format.CSV
        && !(last instanceof Subcommand command && command.printsCsv())) {
      return AnswerPrinter.print(
          globals,
          new Failure(Exit.USAGE, "-o csv is only for health history READING", "use -o json"));
    }
    return new CommandLine.RunLast().execute(parsed);
  }

  /**
   * Prints a hint if an argument contains a suspicious character. Never corrects it: file names and
   * text may contain any character.
   */
  private static void warnOfOddCharacter(Terminal terminal, String[] arguments) {
    for (int i = 0; i < arguments.length; i++) {
      Optional<String> odd = PastedText.describeTypographic(arguments[i]);
      if (odd.isPresent()) {
        terminal.err().println("hint: argument " + (i + 1) + " contains " + odd.get());
        terminal.err().println("hint: if you pasted the command, type that part again");
        return;
      }
    }
  }

  /** Returns a parser for the commands that could match these arguments. */
  static CommandLine parser(List<String> words, Globals globals) {
    // Turn off picocli's warning about an unbalanced quote, which it parses correctly anyway.
    CommandLine.tracer().setLevel(CommandLine.TraceLevel.OFF);
    CommandLine root = new CommandLine(globals);
    CommandTree.register(root, globals, words);
    // These settings apply only to commands that are already registered.
    root.setCaseInsensitiveEnumValuesAllowed(true);
    // Do not treat an argument that starts with @ as a file of arguments.
    root.setExpandAtFiles(false);
    root.setColorScheme(Help.defaultColorScheme(Help.Ansi.OFF));
    root.registerConverter(Duration.class, DurationArgument::parse);
    root.registerConverter(Path.class, PathArgument::convert);
    root.registerConverter(SizeArgument.class, SizeArgument::convert);
    return root;
  }

  /**
   * Turns {@code help task add} into {@code task add --help}, and {@code --version}, which other
   * programs have, into {@code version}.
   */
  private static List<String> replaceAliases(List<String> arguments) {
    String first = arguments.isEmpty() ? "" : arguments.getFirst();
    List<String> words = new ArrayList<>(arguments);
    if (first.equals("help")) {
      words.removeFirst();
      words.add("--help");
    } else if (words.contains("--version") && CommandTree.positionalArguments(words).isEmpty()) {
      words.set(words.indexOf("--version"), "version");
    }
    return words;
  }

  private static Optional<Integer> printHelpIfRequested(Terminal terminal, ParseResult parsed) {
    ParseResult last = parsed;
    boolean asked = last.isUsageHelpRequested();
    while (last.hasSubcommand()) {
      last = last.subcommand();
      asked |= last.isUsageHelpRequested();
    }
    if (!asked) {
      return Optional.empty();
    }
    if (!parsed.hasSubcommand()) {
      terminal.out().print(Globals.overview());
    } else {
      printUsage(last.commandSpec().commandLine(), terminal.out());
    }
    return Optional.of(Exit.OK);
  }

  static void printUsage(CommandLine command, PrintStream stream) {
    UsageMessageSpec usage = command.getCommandSpec().usageMessage();
    usage.width(USAGE_COLUMNS);
    usage.description(paragraphs(usage.description()));
    usage.descriptionHeading("%n");
    usage.commandListHeading("%n");
    if (!command.getCommandSpec().positionalParameters().isEmpty()) {
      usage.parameterListHeading("%n");
    } else if (!visibleOptions(command.getCommandSpec()).isEmpty()) {
      usage.optionListHeading("%n");
    }
    command
        .getHelpSectionMap()
        .put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, CommandLineRun::ownOptions);
    command.usage(stream);
    stream.println();
    stream.println("Options of every command, and exit codes: echofield help all");
  }

  /**
   * Joins the lines of each paragraph, so that picocli can wrap them. The first sentence and
   * indented lines stay separate.
   */
  private static String[] paragraphs(String[] lines) {
    List<String> texts = new ArrayList<>();
    boolean continuesParagraph = false;
    for (String line : lines) {
      boolean isProse = !line.isEmpty() && !line.startsWith(" ");
      if (continuesParagraph && isProse) {
        texts.add(texts.removeLast() + " " + line);
      } else {
        texts.add(line);
      }
      continuesParagraph = isProse && texts.size() > 1;
    }
    return texts.toArray(String[]::new);
  }

  /** Returns the help on a command's own options, without the global ones. */
  private static String ownOptions(Help help) {
    Help.Layout layout = help.createDefaultLayout();
    layout.addOptions(visibleOptions(help.commandSpec()), help.parameterLabelRenderer());
    return layout.toString();
  }

  private static List<OptionSpec> visibleOptions(CommandSpec spec) {
    return spec.options().stream().filter(o -> !o.inherited() && !o.hidden()).toList();
  }

  private static int reportUsageError(Globals globals, ParameterException thrown) {
    CommandSpec spec = thrown.getCommandLine().getCommandSpec();
    String name = spec.qualifiedName();
    if (thrown instanceof UnmatchedArgumentException unknown && lacksAgentRun(unknown)) {
      return AnswerPrinter.print(
          globals,
          new Failure(
              Exit.USAGE,
              "no command",
              "to start a node, run: echofield agent run OPTIONS",
              thrown));
    }
    String line =
        switch (thrown) {
          case UnmatchedArgumentException unmatched -> unmatchedMessage(spec, unmatched);
          case MissingParameterException missing when !missing.getMissing().isEmpty() ->
              missingMessage(spec, missing);
          case OverwrittenOptionException twice
              when twice.getOverwritten() instanceof OptionSpec option ->
              RepeatedOptions.errorMessage(option.longestName());
          default -> simplifyMessage(thrown.getMessage());
        };
    if (spec.userObject() instanceof CheckCommand) {
      return CheckCommand.reportUnknown(globals, line + "; see echofield check --help");
    }
    return AnswerPrinter.print(
        globals, new Failure(Exit.USAGE, line, "see " + name + " --help", thrown));
  }

  /** Whether an option of {@code agent run} was typed without that command. */
  private static boolean lacksAgentRun(UnmatchedArgumentException thrown) {
    String command = thrown.getCommandLine().getCommandSpec().qualifiedName();
    String flag = thrown.getUnmatched().getFirst().split("=", 2)[0];
    return List.of("echofield", "echofield agent").contains(command)
        && CommandSpec.forAnnotatedObject(new AgentOptions()).optionsMap().containsKey(flag)
        && !thrown.getCommandLine().getParseResult().hasSubcommand();
  }

  private static String unmatchedMessage(CommandSpec spec, UnmatchedArgumentException thrown) {
    String typed = thrown.getUnmatched().getFirst();
    if (thrown.isUnknownOption()) {
      String flag = typed.contains("=") ? typed.substring(0, typed.indexOf('=')) : typed;
      return "unknown option \"" + flag + "\"" + suggestion(flag, spec.optionsMap().keySet());
    }
    if (spec.subcommands().isEmpty()) {
      return "unexpected argument \"" + typed + "\"";
    }
    return "unknown command \"" + typed + "\"" + suggestion(typed, spec.subcommands().keySet());
  }

  private static String suggestion(String typed, Collection<String> known) {
    return DidYouMean.of(typed, known).map(word -> ", did you mean \"" + word + "\"?").orElse("");
  }

  /** Rewrites a message of picocli without Java's type names and constants. */
  static String simplifyMessage(String text) {
    String message =
        ENUM_CONSTANTS
            .matcher(text)
            .replaceAll(m -> m.group().toLowerCase(Locale.ROOT))
            .replaceFirst(" is not an? (?:int|long)$", " is not a whole number in range");
    Matcher choice = INVALID_CHOICE.matcher(message);
    if (choice.matches()) {
      String words = choice.group(2).replaceFirst(", ([^,]*)$", " or $1");
      return "%s must be %s, not \"%s\"".formatted(choice.group(1), words, choice.group(3));
    }
    Matcher place = INVALID_VALUE.matcher(message);
    if (place.find()) {
      String name = place.group(1) == null ? place.group(2) : place.group(1);
      return name + ": " + message.substring(place.end());
    }
    return message.substring(0, 1).toLowerCase(Locale.ROOT) + message.substring(1);
  }

  /** Returns a message such as {@code task add needs ACTION}. */
  private static String missingMessage(CommandSpec spec, MissingParameterException thrown) {
    String names =
        thrown.getMissing().stream()
            .map(each -> each.isOption() ? ((OptionSpec) each).longestName() : each.paramLabel())
            .collect(Collectors.joining(" and "));
    return spec.qualifiedName().replaceFirst("^echofield ", "") + " needs " + names;
  }
}
