package io.echofield.swarmkit.api.call;

import io.echofield.swarmkit.api.call.CallSignature.Argument;
import io.echofield.swarmkit.api.call.CallSignature.JsonType;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the arguments of a call from the query of a URL. */
public final class UrlArguments {
  /** A query parameter. The value is empty unless the parameter has the form {@code name=value}. */
  record Part(String name, Optional<String> value) {}

  private UrlArguments() {}

  /**
   * Returns the arguments that are not empty, each with the type that the call declares.
   *
   * @param query {@code status=open&limit=100}; null if there is none
   * @throws IllegalArgumentException if the query is malformed
   */
  public static Map<String, Object> read(CallSignature call, String query) {
    Map<String, Object> arguments = new TreeMap<>();
    for (Part part : split(query, Integer.MAX_VALUE)) {
      String name = part.name();
      String value = URLDecoder.decode(part.value().orElse(""), StandardCharsets.UTF_8);
      if (!value.isEmpty()) {
        JsonType type = call.argument(name).map(Argument::type).orElse(JsonType.TEXT);
        arguments.put(name, convert(name, type, value));
      }
    }
    return arguments;
  }

  /** Splits a query, which may be null, into at most {@code limit} parts without decoding them. */
  static List<Part> split(String query, int limit) {
    List<Part> parts = new ArrayList<>();
    for (String part : (query == null ? "" : query).split("&", limit)) {
      int equals = part.indexOf('=');
      if (equals > 0) {
        parts.add(new Part(part.substring(0, equals), Optional.of(part.substring(equals + 1))));
      } else if (!part.isEmpty()) {
        parts.add(new Part(part, Optional.empty()));
      }
    }
    return parts;
  }

  private static Object convert(String name, JsonType type, String value) {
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
