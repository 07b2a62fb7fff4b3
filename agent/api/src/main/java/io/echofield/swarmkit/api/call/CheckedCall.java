package io.echofield.swarmkit.api.call;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.PointInTime;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.call.CallSignature.Argument;
import io.echofield.swarmkit.api.call.CallSignature.JsonType;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.text.DidYouMean;
import io.echofield.swarmkit.core.text.Texts;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Validates the arguments of one call against its {@link CallSignature} before the call runs.
 *
 * <p>A call gets only the arguments in its signature, each within its length limit. The answer
 * names all others in {@code ignored_arguments}, and its {@code warning} says why.
 */
public final class CheckedCall {
  /** Maximum number of arguments in a call. */
  static final int ARGUMENTS_MAX = 256;

  private static final String DRY_RUN = "dry_run";

  /** Maximum number of characters of an unknown name that an answer quotes. */
  private static final int NAME_CHARACTERS_MAX = 64;

  private static final Instant TIME_MIN = startOfYear(0);
  private static final Instant TIME_MAX = startOfYear(10_000).minusSeconds(1);

  /** Answers a call whose arguments were checked. */
  public interface Answerer {
    /** Handles the call. Must not change anything if {@code dryRun} is true. */
    ApiAnswer answer(Map<String, Object> arguments, boolean dryRun);
  }

  private final CallSignature signature;
  private final SortedMap<String, Object> givenArguments = new TreeMap<>();
  private final SortedMap<String, Object> acceptedArguments = new TreeMap<>();
  private final List<String> ignoredNames = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private boolean dryRun;

  private CheckedCall(CallSignature signature, Map<String, Object> arguments) {
    this.signature = signature;
    arguments.forEach((key, value) -> {
      if (value != null) {
        givenArguments.put(String.valueOf(key), value);
      }
    });
  }

  /**
   * Validates a call and passes it to {@code answerer}, or returns an error.
   *
   * @param self the name of the node that is called
   */
  public static ApiAnswer answer(
      CallSignature signature, Map<String, Object> arguments, NodeId self, Answerer answerer) {
    CheckedCall call = new CheckedCall(signature, arguments);
    try {
      call.read(self);
    } catch (CallRefusal e) {
      return e.answer();
    }
    ApiAnswer answer = answerer.answer(call.acceptedArguments, call.dryRun);
    Row notes = call.warningFields();
    if (answer.isError() && !answer.document().containsKey("next")) {
      notes.withNonEmpty("next", call.advice(answer));
    }
    if (call.dryRun && !answer.isError()) {
      notes.put(DRY_RUN, true);
    }
    if (notes.isEmpty()) {
      return answer;
    }
    Map<String, Object> document = new LinkedHashMap<>(answer.document());
    document.putAll(notes);
    return new ApiAnswer(answer.exit(), document);
  }

  /**
   * Returns the warning fields that report all arguments as ignored, for a call that takes none.
   */
  public static Map<String, Object> ignoreAll(String callName, Map<String, Object> arguments) {
    CheckedCall call = new CheckedCall(CallSignature.of(callName), arguments);
    call.givenArguments.keySet().stream().limit(ARGUMENTS_MAX).forEach(call::ignoreUnknown);
    return call.warningFields();
  }

  /** Returns the error for an unknown call, suggesting a similar name from {@code known}. */
  public static ApiAnswer unknownCallError(String callName, Stream<CallSignature> known) {
    String shown = abbreviate(callName);
    List<String> names = known.filter(CallSignature::isSupported).map(CallSignature::name).toList();
    String next =
        DidYouMean.of(shown, names).map(name -> "did you mean " + name + "? If not, ").orElse("");
    return ApiAnswer.error(
        Exit.USAGE, "this agent does not know the call " + shown, next + "update the agent");
  }

