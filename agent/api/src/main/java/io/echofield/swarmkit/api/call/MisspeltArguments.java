package io.echofield.swarmkit.api.call;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.call.CallSignature.Argument;
import io.echofield.swarmkit.api.call.CallSignature.JsonType;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.text.DidYouMean;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Finds the arguments of {@code task.add} that must not be ignored: without them the task would run
 * on another node, at another time or with other parameters than its author meant.
 */
final class MisspeltArguments {
  /** The arguments that decide where, when and how a task runs. */
  private static final List<String> CRITICAL_ARGUMENTS =
      List.of("action", "params", "on", "labels", "expires_s", "after", "exclusive", "batch");

  /** Maps common wrong argument names to the intended ones. */
  private static final Map<String, String> INTENDED_BY_ALIAS =
      Map.of(
          "target",
          "on",
          "node",
          "on",
          "parameter",
          "params",
          "parameters",
          "params",
          "args",
          "params",
          "name",
          "action",
          "expires",
          "expires_s",
          "expires_in",
          "expires_s",
          "expires_at",
          "expires_s",
          "depends_on",
          "after");

  /**
   * Minimum length of a name for typo detection. A shorter one is one letter away from too many
   * words.
   */
  private static final int MISSPELT_CHARACTERS_MIN = 5;

  private final CallSignature signature;
  private final Map<String, Object> givenArguments;
  private final Map<String, Object> acceptedArguments;
  private final NodeId self;

  /**
   * Creates an instance.
   *
   * @param acceptedArguments the arguments that would be passed to the handler
   */
  MisspeltArguments(
      CallSignature signature,
      Map<String, Object> givenArguments,
      Map<String, Object> acceptedArguments,
      NodeId self) {
    this.signature = signature;
    this.givenArguments = givenArguments;
    this.acceptedArguments = acceptedArguments;
    this.self = self;
  }

  /**
   * Validates the arguments.
   *
   * @param ignore receives the name of each argument to ignore, as earlier releases did, and the
   *     reason
   * @throws CallRefusal for the first mistake, unless the task is {@code unchecked}
   */
  void validate(BiConsumer<String, String> ignore) {
    boolean local = acceptedArguments.containsKey("on") || (isSet("exclusive") && !isSet("risked"));
    if (local && isSet("any") && !(givenArguments.get("any") instanceof Boolean)) {
      ignore.accept("any", "it must be true or false.");
    }
    if (acceptedArguments.containsKey("request")
        && !Arguments.isRequestId(acceptedArguments.get("request").toString())) {
      ignore.accept("request", "it must be 32 hex digits, so a repeated call adds another task.");
    }
    if (!isSet("unchecked")) {
      givenArguments.forEach(this::requireHarmless);
    }
  }

  private void requireHarmless(String key, Object value) {
    Optional<Argument> known = signature.argument(key);
    if (CheckedCall.isEmpty(value)) {
      return;
    } else if (known.isEmpty()) {
      Optional<String> meant = intendedName(key, value);
      if (meant.isPresent()) {
        throw new CallRefusal(
            Exit.USAGE,
            "task.add has no argument `%s`; did you mean `%s`?".formatted(key, meant.get()),
            "valid arguments: " + String.join(", ", signature.argumentNames()));
      }
    } else if (CRITICAL_ARGUMENTS.contains(key)
        && !known.get().type().accepts(acceptedArguments.get(key))) {
      throw new CallRefusal(
          Exit.USAGE,
          "`" + key + "` must be " + known.get().type().description(),
          "`" + key + "`: " + known.get().help());
    }
  }

  /** Returns the argument that the caller probably meant by an unknown name. */
  private Optional<String> intendedName(String key, Object value) {
    if (key.equals("idempotent")) {
      // A started task runs again only if another node claims it.
      boolean repeats = isAnyNode() && !isSet("exclusive");
      if (repeats && !CheckedCall.parseBoolean(value).orElse(true)) {
        return Optional.of("exclusive");
      }
      return Optional.empty();
    }
    String word = key.toLowerCase(Locale.ROOT);
    return Optional.ofNullable(INTENDED_BY_ALIAS.get(word))
        .or(() -> CRITICAL_ARGUMENTS.stream().filter(name -> isMisspelt(word, name)).findFirst())
        .filter(name -> isLost(name, value) && wouldChange(name, value));
  }

  /**
   * Returns whether ignoring the value loses information: the intended argument is absent, or the
   * value holds further parameters.
   */
  private boolean isLost(String name, Object value) {
    return !givenArguments.containsKey(name)
        || (name.equals("params") && value instanceof Map<?, ?>);
  }

  private static boolean isMisspelt(String word, String name) {
    return word.equals(name)
        || (name.length() >= MISSPELT_CHARACTERS_MIN
            && Math.abs(word.length() - name.length()) <= 1
            && DidYouMean.distance(word, name) <= 1);
  }

  /** Returns whether passing this value for the argument would change the task. */
  private boolean wouldChange(String name, Object value) {
    JsonType type = signature.argument(name).orElseThrow().type();
    if (name.equals("on")) {
      return !value.toString().equalsIgnoreCase(isAnyNode() ? "any" : self.text());
    } else if (type == JsonType.TEXTS) {
      return !JsonType.TEXT.accepts(value) || value.toString().contains("=");
    }
    return CheckedCall.parseBoolean(value).orElse(true);
  }

  private boolean isAnyNode() {
    return isSet("any")
        || (acceptedArguments.containsKey("labels")
            && !CheckedCall.isEmpty(acceptedArguments.get("labels")));
  }

  private boolean isSet(String flag) {
    return Boolean.TRUE.equals(acceptedArguments.get(flag));
  }
}
