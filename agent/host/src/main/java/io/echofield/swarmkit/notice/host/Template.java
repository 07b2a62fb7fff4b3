package io.echofield.swarmkit.notice.host;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.notice.Alert;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A string with placeholders for the parts of an alert, such as {@code {text}}. Each part is
 * escaped for its context. Has no side effects.
 */
public final class Template {
  /** The kind of text around a placeholder. */
  enum Format {
    JSON("application/json"),
    URL("application/x-www-form-urlencoded"),
    MARKUP("application/xml"),
    PLAIN("text/plain; charset=utf-8"),
    HEADER("");

    private final String type;

    Format(String type) {
      this.type = type;
    }

    /** Returns the default Content-Type of a body in this format. */
    String contentType() {
      return type;
    }

    private String escape(String text) {
      return switch (this) {
        case JSON -> escapeJson(text);
        case URL -> urlEncode(text);
        case MARKUP -> escapeMarkup(text);
        case PLAIN -> text;
        case HEADER -> text.replaceAll("[^ -~]", "?");
      };
    }
  }

  private static final String DEFAULT_TEMPLATE =
      "{\"text\":\"{text}\",\"node\":\"{node}\",\"time\":\"{time}\",\"incident\":\"{incident}\"}";

  private static final List<String> PLACEHOLDER_NAMES =
      List.of("text", "node", "incident", "time", "id", "markdown", "html", "link");

  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z]+)}");

  /**
   * Matches anything that looks like a placeholder, including {@code {Text}} and Zabbix's {@code
   * {ALERT.MESSAGE}}.
   */
  private static final Pattern POSSIBLE_PLACEHOLDER = Pattern.compile("\\{([A-Za-z_.]+)}");

  private static final Pattern TEXT_PLACEHOLDER = Pattern.compile("\\{(?:text|markdown|html)}");

  /** Matches form data as {@code curl -d} sends it: several fields, or one with a common name. */
  private static final Pattern FORM_DATA =
      Pattern.compile("\\w+=[^&]*&[\\w.\\[\\]-]+=|(?:text|message|msg|body|content|payload)=\\{");

  /** Matches the start of a form's last field if that field contains JSON. */
  private static final Pattern JSON_FIELD = Pattern.compile("=(?:\\[\\s*)?\\{\\s*\"[^&]*$");

  private static final String FOREIGN_PLACEHOLDER_ERROR =
      "uses another tool's placeholder syntax; write {text} for the alert, and no variables";

  /**
   * Matches characters that are special in Markdown, some of them only at the start of the text.
   */
  private static final Pattern MARKDOWN =
      Pattern.compile("[\\\\`*_~|<>\\[\\]()&!]|^[#+=-]|(?<=^[0-9]{1,9})[.)]");

  /** Matches characters that must be percent-encoded in a URL, as browsers do. */
  private static final Pattern URL_UNSAFE = Pattern.compile("[^!-~]|[\"<>\\\\^`{|}]");

  /** Sample alert for validating templates. It reveals errors such as an unquoted placeholder. */
  private static final Alert SAMPLE =
      new Alert("base", "a \"quoted\" \\ text", "a-1", Instant.EPOCH, true);

  /** An empty alert, for expanding URLs that have no placeholders. */
  static final Alert EMPTY = new Alert("", "", "", Instant.EPOCH, false);

  private Template() {}

  /** Returns the default JSON template, used for MQTT topics and for webhooks without their own. */
  static String defaultTemplate(Alert alert) {
    return alert.link().isEmpty()
        ? DEFAULT_TEMPLATE
        : DEFAULT_TEMPLATE.replaceFirst("}$", ",\"link\":\"{link}\"}");
  }

  /**
   * Validates a body template. Returns the error, worded to follow the setting's name, or empty if
   * it is valid.
   *
   * @param contentType the value of the Content-Type header; empty if there is none
   */
  public static Optional<String> bodyError(String template, String contentType) {
    boolean lacksText = !TEXT_PLACEHOLDER.matcher(template).find();
    if (lacksText && ForeignPlaceholders.containsLikely(template)) {
      return Optional.of(FOREIGN_PLACEHOLDER_ERROR);
    }
    Format format = formatOf(template, contentType);
    return placeholderError(template)
        .or(() ->
            format != Format.JSON || isJson(fill(template, format, SAMPLE))
                ? Optional.empty()
                : Optional.of(
                    "is not valid JSON; check quotes and commas, and put placeholders in"
                        + " quotes: \"{text}\""));
  }

  /** Validates a webhook URL; see {@link #bodyError}. */
  public static Optional<String> urlError(String url) {
    return placeholderError(withoutUser(url))
        .or(() ->
            isUsableUrl(url)
                ? Optional.empty()
                : Optional.of("must be a URL; write a lone % as %25"));
  }

  private static boolean isUsableUrl(String url) {
    try {
      uri(url, SAMPLE);
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /** Validates a header value; see {@link #bodyError}. */
  public static Optional<String> headerError(String value) {
    return placeholderError(value);
  }

  private static Optional<String> placeholderError(String template) {
    if (ForeignPlaceholders.containsAny(template)) {
      return Optional.of(FOREIGN_PLACEHOLDER_ERROR);
    }
    return POSSIBLE_PLACEHOLDER
        .matcher(template)
        .results()
        .map(placeholder -> placeholder.group(1))
        .filter(name -> !PLACEHOLDER_NAMES.contains(name))
        .findFirst()
        .map(name ->
            "has an unknown placeholder {"
                + name
                + "}; use one of {"
                + String.join("}, {", PLACEHOLDER_NAMES)
                + "}");
  }

  static Format formatOf(String template, String contentType) {
    String type = contentType.toLowerCase(Locale.ROOT);
    if (type.contains("json")) {
      return Format.JSON;
    } else if (type.contains("urlencoded")) {
      return Format.URL;
    } else if (type.contains("xml") || type.contains("html")) {
      return Format.MARKUP;
    }
    return type.isEmpty() ? guessFormat(template.strip()) : Format.PLAIN;
  }

  private static Format guessFormat(String text) {
    if (looksLikeJson(text)) {
      return Format.JSON;
    } else if (FORM_DATA.matcher(text).lookingAt()) {
      return Format.URL;
    }
    return text.startsWith("<?xml") ? Format.MARKUP : Format.PLAIN;
  }

  private static boolean looksLikeJson(String text) {
    return (text.startsWith("{") && !PLACEHOLDER.matcher(text).lookingAt())
        || (text.startsWith("[") && text.endsWith("]"));
  }

  private static boolean isJson(String text) {
    try (JsonParser parser = new JsonFactory().createParser(text)) {
      int roots = 0;
      while (parser.nextToken() != null) {
        roots += parser.getParsingContext().inRoot() ? 1 : 0;
      }
      // The parser is in the root context only at the end of a top-level value, so each is counted
      // once.
      return roots == 1;
    } catch (IOException e) {
      return false;
    }
  }

  static String fill(String template, Format format, Alert alert) {
    return PLACEHOLDER
        .matcher(template)
        .replaceAll(placeholder ->
            Matcher.quoteReplacement(
                PLACEHOLDER_NAMES.contains(placeholder.group(1))
                    ? escape(
                        placeholderValue(placeholder.group(1), alert),
                        format,
                        template.substring(0, placeholder.start()))
                    : placeholder.group()));
  }

  /** Escapes twice for JSON within a form, as in {@code payload={"text": "{text}"}}. */
  private static String escape(String part, Format format, String before) {
    return format.escape(
        format == Format.URL && JSON_FIELD.matcher(before).find() ? escapeJson(part) : part);
  }

  private static String withoutUser(String url) {
    return url.replaceFirst("^([^:/]+://)[^/?#]*@", "$1");
  }

  private static String placeholderValue(String name, Alert alert) {
    return switch (name) {
      case "text" -> alert.text();
      case "node" -> alert.node();
      case "link" -> alert.link();
      case "incident" -> alert.incident();
      case "time" -> alert.time().truncatedTo(ChronoUnit.SECONDS).toString();
      case "id" -> id(alert);
      case "markdown" -> MARKDOWN.matcher(alert.text()).replaceAll("\\\\$0");
      default -> escapeMarkup(alert.text());
    };
  }

  /** Returns the URL with its placeholders expanded and its user info removed. */
  static URI uri(String template, Alert alert) {
    String url = withoutUser(fill(template, Format.URL, alert));
    return URI.create(
        URL_UNSAFE
            .matcher(url)
            .replaceAll(found -> Matcher.quoteReplacement(urlEncode(found.group()))));
  }

  /** Returns an ID that is unique to the alert and stays the same when it is resent. */
  static String id(Alert alert) {
    String all =
        String.join("\n", alert.node(), alert.incident(), alert.time().toString(), alert.text());
    byte[] hash = SwarmHash.sha256().digest(all.getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().formatHex(hash, 0, 16);
  }

  private static String escapeJson(String text) {
    return new String(JsonStringEncoder.getInstance().quoteAsString(text));
  }

  /**
   * Percent-encodes a string. A space becomes %20, because a plus means a space only in the query.
   */
  private static String urlEncode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private static String escapeMarkup(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }
}
