package io.echofield.swarmkit.api;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a call takes and answers.
 *
 * @param answer what the answer has, with the names of its fields in backquotes
 */
public record CallForm(String name, List<Argument> arguments, String answer) {
  /** Words that people try in place of an argument's name. */
  private static final Map<String, String> MEANT =
      Map.of(
          "target", "on", "node", "on", "parameters", "params", "args", "params", "name", "action");

  /** The JSON type of an argument. */
  public enum JsonType {
    TEXT("a text"),
    NUMBER("a number"),
    FLAG("true or false"),
    TEXTS("an object of texts");

    private final String word;

    JsonType(String word) {
      this.word = word;
    }

    public String word() {
      return word;
    }

    private boolean fits(Object value) {
      return switch (this) {
        case TEXT -> isSingle(value);
        case NUMBER -> value instanceof Number;
        case FLAG -> value instanceof Boolean;
        case TEXTS ->
            value instanceof Map<?, ?> map && map.values().stream().allMatch(CallForm::isSingle);
      };
    }
  }

  /** One argument of a call. */
  public record Argument(String name, JsonType type, String help) {}

  /** Numbers and other single values are read as their text. */
  private static boolean isSingle(Object value) {
    return value != null
        && !(value instanceof Map<?, ?>
            || value instanceof Collection<?>
            || value instanceof Object[]);
  }

  /** Returns the error for the first argument that is unknown or has another type. */
  public Optional<ApiAnswer> refusal(Map<String, Object> given) {
    return given.keySet().stream()
        .sorted()
        .filter(key -> given.get(key) != null)
        .flatMap(key -> refusal(key, given.get(key)).stream())
        .findFirst();
  }

  private Optional<ApiAnswer> refusal(String key, Object value) {
    Optional<Argument> known = arguments.stream().filter(one -> one.name().equals(key)).findFirst();
    if (known.isPresent()) {
      Argument argument = known.get();
      String fault = "`" + key + "` must be " + argument.type().word();
      return argument.type().fits(value)
          ? Optional.empty()
          : Optional.of(ApiAnswer.error(Exit.USAGE, fault, "it means: " + argument.help()));
    }
    List<String> names = arguments.stream().map(Argument::name).toList();
    Optional<String> meant = Optional.ofNullable(MEANT.get(key)).or(() -> Nearest.of(key, names));
    String error =
        name
            + " has no argument `"
            + key
            + "`"
            + meant.map(word -> "; did you mean `" + word + "`?").orElse("");
    return Optional.of(ApiAnswer.error(Exit.USAGE, error, "it takes " + String.join(", ", names)));
  }
}
