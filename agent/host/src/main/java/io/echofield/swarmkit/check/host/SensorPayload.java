package io.echofield.swarmkit.check.host;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a sensor's value from an MQTT payload. Stateless.
 *
 * <p>Errors never quote a value: they reach the health history of other nodes, and a mistyped topic
 * may carry secrets.
 */
final class SensorPayload {
  /** Maximum size of a payload. Longer ones are refused. */
  static final int BYTES_MAX = 32_768;

  private static final int DEPTH_MAX = 16;
  private static final int KEY_CHARACTERS_MAX = 256;
  private static final int SUGGESTIONS_MAX = 5;

  /** Maximum size of a value. Up to here a double has exact thousandths. */
  private static final double VALUE_MAX = 1e12;

  private static final Pattern NUMBER =
      Pattern.compile(
          "[+-]?(?:[0-9]{1,40}(?:\\.[0-9]{0,60})?|\\.[0-9]{1,60})(?:e[+-]?[0-9]{1,3})?");

  private static final JsonFactory JSON =
      JsonFactory.builder()
          .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(DEPTH_MAX)
                  .maxNameLength(KEY_CHARACTERS_MAX)
                  .build())
          .build();

  private SensorPayload() {}

  /**
   * The result of reading a payload.
   *
   * @param milli the value in thousandths, or a reason that follows "the last message"
   * @param isAboutOtherFields whether the payload is valid JSON without the check's field
   */
  record Parsed(Decoded<Long> milli, boolean isAboutOtherFields) {}

  static Parsed read(Bytes payload, Optional<String> field) {
    if (payload.size() > BYTES_MAX) {
      return unreadable("has more than " + BYTES_MAX + " bytes");
    }
    // Unlike strip(), trim() also removes the zero byte that ends a string in C.
    String text = new String(payload.toArray(), StandardCharsets.UTF_8).trim();
    if (text.isEmpty()) {
      return unreadable("is empty");
    }
    if (text.startsWith("{") || text.startsWith("[")) {
      try (JsonParser json = JSON.createParser(text)) {
        return readField(json, field);
      } catch (IOException e) {
        return unreadable("is not valid JSON, or is nested too deeply");
      }
    }
    if (field.isPresent()) {
      return unreadable("is not a JSON object; remove the field from the check");
    }
    boolean isQuoted = text.length() > 1 && text.startsWith("\"") && text.endsWith("\"");
    return new Parsed(readValue(isQuoted ? text.substring(1, text.length() - 1) : text), false);
  }

  private static Parsed unreadable(String reason) {
    return new Parsed(new Decoded.Rejected<>(reason), false);
  }

  /** Reads to the end, so that a truncated payload cannot give a truncated number. */
  private static Parsed readField(JsonParser json, Optional<String> field) throws IOException {
    Optional<String> found = Optional.empty();
    List<String> others = new ArrayList<>();
    for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
      if (token.isStructStart()
          && (found.isPresent() || others.size() == SUGGESTIONS_MAX)
          && !field.orElse("").startsWith(path(json.getParsingContext().getParent()))) {
        json.skipChildren();
      } else if (token.isScalarValue() && !json.getParsingContext().inRoot()) {
        // Comparing whole paths allows dots in keys, as in Tasmota's PM2.5.
        String path = path(json.getParsingContext());
        if (field.equals(Optional.of(path))) {
          found = Optional.of(json.getText());
        } else if (others.size() < SUGGESTIONS_MAX
            && readValue(json.getText()) instanceof Decoded.Accepted<Long>) {
          others.add(path);
        }
      }
    }
    if (found.isPresent()) {
      return new Parsed(readValue(found.get()), false);
    }
    String cause =
        field.map("has no value at "::concat).orElse("is JSON, so the check needs a field");
    return new Parsed(
        new Decoded.Rejected<>(
            others.isEmpty() ? cause : cause + "; try " + String.join(", ", others)),
        field.isPresent());
  }

  private static String path(JsonStreamContext context) {
    Deque<String> steps = new ArrayDeque<>();
    for (JsonStreamContext at = context; !at.inRoot(); at = at.getParent()) {
      steps.addFirst(at.inArray() ? String.valueOf(at.getCurrentIndex()) : at.getCurrentName());
    }
    return String.join(".", steps);
  }

  private static Decoded<Long> readValue(String text) {
    String word = text.strip().toLowerCase(Locale.ROOT);
    return switch (word) {
      case "true", "on", "online" -> new Decoded.Accepted<>(1_000L);
      case "false", "off", "offline" -> new Decoded.Accepted<>(0L);
      case "null", "nan", "-nan", "none", "unknown", "unavailable" ->
          new Decoded.Rejected<>("says that the sensor has no value (" + word + ")");
      default -> readNumber(word);
    };
  }

  private static Decoded<Long> readNumber(String word) {
    Matcher number = NUMBER.matcher(word);
    if (!number.matches()) {
      return new Decoded.Rejected<>(
          number.lookingAt()
              ? "has more than a number, such as a unit or a decimal comma"
              : "has text or binary data instead of a number");
    }
    double value = Double.parseDouble(word);
    return Math.abs(value) > VALUE_MAX
        ? new Decoded.Rejected<>("has a number beyond 1e12")
        : new Decoded.Accepted<>(Math.round(value * 1_000));
  }
}
