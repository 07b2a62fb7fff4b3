package io.echofield.swarmkit.api.call;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a call takes, changes and answers.
 *
 * @param answer what the answer has, with the names of its fields in backquotes
 * @param deed what the call changes, such as {@code cancel the task}; empty if it only reads
 */
public record CallSignature(String name, List<Argument> arguments, String answer, String deed) {
  /** The bound of an argument that has no other one. */
  static final int USUAL_CHARACTERS_MAX = 4_096;

  /** The bound of lists, objects and short files. */
  static final int LONG_CHARACTERS_MAX = 65_536;

  /** The JSON type of an argument. */
  public enum JsonType {
    TEXT("a string"),
    TIME("a time like 2026-12-24T18:00:00Z"),
    NUMBER("a number"),
    FLAG("true or false"),
    LIST("a list of strings"),
    TEXTS("an object of strings");

    private final String word;

    JsonType(String word) {
      this.word = word;
    }

    public String word() {
      return word;
    }

    boolean fits(Object value) {
      return switch (this) {
        case TEXT, TIME -> isSingle(value);
        case NUMBER -> value instanceof Number;
        case FLAG -> value instanceof Boolean;
        case LIST -> value instanceof List<?>;
        case TEXTS ->
            value instanceof Map<?, ?> map
                && map.values().stream().allMatch(CallSignature::isSingle);
      };
    }
  }

  /**
   * One argument of a call. The call itself checks the range of a number.
   *
   * @param charactersMax longest value; a list or object counts with all that it contains
   * @param needs the argument without which this one has no effect, or empty
   */
  public record Argument(String name, JsonType type, String help, int charactersMax, String needs) {
    public static Argument text(String name) {
      return of(name, JsonType.TEXT, "");
    }

    public static Argument number(String name) {
      return of(name, JsonType.NUMBER, "");
    }

    public static Argument flag(String name) {
      return of(name, JsonType.FLAG, "");
    }

    public static Argument list(String name) {
      return of(name, JsonType.LIST, "");
    }

    public static Argument texts(String name) {
      return of(name, JsonType.TEXTS, "");
    }

    public static Argument time(String name) {
      return of(name, JsonType.TIME, "");
    }

    /** Returns a string that holds a whole file or record. */
    public static Argument file(String name) {
      return text(name).upTo(ApiServer.BODY_BYTES_MAX);
    }

    static Argument of(String name, JsonType type, String help) {
      boolean several = type == JsonType.LIST || type == JsonType.TEXTS;
      return new Argument(
          name, type, help, several ? LONG_CHARACTERS_MAX : USUAL_CHARACTERS_MAX, "");
    }

    Argument upTo(int characters) {
      return new Argument(name, type, help, characters, needs);
    }

    Argument onlyWith(String other) {
      return new Argument(name, type, help, charactersMax, other);
    }
  }

  /** Returns the signature of a call that changes nothing; see {@link #changing}. */
  public static CallSignature of(String name, Argument... arguments) {
    return new CallSignature(name, List.of(arguments), "", "");
  }

  /** Returns the signatures of the supported calls, and of all others that no feature brings. */
  public static Stream<CallSignature> all() {
    return Stream.concat(SupportedCalls.ALL.stream(), CommandCalls.ALL.stream());
  }

  public static Optional<CallSignature> named(String name) {
    return all().filter(form -> form.name.equals(name)).findFirst();
  }

  /** Marks a call that changes something, such as {@code cancel the task}, for dry runs. */
  public CallSignature changing(String what) {
    return new CallSignature(name, arguments, answer, what);
  }

  /** Adds the arguments of a {@code MachineChoice}. */
  public CallSignature forMachines() {
    Stream<Argument> choice =
        Stream.of(
            Argument.flag("all"), Argument.text("on"), Argument.of("labels", JsonType.TEXTS, ""));
    return new CallSignature(
        name, Stream.concat(arguments.stream(), choice).toList(), answer, deed);
  }

  /** Whether it has the arguments of {@link #forMachines}. */
  public boolean takesMachines() {
    return argument("all").isPresent() && argument("on").isPresent();
  }

  Optional<Argument> argument(String key) {
    return arguments.stream().filter(one -> one.name().equals(key)).findFirst();
  }

  List<String> argumentNames() {
    return arguments.stream().map(Argument::name).toList();
  }

  /** Numbers and other single values are read as their text. */
  private static boolean isSingle(Object value) {
    return value != null
        && !(value instanceof Map<?, ?>
            || value instanceof Collection<?>
            || value instanceof Object[]);
  }
}
