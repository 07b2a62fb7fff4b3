package io.echofield.swarmkit.api;

import io.echofield.swarmkit.core.node.RepairNote;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.time.Spans;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Formats reasons as messages, using the {@code *.properties} files next to this class, or {@code
 * problems.properties} next to the class of the reason's code. Thread-safe.
 *
 * <p>A key is a code, or a code, a dot and a part such as {@code next}. In a template, <code>
 * {name} </code> is a field, <code>{name|one|many}</code> depends on its number or length, and
 * {@code [ ]} encloses words that are left out if one of their fields is missing. A field's value
 * is never interpreted as a template; if it ends a sentence itself, no second full stop follows.
 */
public final class MessageCatalog {
  /**
   * Whether messages are replaced by their keys and fields ({@code ECHOFIELD_WORDS=codes}). This
   * lets tests detect code that depends on wording.
   */
  private static final boolean SHOWS_CODES = "codes".equals(System.getenv("ECHOFIELD_WORDS"));

  /** Name of the message part that holds a shell command for the user to copy. */
  public static final String COMMAND = "command";

  private static final int NAMES_MAX = 12;
  private static final Pattern FIELD = Pattern.compile("\\{(\\w+)(?:\\|([^|}]*)\\|([^|}]*))?}");
  private static final Pattern PLACEHOLDER = Pattern.compile("(?:" + FIELD + "|\\[([^]]*)])(\\.)?");
  private static final Pattern SENTENCE_END = Pattern.compile("[.!?]\\z");
  private static final Properties COMMON_TEMPLATES =
      load(MessageCatalog.class, "problems", "reasons");

  /**
   * The templates for each class of codes. Those of a feature are loaded with its first problem.
   */
  private static final ClassValue<Properties> CATALOGS =
      new ClassValue<>() {
        @Override
        protected Properties computeValue(Class<?> codes) {
          return load(codes, "problems");
        }
      };

  private MessageCatalog() {}

  /** Returns the main message for a reason. */
  public static String of(Reason reason) {
    return text(reason, reason.code().word(), SHOWS_CODES)
        .orElseThrow(() -> new IllegalStateException("no message for " + reason.code().word()));
  }

  /**
   * Returns a named part of a reason's message, such as {@code next}, or an empty string if there
   * is none.
   */
  public static String of(Reason reason, String part) {
    boolean asCode = SHOWS_CODES && !part.equals(COMMAND);
    return text(reason, reason.code().word() + "." + part, asCode).orElse("");
  }

  /** Returns the fields for JSON: times as in ISO 8601, spans in seconds. */
  public static Map<String, Object> fields(Reason reason) {
    Map<String, Object> fields = new LinkedHashMap<>();
    reason.fields().forEach((name, value) -> fields.put(name, toJsonValue(value)));
    return fields;
  }

  private static Object toJsonValue(Object value) {
    return switch (value) {
      case Reason cause -> {
        Map<String, Object> nested = new LinkedHashMap<>(Map.of("code", cause.code().word()));
        nested.putAll(fields(cause));
        yield nested;
      }
      case Reason.Time(var wallMillis) -> Documents.time(wallMillis);
      case Reason.Span(var millis) -> millis / 1_000;
      case null, default -> value;
    };
  }

  /**
   * Formats the message with this key. Expands the template even with {@code asCode}, so that a
   * missing field is detected.
   */
  private static Optional<String> text(Reason reason, String key, boolean asCode) {
    Reason.Code code = reason.code();
    boolean general =
        COMMON_TEMPLATES.containsKey(code.word()) || COMMON_TEMPLATES.containsKey(key);
    Properties texts = general ? COMMON_TEMPLATES : CATALOGS.get(code.getClass());
    return Optional.ofNullable(texts.getProperty(key))
        .map(template -> expand(template, reason).strip())
        .map(text -> asCode && !text.isEmpty() ? "<" + key + " " + fields(reason) + ">" : text);
  }

  private static String expand(String template, Reason reason) {
    return PLACEHOLDER
        .matcher(template)
        .replaceAll(placeholder -> {
          String optional = placeholder.group(4);
          String text =
              optional == null ? value(placeholder, reason) : expandOptional(optional, reason);
          boolean needsFullStop =
              placeholder.group(5) != null && !SENTENCE_END.matcher(text).find();
          return Matcher.quoteReplacement(needsFullStop ? text + "." : text);
        });
  }

  private static String expandOptional(String template, Reason reason) {
    boolean isKnown =
        FIELD
            .matcher(template)
            .results()
            .allMatch(one -> reason.fields().containsKey(one.group(1)));
    return isKnown ? expand(template, reason) : "";
  }

  private static String value(MatchResult field, Reason reason) {
    Object value = reason.fields().get(field.group(1));
    if (value == null) {
      throw new IllegalStateException(reason + " lacks " + field.group(1));
    }
    if (field.group(2) == null) {
      return formatReadings(field.group(1), formatValue(value));
    }
    return field.group(isSingular(value) ? 2 : 3);
  }

  /**
   * Makes the readings in a field from the ledger human-readable. JSON output keeps the stored
   * form.
   */
  private static String formatReadings(String field, String value) {
    return switch (field) {
      case "seen" -> RepairNote.formatObservation(value);
      case "text", "cause" -> RepairNote.toDisplayText(value);
      default -> value;
    };
  }

  private static boolean isSingular(Object value) {
    return value instanceof List<?> list ? list.size() == 1 : value.equals(1L);
  }

  private static String formatValue(Object value) {
    return switch (value) {
      case Reason cause -> of(cause);
      case Reason.Span span -> Spans.approximate(span.millis());
      case Reason.Time time ->
          ReturnTimeFormat.text(
              Instant.ofEpochMilli(time.wallMillis()), Instant.now(), ZoneId.systemDefault());
      case List<?> list -> joinNames(list.stream().map(String::valueOf).toList());
      default -> value.toString();
    };
  }

  /** Joins names as {@code a, b and c}. A long list is cut off with {@code and 28 more}. */
  public static String joinNames(List<String> names) {
    int last = Math.min(names.size() - 1, NAMES_MAX - 1);
    String end = names.size() > NAMES_MAX ? (names.size() - last) + " more" : names.get(last);
    return last == 0 ? end : String.join(", ", names.subList(0, last)) + " and " + end;
  }

  private static Properties load(Class<?> resourceOwner, String... files) {
    Properties texts = new Properties();
    for (String file : files) {
      try (InputStream in = resourceOwner.getResourceAsStream(file + ".properties")) {
        if (in != null) {
          texts.load(new InputStreamReader(in, StandardCharsets.UTF_8));
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return texts;
  }
}
