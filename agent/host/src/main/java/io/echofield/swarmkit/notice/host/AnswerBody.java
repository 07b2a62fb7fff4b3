package io.echofield.swarmkit.notice.host;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The body of a web service's response. Many report errors only there, with status 200. Only the
 * outer fields of JSON are evaluated, since inner ones often repeat the message. Has no side
 * effects.
 */
final class AnswerBody {
  private static final JsonFactory JSON = new JsonFactory();

  /** Fields in which services explain errors, best first. */
  private static final List<String> REASONS =
      List.of(
          "description",
          "errordescription",
          "errmsg",
          "errormsg",
          "errormessage",
          "errortext",
          "error/message",
          "error/description",
          "errors/0/message",
          "errors/0/description",
          "errors/0",
          "error",
          "message",
          "msg",
          "reason",
          "detail");

  private static final List<String> CODES =
      List.of("errcode", "errorcode", "error/code", "code", "statuscode", "status", "error");

  /**
   * Names of success flags: {@code ok} in Slack and Telegram, {@code success} in Rocket.Chat and
   * Textbelt.
   */
  private static final Pattern VERDICT = pattern("ok|success(ful)?|accepted");

  /**
   * Names of error fields. DingTalk and WeCom have {@code errcode}, Vonage {@code error-text},
   * Pushover a list.
   */
  private static final Pattern ERROR =
      pattern("err(or)?(code|no|msg|message|text)?|errors?/.*|errors");

  private static final Pattern NO_ERROR =
      pattern("|0+|200|false|null|none|no errors?|ok|success(ful)?");

