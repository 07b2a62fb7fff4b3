package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.tools.show.Colours;
import io.echofield.swarmkit.tools.show.ResourceText;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The root command, with the options that every command takes before or after its name. */
@Command(name = "echofield")
public final class Globals implements Runnable {
  private final Terminal terminal;
  private final boolean colourWanted;
  private final int columns;
  private final Function<Globals, AgentCalls> agentConnector;

  @Option(
      names = {"-c", "--config"},
      paramLabel = "FILE",
      scope = ScopeType.INHERIT,
      description =
          "configuration file (default: $$ECHOFIELD_CONFIG, ./echo_config.yaml,"
              + " /etc/echofield/echo_config.yaml)")
  private String config;

  @Option(
      names = {"-n", "--node-id"},
      paramLabel = "NODE",
      scope = ScopeType.INHERIT,
      description = "select a local agent by its node name")
  private String nodeId;

  @Option(
      names = "--data-dir",
      paramLabel = "DIR",
      scope = ScopeType.INHERIT,
      description = "select a local agent by its data folder")
  private String dataDir;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "table|json|jsonl",
      scope = ScopeType.INHERIT,
      description = "output format (default: table)")
  private Format format = Format.TABLE;

  @Option(
      names = {"-q", "--quiet"},
      scope = ScopeType.INHERIT,
      description = "print only results and errors")
  private boolean quiet;

  @Option(
      names = {"-v", "--verbose"},
      scope = ScopeType.INHERIT,
      description = "print more detail, including stack traces")
  private boolean verbose;

  @Option(
      names = "--no-color",
      scope = ScopeType.INHERIT,
      description = "disable colours (or set NO_COLOR)")
  private boolean noColor;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      scope = ScopeType.INHERIT,
      description = "time to wait for a response (default: 10s, longer for some commands)")
  private Duration timeout;

  @Option(
      names = "--dry-run",
      scope = ScopeType.INHERIT,
      description = "show what would be done, but change nothing")
  private boolean dryRun;

  @Option(
      names = {"-y", "--yes"},
      scope = ScopeType.INHERIT,
      description = "answer yes to all questions")
  private boolean yes;

  /** Read by the parser only. */
  @SuppressWarnings("UnusedVariable")
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "show this help")
  private boolean help;

  private AgentRequirement requirement = AgentRequirement.DEFAULT;

  public Globals(
      Terminal terminal, boolean colourWanted, Function<Globals, AgentCalls> agentConnector) {
    this(
        terminal,
        colourWanted,
        Integer.getInteger("echofield.columns", Terminal.COLUMNS),
        agentConnector);
  }

  /** Creates the options for the terminal of another process, which has the given width. */
  public Globals(
      Terminal terminal,
      boolean colourWanted,
      int columns,
      Function<Globals, AgentCalls> agentConnector) {
    this.terminal = terminal;
    this.columns = columns;
    this.colourWanted = colourWanted;
    this.agentConnector = agentConnector;
  }

  /** Returns the options of a process that runs a node with these flags. */
  public static Globals ofNode(AgentFlags flags, boolean verbose, boolean quiet) {
    Globals globals = ofProcess();
    globals.config = flags.last(Flag.CONFIG).orElse(null);
    globals.nodeId = flags.last(Flag.NODE_ID).orElse(null);
    globals.dataDir = flags.last(Flag.DATA_DIR).orElse(null);
    globals.verbose = verbose;
    globals.quiet = quiet;
    return globals;
  }

  /**
   * Returns options that use the streams, environment and agents of this process. All have their
   * defaults.
   */
  public static Globals ofProcess() {
    boolean colour = Optional.ofNullable(System.getenv("NO_COLOR")).orElse("").isEmpty();
    return new Globals(Terminal.ofProcess(), colour, AgentChoice::open);
  }

  /** Prints the overview, if the user typed no command. */
  @Override
  public void run() {
    terminal.out().print(overview());
    if (nodeId().isPresent() || config().isPresent() || dataDir().isPresent()) {
      terminal.err().println("To start this node, run: echofield agent run OPTIONS");
    }
  }

  /** Returns the short help, which lists the most common commands on one screen. */
  public static String overview() {
    return ResourceText.of(Globals.class, "help.txt");
  }

  /**
   * Connects to the agent that the options select. If it is not running, opens its store in this
   * process.
   *
   * @throws Failure if the options do not choose one agent, or it is unreachable
   */
  public AgentCalls agent() {
    return agentConnector.apply(this);
  }

  /** Like {@link #agent()}, with a non-default timeout or other requirement. */
  public AgentCalls agent(AgentRequirement needed) {
    requirement = needed;
    return agent();
  }

  /** Returns what the current command needs of its agent. */
  AgentRequirement requirement() {
    return requirement;
  }

  public Optional<String> config() {
    return Optional.ofNullable(config);
  }

  /** Returns the name of the selected node, in lower case like all node names. */
  public Optional<String> nodeId() {
    return Optional.ofNullable(nodeId).map(typed -> typed.toLowerCase(Locale.ROOT));
  }

  public Optional<String> dataDir() {
    return Optional.ofNullable(dataDir);
  }

  public Format format() {
    return format;
  }

  public boolean isQuiet() {
    return quiet;
  }

  public boolean isVerbose() {
    return verbose;
  }

  public boolean isDryRun() {
    return dryRun;
  }

  /**
   * Returns whether the user confirmed in advance what the command would otherwise refuse or ask.
   */
  public boolean isYes() {
    return yes;
  }

  public int timeoutMillis() {
    return timeoutMillis(requirement);
  }

  public int timeoutMillis(AgentRequirement requirement) {
    Duration longest = timeout == null ? requirement.timeout() : timeout;
    return Math.clamp(longest.toMillis(), 1, Integer.MAX_VALUE);
  }

  public Terminal terminal() {
    return terminal;
  }

  public Colours colours() {
    return terminal.outColours(colourWanted && !noColor, columns);
  }

  public Colours errorColours() {
    return terminal.errColours(colourWanted && !noColor);
  }
}