  /** Returns advice for an error that a bad argument may have caused, or an empty string. */
  private String advice(ApiAnswer refusal) {
    String error = String.valueOf(refusal.document().get("error"));
    Optional<Argument> cause =
        signature.arguments().stream()
            .filter(one -> error.startsWith("`" + one.name() + "`"))
            .findFirst()
            .or(() -> signature.arguments().stream().filter(this::hasWrongType).findFirst());
    if (cause.isPresent()) {
      Argument argument = cause.get();
      return argument.help().isEmpty()
          ? "correct `" + argument.name() + "` and try again"
          : "`" + argument.name() + "`: " + argument.help();
    }
    return ignoredNames.isEmpty() || signature.arguments().isEmpty()
        ? ""
        : "valid arguments: " + String.join(", ", signature.argumentNames());
  }

  private boolean hasWrongType(Argument argument) {
    Object value = givenArguments.get(argument.name());
    return value != null && !argument.type().accepts(value);
  }

  private Row warningFields() {
    Row notes = new Row();
    if (!ignoredNames.isEmpty()) {
      notes.put("ignored_arguments", List.copyOf(ignoredNames));
    }
    return notes.withNonEmpty("warning", String.join(" ", warnings));
  }

  private void read(NodeId self) {
    if (givenArguments.size() > ARGUMENTS_MAX) {
      throw new CallRefusal(
          Exit.USAGE,
          Texts.format(
              "a call may have at most %d arguments, but this has %d",
              ARGUMENTS_MAX, givenArguments.size()),
          "omit the arguments that " + signature.name() + " does not take");
    }
    givenArguments.forEach(this::read);
    if (signature.argument("unchecked").isPresent()) {
      new MisspeltArguments(signature, givenArguments, acceptedArguments, self)
          .validate(this::ignore);
    }
    for (Argument argument : signature.arguments()) {
      String other = argument.needs();
      if (acceptedArguments.containsKey(argument.name())
          && !other.isEmpty()
          && !acceptedArguments.containsKey(other)) {
        ignore(argument.name(), "it has no effect without `" + other + "`.");
      }
    }
  }

  private void read(String key, Object value) {
    Optional<Argument> known = signature.argument(key);
    if (known.isPresent()) {
      checkLimits(known.get(), value);
      acceptArgument(known.get(), value);
    } else if (!signature.change().isEmpty() && isDryRun(key)) {
      parseDryRun(key, value);
    } else {
      ignoreUnknown(key);
    }
  }

  private static void checkLimits(Argument argument, Object value) {
    String text = value.toString();
    String name = "`" + argument.name() + "`";
    if (text.length() > argument.charactersMax()) {
      throw new CallRefusal(
          Exit.USAGE,
          Texts.format(
              "%s may have at most %d characters, but has %d",
              name, argument.charactersMax(), text.length()),
          "shorten it");
    } else if (argument.type() == JsonType.TIME && isOutOfRange(text)) {
      throw new CallRefusal(
          Exit.USAGE, name + " must be in the years 0 to 9999", "give another time");
    } else if (value instanceof Number number && Double.isNaN(number.doubleValue())) {
      throw new CallRefusal(
          Exit.USAGE, name + " is not a number", "give " + argument.type().description());
    }
  }

  private static Instant startOfYear(int year) {
    return LocalDate.of(year, 1, 1).atStartOfDay().toInstant(ZoneOffset.UTC);
  }

  /**
   * Returns whether a time is outside the supported years. False if it cannot be parsed, because
   * the handler reports that.
   */
  private static boolean isOutOfRange(String text) {
    return PointInTime.parse(text, ZonedDateTime.now(ZoneId.systemDefault()))
        .filter(time -> time.isBefore(TIME_MIN) || time.isAfter(TIME_MAX))
        .isPresent();
  }

