package io.echofield.swarmkit.app.settings.rules;

import io.echofield.swarmkit.app.settings.value.PathText;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.machine.CommandLine;
import io.echofield.swarmkit.machine.service.Services;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.remedy.AlertTopic;
import io.echofield.swarmkit.remedy.Parameter;
import io.echofield.swarmkit.remedy.RiskClass;
import io.echofield.swarmkit.remedy.TimeSpan;
import io.echofield.swarmkit.remedy.host.CleanDirectoryHandler;
import io.echofield.swarmkit.remedy.host.CleanableFolder;
import io.echofield.swarmkit.remedy.host.PowerHandler;
import io.echofield.swarmkit.remedy.host.ProgramHandler;
import io.echofield.swarmkit.remedy.host.RestartHandler;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The parameters that a configuration may give to an action of one handler.
 *
 * @param main the parameter that the short form gives as the value of the handler's name
 * @param parameters the form of each parameter
 * @param required the parameters that the handler requires
 */
record HandlerForm(
    RiskClass risk,
    Optional<String> main,
    SortedMap<String, Form> parameters,
    List<String> required) {
  private static final long SPAN_MILLIS_MAX = 366 * 86_400_000L;

  private static final Form BOOLEAN = new Plain(new Parameter.Truth());

  private static final Form USER =
      new Choice(HandlerForm::userFault, "must be fixed; write as: " + ProgramHandler.ROOT);
  private static final Pattern ADDRESS = Pattern.compile("https?://[^\\s/@]+(/\\S*)?");

  /** The absolute path of a program, with arguments. */
  private static final Form PROGRAM =
      new Choice(value -> CommandLine.parse(value).fold(good -> Optional.empty(), Optional::of));

  /** An MQTT topic outside the swarm's own; {@code SettingsResolver} checks that. */
  private static final Form TOPIC = new Choice(value -> AlertTopic.validate(value.strip()));

  private static final HandlerForm CLEAN_DIRECTORY =
      of(
          RiskClass.R1,
          "path",
          Map.of(
              "path",
              new Folder(),
              "older_than",
              new Ranged(new Parameter.Span(0, SPAN_MILLIS_MAX)),
              "recursive",
              BOOLEAN,
              ProgramHandler.RUN_AS,
              USER,
              CleanableFolder.SURE_PARAMETER,
              new Fixed(new Parameter.Truth()),
              "until",
              new Ranged(new Parameter.WholeNumber(1, 99)),
              "max_files",
              new Ranged(new Parameter.WholeNumber(1, CleanDirectoryHandler.FILES_MAX))),
          "path",
          "older_than");
  private static final HandlerForm NOTIFY =
      of(
          RiskClass.R0,
          "text",
          Map.of(
              "text",
              new Plain(new Parameter.Text(ActionCatalog.NOTIFY_BYTES_MAX)),
              "webhook",
              new Choice(HandlerForm::addressFault),
              "topic",
              TOPIC,
              "mail",
              PROGRAM),
          "text");
  private static final HandlerForm COLLECT_DIAGNOSTICS =
      new HandlerForm(RiskClass.R0, Optional.empty(), new TreeMap<>(), List.of());
  private static final HandlerForm RESTART =
      of(
          RiskClass.R2,
          "service",
          Map.of("service", new Choice(HandlerForm::serviceFault)),
          "service");
  private static final HandlerForm COMMAND =
      of(
          RiskClass.R2,
          "command",
          Map.of(
              "command",
              PROGRAM,
              "daemon",
              BOOLEAN,
              "disruptive",
              BOOLEAN,
              ProgramHandler.RUN_AS,
              USER),
          "command");
  private static final HandlerForm POWER = of(RiskClass.R2, "program", Map.of("program", PROGRAM));

  /** The parameter forms of all built-in handlers, by handler name. */
  static final Map<String, HandlerForm> BY_HANDLER =
      new TreeMap<>(
          Map.of(
              ActionCatalog.CLEAN_DIRECTORY, CLEAN_DIRECTORY,
              ActionCatalog.NOTIFY, NOTIFY,
              ActionCatalog.COLLECT_DIAGNOSTICS, COLLECT_DIAGNOSTICS,
              RestartHandler.NAME, RESTART,
              ProgramHandler.NAME, COMMAND,
              PowerHandler.REBOOT, POWER,
              PowerHandler.POWEROFF, POWER));

  private static HandlerForm of(
      RiskClass risk, String main, Map<String, Form> parameters, String... required) {
    return new HandlerForm(risk, Optional.of(main), new TreeMap<>(parameters), List.of(required));
  }

  /** The allowed values of a parameter. */
  sealed interface Form {
    /** Returns why a value is invalid, as a "must be" phrase; empty if it is valid. */
    Optional<String> fault(String value);

    /** Returns how to correct a value that has a fault. */
    default String advice(String value) {
      return "correct it";
    }

    /** Returns a valid value in the canonical form that handlers expect. */
    default String canonical(String value) {
      return value;
    }

    /**
     * The kind of a parameter that tasks may set, within a range that the configuration gives.
     *
     * @return the kind, or a rejection with advice if tasks may not set the parameter this way
     */
    Decoded<Parameter.Kind> variable(Optional<String> min, Optional<String> max);

    /** Whether tasks may choose a value from a list. */
    default boolean allowsChoices() {
      return true;
    }
  }

  /** A form that delegates validation to a {@link Parameter.Kind}. */
  sealed interface KindBacked extends Form {
    Parameter.Kind kind();

    @Override
    default Optional<String> fault(String value) {
      return kind().fault(value);
    }

    @Override
    default String canonical(String value) {
      return kind().canonical(value);
    }
  }

  /** A boolean that can be set in the configuration, but not by tasks. */
  record Fixed(Parameter.Truth kind) implements KindBacked {
    @Override
    public Decoded<Parameter.Kind> variable(Optional<String> min, Optional<String> max) {
      return new Decoded.Rejected<>(
          "must be a constant, since tasks may not set it; write true or false");
    }

    @Override
    public boolean allowsChoices() {
      return false;
    }
  }

  /** An unordered value, which cannot have a minimum or maximum. */
  record Plain(Parameter.Kind kind) implements KindBacked {
    @Override
    public Decoded<Parameter.Kind> variable(Optional<String> min, Optional<String> max) {
      return min.isEmpty() && max.isEmpty()
          ? new Decoded.Accepted<>(kind)
          : new Decoded.Rejected<>("must not have min or max; remove them");
    }
  }

  /**
   * A number or a time span.
   *
   * @param kind the widest range: a {@link Parameter.Span} or {@link Parameter.WholeNumber}
   */
  record Ranged(Parameter.Kind kind) implements KindBacked {
    @Override
    public Decoded<Parameter.Kind> variable(Optional<String> min, Optional<String> max) {
      Optional<String> fault = min.flatMap(kind::fault).or(() -> max.flatMap(kind::fault));
      if (fault.isPresent()) {
        return new Decoded.Rejected<>("min and max: each " + fault.get() + "; correct them");
      }
      if (kind instanceof Parameter.Span span) {
        long from = min.map(Ranged::millis).orElse(span.minMillis());
        long to = max.map(Ranged::millis).orElse(span.maxMillis());
        return from > to ? invertedRange() : new Decoded.Accepted<>(new Parameter.Span(from, to));
      }
      Parameter.WholeNumber number = (Parameter.WholeNumber) kind;
      long from = min.map(Long::parseLong).orElse(number.min());
      long to = max.map(Long::parseLong).orElse(number.max());
      return from > to
          ? invertedRange()
          : new Decoded.Accepted<>(new Parameter.WholeNumber(from, to));
    }

    private static long millis(String text) {
      OptionalLong millis = TimeSpan.millis(text);
      return millis.orElseThrow(
          () -> new IllegalStateException("invalid duration after validation: " + text));
    }

    private static Decoded<Parameter.Kind> invertedRange() {
      return new Decoded.Rejected<>("min must not be above max; correct one of them");
    }
  }

  /** Validates the user that the action runs as. Tasks cannot choose this user. */
  private static Optional<String> userFault(String value) {
    return value.equals(ProgramHandler.ROOT)
        ? Optional.empty()
        : Optional.of(
            "must be " + ProgramHandler.ROOT + "; without it, the node's own user runs it");
  }

  /** An absolute folder path, which tasks cannot override. */
  record Folder() implements Form {
    private static final Pattern ABSOLUTE = Pattern.compile("/[^\\p{Cntrl}]{0,511}");

    @Override
    public Optional<String> fault(String value) {
      Optional<PathText.Mistake> mistake = PathText.findMistake(value);
      return mistake.map(found -> "must be " + found.expected()).or(() -> absoluteFault(value));
    }

    @Override
    public String advice(String value) {
      return PathText.findMistake(value).map(PathText.Mistake::advice).orElse("correct it");
    }

    private static Optional<String> absoluteFault(String value) {
      boolean dots =
          List.of(value.split("/", -1)).stream().anyMatch(part -> part.matches("\\.{1,2}"));
      return ABSOLUTE.matcher(value).matches() && !dots
          ? Optional.empty()
          : Optional.of("must be an absolute path without . or ..");
    }

    @Override
    public Decoded<Parameter.Kind> variable(Optional<String> min, Optional<String> max) {
      return new Decoded.Rejected<>(
          "must be a constant, or a task could choose any folder; write one path");
    }
  }

  /** A value that tasks may only choose from a configured list. */
  record Choice(Function<String, Optional<String>> check, String refusal) implements Form {
    Choice(Function<String, Optional<String>> check) {
      this(check, "tasks may only choose from a list; write {one_of: [a, b]}");
    }

    @Override
    public Optional<String> fault(String value) {
      return check.apply(value);
    }

    @Override
    public String canonical(String value) {
      return value.strip();
    }

    @Override
    public Decoded<Parameter.Kind> variable(Optional<String> min, Optional<String> max) {
      return new Decoded.Rejected<>(refusal);
    }
  }

  /** Checks the name of a service or a network interface. */
  private static Optional<String> serviceFault(String value) {
    return Services.isLegalName(value.strip())
        ? Optional.empty()
        : Optional.of("must be the name of a service, like web or wg-quick@wg0");
  }

  /** Checks the URL of a webhook. */
  private static Optional<String> addressFault(String value) {
    return ADDRESS.matcher(value.strip()).matches() && value.length() <= 500
        ? Optional.empty()
        : Optional.of("must be an address like https://hooks.example.net/node");
  }

  /**
   * The value of a placeholder in a command. It is always passed as a single argument.
   *
   * @param inPath whether the placeholder follows a folder name, in which case values must not
   *     escape that folder
   */
  record Placeholder(boolean inPath) implements Form {
    private static final int BYTES_MAX = 256;
    private static final long INTEGER_MAX = 999_999_999_999L;
    private static final Parameter.Kind ANY = new Parameter.Text(BYTES_MAX);

    @Override
    public Optional<String> fault(String value) {
      return ANY.fault(value);
    }

    @Override
    public Decoded<Parameter.Kind> variable(Optional<String> min, Optional<String> max) {
      if (min.isEmpty() && max.isEmpty()) {
        return new Decoded.Accepted<>(
            inPath ? new Parameter.Below(BYTES_MAX) : new Parameter.Argument(BYTES_MAX));
      }
      return new Ranged(new Parameter.WholeNumber(-INTEGER_MAX, INTEGER_MAX)).variable(min, max);
    }
  }
}
