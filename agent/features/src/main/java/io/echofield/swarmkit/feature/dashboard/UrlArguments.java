package io.echofield.swarmkit.feature.dashboard;

import io.echofield.swarmkit.api.call.CallSignature;
import io.echofield.swarmkit.api.call.CallSignature.Argument;
import io.echofield.swarmkit.api.call.CallSignature.JsonType;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/** Reads the arguments of a call from a URL, each with the type that the call declares. */
final class UrlArguments {
  private UrlArguments() {}

  /**
   * Returns the arguments that are not empty.
   *
   * @param query {@code status=open&limit=100}; null if there is none
   * @throws IllegalArgumentException if it is not well formed
   */
  static Map<String, Object> read(CallSignature call, String query) {
    Map<String, Object> arguments = new TreeMap<>();
    for (String part : query == null ? new String[0] : query.split("&")) {
      int equals = part.indexOf('=');
      if (equals > 0 && equals < part.length() - 1) {
        String name = part.substring(0, equals);
        String value = URLDecoder.decode(part.substring(equals + 1), StandardCharsets.UTF_8);
        JsonType type = call.argument(name).map(Argument::type).orElse(JsonType.TEXT);
        arguments.put(name, typed(name, type, value));
      }
    }
    return arguments;
  }

  private static Object typed(String name, JsonType type, String value) {
    if (type == JsonType.FLAG && value.matches("true|false")) {
      return Boolean.valueOf(value);
    }
    try {
      return type == JsonType.NUMBER ? Long.valueOf(value) : value;
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("`" + name + "` must be a number", e);
    }
  }
}
