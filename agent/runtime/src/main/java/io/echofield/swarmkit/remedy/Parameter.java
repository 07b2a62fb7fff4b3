package io.echofield.swarmkit.remedy;

import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.text.FailureText;
import io.echofield.swarmkit.core.time.Spans;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * A parameter of an action that a task may set.
 *
 * @param name {@code [a-z0-9][a-z0-9_-]{0,31}}
 * @param kind the values that are allowed
 * @param defaultValue used if a task does not set the parameter; if it is empty, a task must set it
 * @param help a short description; may be empty
 */
public record Parameter(String name, Kind kind, Optional<String> defaultValue, String help) {
  public Parameter {
    if (!NodeProfile.Parameter.isLegalName(name)) {
      throw new IllegalArgumentException(
          "parameter name must have 1 to 32 of a-z, 0-9, _ and - but was \"" + name + "\"");
    }
    defaultValue
        .flatMap(kind::fault)
        .ifPresent(fault -> {
          throw new IllegalArgumentException("default of " + name + " " + fault);
        });
  }

  /** Declares a parameter without help. */
  public Parameter(String name, Kind kind, Optional<String> defaultValue) {
    this(name, kind, defaultValue, "");
  }

  /** Returns a copy with the given help text. */
  public Parameter withHelp(String words) {
    return new Parameter(name, kind, defaultValue, words);
  }

  public static Parameter required(String name, Kind kind) {
    return new Parameter(name, kind, Optional.empty());
  }

  public static Parameter optional(String name, Kind kind, String defaultValue) {
    return new Parameter(name, kind, Optional.of(defaultValue));
  }

  /** The values that a parameter allows. */
  public sealed interface Kind {
    /**
     * Returns why a value is not allowed, as a phrase that follows the parameter's name; empty if
     * it is allowed.
     */
    Optional<String> fault(String value);

    /** Converts an allowed value to the form that handlers read. */
    default String canonical(String value) {
      return value;
    }

    /** Describes the allowed values in a few words. */
    String allowed();

    /** Returns an allowed value for examples. */
    String sample();
  }

  /** One line of text, 1 to {@code bytesMax} bytes of UTF-8, without control characters. */
  public record Text(int bytesMax) implements Kind {
    @Override
    public Optional<String> fault(String value) {
      int bytes = value.getBytes(StandardCharsets.UTF_8).length;
      if (bytes < 1 || bytes > bytesMax) {
        return Optional.of("must have 1 to " + bytesMax + " bytes but has " + bytes);
      }
      return value.chars().anyMatch(Character::isISOControl)
          ? Optional.of("must not have control characters")
          : Optional.empty();
    }

    @Override
    public String allowed() {
      return "text of up to " + bytesMax + " bytes";
    }

    @Override
    public String sample() {
      return "hello";
    }
  }

  /** A whole number from {@code min} to {@code max}, both included. */
  public record WholeNumber(long min, long max) implements Kind {
    private static final Pattern FORM = Pattern.compile("-?[0-9]{1,18}");

    @Override
    public Optional<String> fault(String value) {
      if (!FORM.matcher(value).matches()) {
        return Optional.of("must be a whole number");
      }
      long number = Long.parseLong(value);
      return number < min || number > max ? Optional.of("must be " + allowed()) : Optional.empty();
    }

    @Override
    public String allowed() {
      return min + " to " + max;
    }

    @Override
    public String sample() {
      return Long.toString(min);
    }
  }

  /**
   * A time span as {@link TimeSpan} reads it, from {@code minMillis} to {@code maxMillis}, both
   * included.
   */
  public record Span(long minMillis, long maxMillis) implements Kind {
    @Override
    public Optional<String> fault(String value) {
      OptionalLong millis = TimeSpan.millis(value);
      if (millis.isEmpty()) {
        return Optional.of("must be a time span like 90s, 5m, 2h or 7d");
      }
      return millis.getAsLong() < minMillis || millis.getAsLong() > maxMillis
          ? Optional.of("must be " + allowed())
          : Optional.empty();
    }

    @Override
    public String allowed() {
      return Spans.text(minMillis) + " to " + Spans.text(maxMillis);
    }

    @Override
    public String sample() {
      return Spans.text(minMillis);
    }

    @Override
    public String canonical(String value) {
      return Spans.text(TimeSpan.millis(value).orElseThrow());
    }
  }

  /** {@code true} or {@code false}, in the forms that {@link YesNo} reads. */
  public record Truth() implements Kind {
    @Override
    public Optional<String> fault(String value) {
      return YesNo.of(value).isPresent() ? Optional.empty() : Optional.of("must be " + allowed());
    }

    @Override
    public String allowed() {
      return "true or false";
    }

    @Override
    public String sample() {
      return "true";
    }

    @Override
    public String canonical(String value) {
      return YesNo.of(value).orElseThrow().toString();
    }
  }

  /**
   * One of the listed strings, which the configuration chooses freely. {@code MissingConsent}
   * matches the words "must be one of" in the error, so they must not change.
   */
  public record OneOf(List<String> words) implements Kind {
    public OneOf {
      words = List.copyOf(words);
    }

    @Override
    public Optional<String> fault(String value) {
      return words.contains(value) ? Optional.empty() : Optional.of(FailureText.notListed(words));
    }

    @Override
    public String allowed() {
      int last = words.size() - 1;
      return last < 1
          ? String.join("", words)
          : String.join(", ", words.subList(0, last)) + " or " + words.get(last);
    }

    @Override
    public String sample() {
      return words.isEmpty() ? "" : words.getFirst();
    }
  }

  /**
   * Free text as one argument of a program. It must not begin with a dash, or the program could
   * read it as an option.
   */
  public record Argument(int bytesMax) implements Kind {
    @Override
    public Optional<String> fault(String value) {
      return value.startsWith("-")
          ? Optional.of("must not begin with -")
          : new Text(bytesMax).fault(value);
    }

    @Override
    public String allowed() {
      return new Text(bytesMax).allowed();
    }

    @Override
    public String sample() {
      return new Text(bytesMax).sample();
    }
  }

  /** An {@link Argument} that is appended to a folder and must not escape that folder. */
  public record Below(int bytesMax) implements Kind {
    /**
     * Matches a path with a {@code .} or {@code ..} segment. A single dot is refused too, because
     * with an adjacent dot in the command it would leave the folder.
     */
    private static final Pattern DOTS = Pattern.compile("(?:.*/)?\\.{1,2}(?:/.*)?");

    @Override
    public Optional<String> fault(String value) {
      return DOTS.matcher(value).matches()
          ? Optional.of("must be a path inside its folder, without . or ..")
          : new Argument(bytesMax).fault(value);
    }

    @Override
    public String allowed() {
      return "a name below its folder";
    }

    @Override
    public String sample() {
      return "name";
    }
  }

  /** Any value. Used for a parameter of another node that this node cannot check. */
  public record Anything() implements Kind {
    @Override
    public Optional<String> fault(String value) {
      return Optional.empty();
    }

    @Override
    public String allowed() {
      return "see its configuration";
    }

    @Override
    public String sample() {
      return "VALUE";
    }
  }
}
