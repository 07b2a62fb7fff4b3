package io.echofield.swarmkit.api.call;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Row;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Declares a call's arguments, effect and answer, and who may make it.
 *
 * @param answer a description of the answer for docs/reference/http.md, with the names of the
 *     fields in backquotes; empty if other programs cannot rely on the call
 * @param change a description of the effect, such as {@code cancel the task}; empty if the call is
 *     read-only
 * @param isRepeatable whether the call is idempotent
 */
public record CallSignature(
    String name,
    List<Argument> arguments,
    String answer,
    String change,
    boolean isRepeatable,
    Caller caller) {
  /** Who may make a call, in addition to commands and programs that have the agent's token. */
  public enum Caller {
    /**
     * Only holders of the token. Use this for calls that change members, keys, settings or logins.
     */
    TOKEN_ONLY,
    /** A browser in which an operator has logged in. */
    LOGIN,
    /** Anybody with the link to the dashboard. */
    READER
  }

  public CallSignature {
    if (caller == Caller.READER && !change.isEmpty()) {
      throw new IllegalArgumentException(
          name + " changes state, so read-only callers cannot use it");
    }
  }

  /** Default maximum length of an argument. */
  static final int DEFAULT_CHARACTERS_MAX = 4_096;

  /** Maximum length of an argument that holds a list, an object or a short file. */
  public static final int LONG_CHARACTERS_MAX = 65_536;

  /** The JSON type of an argument. */
  public enum JsonType {
    TEXT("a string"),
    TIME("a time like 2026-12-24T18:00:00Z"),
    NUMBER("a number"),
    FLAG("true or false"),
    LIST("a list of strings"),
    TEXTS("an object of strings");

    private final String description;

    JsonType(String description) {
      this.description = description;
    }

    public String description() {
      return description;
    }

    boolean accepts(Object value) {
      return switch (this) {
        case TEXT, TIME -> isScalar(value);
        case NUMBER -> value instanceof Number;
        case FLAG -> value instanceof Boolean;
        case LIST -> value instanceof List<?>;
        case TEXTS ->
            value instanceof Map<?, ?> map
                && map.values().stream().allMatch(CallSignature::isScalar);
      };
    }
  }

  /**
   * One argument of a call. The call itself checks the range of a number.
   *
   * @param charactersMax maximum length of the value; for a list or object, of all its contents
   * @param needs the argument without which this one has no effect, or empty
   */
  public record Argument(String name, JsonType type, String help, int charactersMax, String needs) {
    public static Argument text(String name) {
      return of(name, JsonType.TEXT);
    }

    public static Argument number(String name) {
      return of(name, JsonType.NUMBER);
    }

    public static Argument flag(String name) {
      return of(name, JsonType.FLAG);
    }

    public static Argument list(String name) {
      return of(name, JsonType.LIST);
    }

    public static Argument stringMap(String name) {
      return of(name, JsonType.TEXTS);
    }

    public static Argument time(String name) {
      return of(name, JsonType.TIME);
    }

    /** Returns a string argument that is large enough for an entire file or record. */
    public static Argument file(String name) {
      return text(name).withMaxLength(ApiServer.BODY_BYTES_MAX);
    }

    private static Argument of(String name, JsonType type) {
      boolean several = type == JsonType.LIST || type == JsonType.TEXTS;
      return new Argument(
          name, type, "", several ? LONG_CHARACTERS_MAX : DEFAULT_CHARACTERS_MAX, "");
    }

    /** Returns a copy with help text for the reference and for error messages. */
    public Argument withHelp(String text) {
      return new Argument(name, type, text, charactersMax, needs);
    }

    public Argument withMaxLength(int characters) {
      return new Argument(name, type, help, characters, needs);
    }

    public Argument onlyWith(String other) {
      return new Argument(name, type, help, charactersMax, other);
    }
  }

  /** Returns the signature of a call that changes nothing and needs the agent's token. */
  public static CallSignature of(String name, Argument... arguments) {
    return new CallSignature(name, List.of(arguments), "", "", true, Caller.TOKEN_ONLY);
  }

  /**
   * Marks the call as changing state. Dry runs print {@code effect}, such as {@code cancel the
   * task}.
   */
  public CallSignature mutating(String effect) {
    return new CallSignature(name, arguments, answer, effect, false, caller);
  }

  /** As {@link #mutating}, for a call that a client may repeat if it got no answer. */
  public CallSignature mutatingIdempotently(String effect) {
    return new CallSignature(name, arguments, answer, effect, true, caller);
  }

  /** Declares the call as supported in all later releases, and describes its answer. */
  public CallSignature supported(String answerDescription) {
    return new CallSignature(name, arguments, answerDescription, change, isRepeatable, caller);
  }

  public boolean isSupported() {
    return !answer.isEmpty();
  }

  /** Lets the dashboard make the call, for anybody who has its link. */
  public CallSignature forReaders() {
    return new CallSignature(name, arguments, answer, change, isRepeatable, Caller.READER);
  }

  /** Lets the dashboard make the call in a browser in which an operator has logged in. */
  public CallSignature forLogins() {
    return new CallSignature(name, arguments, answer, change, isRepeatable, Caller.LOGIN);
  }

  /** Adds the arguments of a {@code MachineChoice}. */
  public CallSignature forMachines() {
    Stream<Argument> choice =
        Stream.of(Argument.flag("all"), Argument.text("on"), Argument.stringMap("labels"));
    return new CallSignature(
        name,
        Stream.concat(arguments.stream(), choice).toList(),
        answer,
        change,
        isRepeatable,
        caller);
  }

  /** Returns the default dry-run response, which only describes the change. */
  public Row dryRunAnswer() {
    return Documents.of("dry-run").with("would", change);
  }

  /** Returns whether the call has the machine selection arguments of {@link #forMachines}. */
  public boolean takesMachines() {
    return argument("all").isPresent() && argument("on").isPresent();
  }

  public Optional<Argument> argument(String key) {
    return arguments.stream().filter(one -> one.name().equals(key)).findFirst();
  }

  List<String> argumentNames() {
    return arguments.stream().map(Argument::name).toList();
  }

  /**
   * Returns whether the value is a scalar, such as a number. Any scalar can be read as a string.
   */
  private static boolean isScalar(Object value) {
    return value != null
        && !(value instanceof Map<?, ?>
            || value instanceof Collection<?>
            || value instanceof Object[]);
  }
}