  private void acceptArgument(Argument argument, Object value) {
    String name = argument.name();
    JsonType type = argument.type();
    if (type.accepts(value) || type == JsonType.NUMBER || type == JsonType.TIME) {
      // The handler itself rejects an invalid number or time, and reports the valid range.
      acceptedArguments.put(name, value);
    } else if (type == JsonType.FLAG && parseBoolean(value).isPresent()) {
      acceptedArguments.put(name, parseBoolean(value).get());
      warnings.add(
          "`" + name + "` was read as " + parseBoolean(value).get() + "; send a JSON boolean.");
    } else if (type == JsonType.TEXT || (type == JsonType.TEXTS && value instanceof Map<?, ?>)) {
      acceptedArguments.put(name, value);
      warnings.add("`" + name + "` was converted; it should be " + type.description() + ".");
    } else if (signature.takesMachines() && selectsMachines(name, value)) {
      throw new CallRefusal(
          Exit.USAGE, "`" + name + "` must be " + type.description(), "nothing was changed");
    } else {
      ignore(name, "it must be " + type.description() + ".");
    }
  }

  /**
   * Returns whether the argument selects machines, so that ignoring it would affect the wrong ones.
   */
  private boolean selectsMachines(String name, Object value) {
    boolean narrows =
        name.equals("labels")
            && (signature.argument("any").isEmpty() || givenArguments.containsKey("all"));
    return !isEmpty(value) && (name.equals("all") || narrows);
  }

  /**
   * Returns whether the key is any spelling of {@code dry_run}. Ignoring a variant would make the
   * change that the caller wanted to avoid.
   */
  private static boolean isDryRun(String key) {
    return abbreviate(key).toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "").equals("dryrun");
  }

  private void parseDryRun(String key, Object value) {
    boolean wanted =
        parseBoolean(value)
            .orElseThrow(() ->
                new CallRefusal(
                    Exit.USAGE,
                    "`" + abbreviate(key) + "` must be true or false; nothing was changed",
                    "send \"dry_run\": true"));
    dryRun |= wanted;
    if (!key.equals(DRY_RUN) || !(value instanceof Boolean)) {
      warnings.add("`" + abbreviate(key) + "` was read as \"dry_run\": " + wanted + ".");
    }
  }

  /**
   * Parses a boolean as written by shell scripts and HTML forms; empty if it is neither true nor
   * false.
   */
  static Optional<Boolean> parseBoolean(Object value) {
    return switch (value.toString().strip().toLowerCase(Locale.ROOT)) {
      case "true", "yes", "on", "1", "1.0" -> Optional.of(true);
      case "false", "no", "off", "0", "0.0" -> Optional.of(false);
      default -> Optional.empty();
    };
  }

  /**
   * Returns whether a value is blank or an empty collection. Some languages write an empty object
   * as {@code []}.
   */
  static boolean isEmpty(Object value) {
    return value.toString().isBlank()
        || (value instanceof Collection<?> list && list.isEmpty())
        || (value instanceof Map<?, ?> map && map.isEmpty());
  }

  private void ignoreUnknown(String key) {
    List<String> names = signature.argumentNames();
    String reason =
        DidYouMean.of(
                abbreviate(key),
                names.stream().filter(name -> !givenArguments.containsKey(name)).toList())
            .map(word -> "did you mean `" + word + "`?")
            .orElse(signature.name() + " has no such argument.");
    ignore(
        key,
        key.startsWith(CallBody.URL_ARGUMENT_PREFIX) ? "arguments belong in the body." : reason);
  }

  private void ignore(String key, String reason) {
    acceptedArguments.remove(key);
    warnings.removeIf(earlier -> earlier.startsWith("`" + key + "` "));
    ignoredNames.add(abbreviate(key));
    warnings.add("`" + abbreviate(key) + "` was ignored: " + reason);
  }

  private static String abbreviate(String name) {
    return name.codePointCount(0, name.length()) <= NAME_CHARACTERS_MAX
        ? name
        : name.substring(0, name.offsetByCodePoints(0, NAME_CHARACTERS_MAX)) + "...";
  }
}