  private static final Pattern STATE = pattern("stat(us|e)?|result");
  private static final Pattern FAILED = pattern("false|err(or)?|fail(ed|ure)?|rejected|nok|ko");
  private static final Pattern FINE = pattern("(ok|success|sent|queued|accepted)(ful\\w*)?\\b.*");
  private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,9}");

  /** Matches the JSON path of a per-message or per-recipient result. */
  private static final Pattern RESULT = Pattern.compile("((?:messages/)?[0-9]+/).*");

  private static final Pattern FAILED_TEXT =
      pattern(
          // Errors of SMS gateways, except "error=0".
          "(err(or)?|fail(ed|ure)?)\\b(?!\\W*(0+|none|false)\\b).*"
              // Errors of healthchecks.io.
              + "|OK \\((not found|rate limited)\\)"
              // Errors of Teams connectors.
              + "|(Webhook message delivery failed|Microsoft Teams endpoint returned).*"
              // XML errors of modems.
              + "|(<\\?xml[^>]*>\\s*)?<error[ >].*");

  private static final Pattern PASSING =
      pattern(
          "rate.?limit|too many|too fast|throttl|frequency|try again|busy|time.?out|timed out"
              + "|temporar|unavailable|internal|\\b(429|50[0234])\\b");

  private static final Pattern PAGE = pattern("<(!doctype html|html)\\b.*");
  private static final Pattern XML_CODE =
      Pattern.compile("<error[ >].*?<code>(\\w{1,20})<", Pattern.DOTALL);

  private final String text;

  /** The values of JSON by their paths, in lower case without _ and -: {@code error/code}. */
  private final Map<String, String> fields;

  /** Parses a response body, which may be truncated anywhere. */
  AnswerBody(String body) {
    this.text = body.replace("\uFEFF", "").strip();
    this.fields = isJson() ? fields(text) : Map.of();
  }

  private static Pattern pattern(String regex) {
    return Pattern.compile(regex, Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
  }

  private boolean isJson() {
    return text.startsWith("{") || text.startsWith("[");
  }

  private static Map<String, String> fields(String json) {
    Map<String, String> fields = new LinkedHashMap<>();
    try (JsonParser parser = JSON.createParser(json)) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (token.isScalarValue() && token != JsonToken.VALUE_NULL) {
          String path = parser.getParsingContext().pathAsPointer().toString();
          fields.put(
              path.replaceAll("^/|[_-]", "").toLowerCase(Locale.ROOT), parser.getText().strip());
        }
      }
    } catch (IOException cutOff) {
      return fields;
    }
    return fields;
  }

  /** Whether the service says that it did not accept the message. */
  boolean isError() {
    if (!isJson()) {
      return FAILED_TEXT.matcher(text).matches();
    }
    List<String> results = results();
    return isError("") || (!results.isEmpty() && results.stream().allMatch(this::isError));
  }

  private List<String> results() {
    return fields.keySet().stream()
        .map(RESULT::matcher)
        .filter(Matcher::matches)
        .map(result -> result.group(1))
        .distinct()
        .toList();
  }

  private boolean isError(String object) {
    if (values(object, VERDICT).anyMatch("true"::equalsIgnoreCase)) {
      return false;
    }
    boolean none = "0".equals(fields.get(object + "error/code"));
    return values(object, VERDICT).anyMatch(value -> value.matches("(?i)false|0"))
        || (!none && values(object, ERROR).anyMatch(value -> !NO_ERROR.matcher(value).matches()))
        || values(object, STATE).anyMatch(FAILED.asMatchPredicate())
        || hasErrorCode(object);
  }

  /**
   * Whether the object has a numeric error code. Services use 0, 1, 200 or 1000 for success, so the
   * accompanying message is considered too.
   */
  private boolean hasErrorCode(String object) {
    Optional<String> words = reason(object);
    return words.filter(FINE.asMatchPredicate()).isEmpty()
        && present(object, List.of("code", "statuscode", "status"))
            .filter(NUMBER.asMatchPredicate())
            .map(Integer::parseInt)
            .anyMatch(code -> code < 0 || (code >= 400 && (code < 600 || words.isPresent())));
  }

  private Stream<String> values(String object, Pattern name) {
    return fields.entrySet().stream()
        .filter(field -> field.getKey().startsWith(object))
        .filter(field -> name.matcher(field.getKey().substring(object.length())).matches())
        .map(Map.Entry::getValue);
  }

  private Stream<String> present(String object, List<String> names) {
    return names.stream()
        .map(name -> fields.getOrDefault(object + name, ""))
        .filter(value -> !value.isEmpty());
  }

  private Stream<String> objects() {
    return Stream.concat(Stream.of(""), results().stream());
  }

  private Optional<String> reason(String object) {
    return present(object, REASONS)
        .filter(value -> !value.matches("true|false|-?\\d+"))
        .findFirst();
  }

  /** Returns the service's explanation, which may contain secrets; empty if it gives none. */
  String reason() {
    if (isJson()) {
      return objects().flatMap(object -> reason(object).stream()).findFirst().orElse("");
    }
    return text.startsWith("<") ? "" : text;
  }

  /** Returns the service's own number for an error; empty if it gives none. */
  Optional<String> code() {
    Matcher xml = XML_CODE.matcher(text);
    return !isJson() && xml.find()
        ? Optional.of(xml.group(1))
        : objects()
            .flatMap(object -> present(object, CODES))
            .filter(value -> NUMBER.matcher(value).matches() && !value.equals("0"))
            .findFirst();
  }

  /** Whether the error is transient, as far as its text shows. */
  boolean isPassing() {
    return PASSING.matcher(code().orElse("") + " " + reason()).find();
  }

  /** Whether this is an HTML page. */
  boolean isPage() {
    return PAGE.matcher(text).matches();
  }

  /** Whether this is the dashboard of Uptime Kuma, which it returns for every unknown path. */
  boolean isUptimeKuma() {
    return isPage() && text.contains("<title>Uptime Kuma</title>");
  }

  /** Returns the retry delay that Telegram, Discord or Matrix asks for; zero if none. */
  Duration retryAfter() {
    return Stream.concat(
            present("", List.of("parameters/retryafter", "retryafter")).map(RetryAfter::seconds),
            present("", List.of("retryafterms")).map(RetryAfter::millis))
        .findFirst()
        .orElse(Duration.ZERO);
  }
}
