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
  enum Form {
    JSON("application/json"),
    URL("application/x-www-form-urlencoded"),
    MARKUP("application/xml"),
    PLAIN("text/plain; charset=utf-8"),
    HEADER("");

    private final String type;

    Form(String type) {
      this.type = type;
    }

    /** Returns the default Content-Type of a body in this format. */
    String type() {
      return type;
    }

    private String escaped(String text) {
      return switch (this) {
        case JSON -> json(text);
        case URL -> encoded(text);
        case MARKUP -> entities(text);
        case PLAIN -> text;
        case HEADER -> text.replaceAll("[^ -~]", "?");
      };
    }
  }

  private static final String USUAL =
      "{\"text\":\"{text}\",\"node\":\"{node}\",\"time\":\"{time}\",\"incident\":\"{incident}\"}";

  private static final List<String> NAMES =
      List.of("text", "node", "incident", "time", "id", "markdown", "html", "link");

  private static final Pattern PLACE = Pattern.compile("\\{([a-z]+)}");

  /**
   * Matches anything that looks like a placeholder, including {@code {Text}} and Zabbix's {@code
   * {ALERT.MESSAGE}}.
   */
  private static final Pattern LIKE_PLACE = Pattern.compile("\\{([A-Za-z_.]+)}");

  private static final Pattern TEXT_PLACE = Pattern.compile("\\{(?:text|markdown|html)}");

  /** Matches form data as {@code curl -d} sends it: several fields, or one with a common name. */
  private static final Pattern LIKE_FORM =
      Pattern.compile("\\w+=[^&]*&[\\w.\\[\\]-]+=|(?:text|message|msg|body|content|payload)=\\{");

  /** The beginning of a form's last field, if its value is JSON. */
  private static final Pattern JSON_FIELD = Pattern.compile("=(?:\\[\\s*)?\\{\\s*\"[^&]*$");

  private static final String FOREIGN =
      "has a placeholder of another tool; write {text} for the alert, and no variables";

  /**
   * Matches characters that are special in Markdown, some of them only at the start of the text.
   */
  private static final Pattern MARKDOWN =
      Pattern.compile("[\\\\`*_~|<>\\[\\]()&!]|^[#+=-]|(?<=^[0-9]{1,9})[.)]");

  /** Matches characters that must be percent-encoded in a URL, as browsers do. */
  private static final Pattern NOT_IN_URLS = Pattern.compile("[^!-~]|[\"<>\\\\^`{|}]");

  /** Sample alert for validating templates. It reveals errors such as an unquoted placeholder. */
  private static final Alert SAMPLE =
      new Alert("base", "a \"quoted\" \\ text", "a-1", Instant.EPOCH, true);

  /** An empty alert, for expanding URLs that have no placeholders. */
  static final Alert EMPTY = new Alert("", "", "", Instant.EPOCH, false);

  private Template() {}

  /** Returns the default JSON template, used for MQTT topics and for webhooks without their own. */
  static String usual(Alert alert) {
    return alert.link().isEmpty() ? USUAL : USUAL.replaceFirst("}$", ",\"link\":\"{link}\"}");
  }

  /**
   * Validates a body template. Returns the error, worded to follow the setting's name, or empty if
   * it is valid.
   *
   * @param contentType the value of the Content-Type header; empty if there is none
   */
  public static Optional<String> fault(String template, String contentType) {
    boolean lacksText = !TEXT_PLACE.matcher(template).find();
    if (lacksText && ForeignPlaceholders.seemToBeIn(template)) {
      return Optional.of(FOREIGN);
    }
    return unknownPlace(template)
        .or(
            () ->
                isUsable(template, contentType)
                    ? Optional.empty()
                    : Optional.of(
                        "is not valid JSON; check quotes and commas, and put placeholders in"
                            + " quotes: \"{text}\""));
  }

  /**
   * Whether release 0.1.0 accepts the template. Placeholders of other tools are allowed and left
   * unexpanded.
   */
  public static boolean isUsable(String template, String contentType) {
    Form form = form(template, contentType);
    return PLACE.matcher(template).results().allMatch(place -> NAMES.contains(place.group(1)))
        && (form != Form.JSON || isJson(fill(template, form, SAMPLE)));
  }

  /** Validates a webhook URL; see {@link #fault}. */
  public static Optional<String> urlFault(String url) {
    return unknownPlace(withoutUser(url))
        .or(
            () ->
                isUsableUrl(url)
                    ? Optional.empty()
                    : Optional.of("must be a URL; write a lone % as %25"));
  }

  /** Whether release 0.1.0 accepts the webhook URL; see {@link #isUsable}. */
  public static boolean isUsableUrl(String url) {
    try {
      uri(url, SAMPLE);
      return isUsable(withoutUser(url), Form.PLAIN.type());
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /** Validates a header value; see {@link #fault}. */
  public static Optional<String> headerFault(String value) {
    return unknownPlace(value);
  }

  private static Optional<String> unknownPlace(String template) {
    if (ForeignPlaceholders.areIn(template)) {
      return Optional.of(FOREIGN);
    }
    return LIKE_PLACE
        .matcher(template)
        .results()
        .map(place -> place.group(1))
        .filter(name -> !NAMES.contains(name))
        .findFirst()
        .map(
            name ->
                "has an unknown placeholder {"
                    + name
                    + "}; use one of {"
                    + String.join("}, {", NAMES)
                    + "}");
  }

  static Form form(String template, String contentType) {
    String type = contentType.toLowerCase(Locale.ROOT);
    if (type.contains("json")) {
      return Form.JSON;
    } else if (type.contains("urlencoded")) {
      return Form.URL;
    } else if (type.contains("xml") || type.contains("html")) {
      return Form.MARKUP;
    }
    return type.isEmpty() ? formByLooks(template.strip()) : Form.PLAIN;
  }

  private static Form formByLooks(String text) {
    if (looksLikeJson(text)) {
      return Form.JSON;
    } else if (LIKE_FORM.matcher(text).lookingAt()) {
      return Form.URL;
    }
    return text.startsWith("<?xml") ? Form.MARKUP : Form.PLAIN;
  }

  private static boolean looksLikeJson(String text) {
    return (text.startsWith("{") && !PLACE.matcher(text).lookingAt())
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

  static String fill(String template, Form form, Alert alert) {
    return PLACE
        .matcher(template)
        .replaceAll(
            place ->
                Matcher.quoteReplacement(
                    NAMES.contains(place.group(1))
                        ? escaped(
                            part(place.group(1), alert), form, template.substring(0, place.start()))
                        : place.group()));
  }

  /** Escapes twice for JSON within a form, as in {@code payload={"text": "{text}"}}. */
  private static String escaped(String part, Form form, String before) {
    return form.escaped(form == Form.URL && JSON_FIELD.matcher(before).find() ? json(part) : part);
  }

  private static String withoutUser(String url) {
    return url.replaceFirst("^([^:/]+://)[^/?#]*@", "$1");
  }

  private static String part(String name, Alert alert) {
    return switch (name) {
      case "text" -> alert.text();
      case "node" -> alert.node();
      case "link" -> alert.link();
      case "incident" -> alert.incident();
      case "time" -> alert.time().truncatedTo(ChronoUnit.SECONDS).toString();
      case "id" -> id(alert);
      case "markdown" -> MARKDOWN.matcher(alert.text()).replaceAll("\\\\$0");
      default -> entities(alert.text());
    };
  }

  /** Returns the URL with its placeholders expanded and its user info removed. */
  static URI uri(String template, Alert alert) {
    String url = withoutUser(fill(template, Form.URL, alert));
    return URI.create(
        NOT_IN_URLS
            .matcher(url)
            .replaceAll(found -> Matcher.quoteReplacement(encoded(found.group()))));
  }

  /** Returns an ID that is unique to the alert and stays the same when it is resent. */
  static String id(Alert alert) {
    String all =
        String.join("\n", alert.node(), alert.incident(), alert.time().toString(), alert.text());
    byte[] hash = SwarmHash.sha256().digest(all.getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().formatHex(hash, 0, 16);
  }

  private static String json(String text) {
    return new String(JsonStringEncoder.getInstance().quoteAsString(text));
  }

  /**
   * Percent-encodes a string. A space becomes %20, because a plus means a space only in the query.
   */
  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private static String entities(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }
}
