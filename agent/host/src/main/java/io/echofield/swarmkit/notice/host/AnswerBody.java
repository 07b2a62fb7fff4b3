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
  private static final List<String> REASON_FIELDS =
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

  private static final List<String> CODE_FIELDS =
      List.of("errcode", "errorcode", "error/code", "code", "statuscode", "status", "error");

  /**
   * Names of success flags: {@code ok} in Slack and Telegram, {@code success} in Rocket.Chat and
   * Textbelt.
   */
  private static final Pattern SUCCESS_FIELD = pattern("ok|success(ful)?|accepted");

  /**
   * Names of error fields. DingTalk and WeCom have {@code errcode}, Vonage {@code error-text},
   * Pushover a list.
   */
  private static final Pattern ERROR_FIELD =
      pattern("err(or)?(code|no|msg|message|text)?|errors?/.*|errors");

  private static final Pattern NO_ERROR =
      pattern("|0+|200|false|null|none|no errors?|ok|success(ful)?");

  private static final Pattern STATUS_FIELD = pattern("stat(us|e)?|result");
  private static final Pattern FAILED_STATUS =
      pattern("false|err(or)?|fail(ed|ure)?|rejected|nok|ko");
  private static final Pattern SUCCESS_TEXT =
      pattern("(ok|success|sent|queued|accepted)(ful\\w*)?\\b.*");
  private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,9}");

  /** Matches the JSON path of a per-message or per-recipient result. */
  private static final Pattern RESULT_PATH = Pattern.compile("((?:messages/)?[0-9]+/).*");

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

  private static final Pattern TRANSIENT_ERROR =
      pattern(
          "rate.?limit|too many|too fast|throttl|frequency|try again|busy|time.?out|timed out"
              + "|temporar|unavailable|internal|\\b(429|50[0234])\\b");

  private static final Pattern HTML_PAGE = pattern("<(!doctype html|html)\\b.*");
  private static final Pattern XML_CODE =
      Pattern.compile("<error[ >].*?<code>(\\w{1,20})<", Pattern.DOTALL);

  private final String text;

  /**
   * The JSON values by path, such as {@code error/code}. Paths are lower case, with _ and -
   * removed.
   */
  private final Map<String, String> valueByPath;

  /** Parses a response body, which may be truncated anywhere. */
  AnswerBody(String body) {
    this.text = body.replace("\uFEFF", "").strip();
    this.valueByPath = isJson() ? flatten(text) : Map.of();
  }

  private static Pattern pattern(String regex) {
    return Pattern.compile(regex, Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
  }

  private boolean isJson() {
    return text.startsWith("{") || text.startsWith("[");
  }

  private static Map<String, String> flatten(String json) {
    Map<String, String> valueByPath = new LinkedHashMap<>();
    try (JsonParser parser = JSON.createParser(json)) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (token.isScalarValue() && token != JsonToken.VALUE_NULL) {
          String path = parser.getParsingContext().pathAsPointer().toString();
          valueByPath.put(
              path.replaceAll("^/|[_-]", "").toLowerCase(Locale.ROOT), parser.getText().strip());
        }
      }
    } catch (IOException cutOff) {
      return valueByPath;
    }
    return valueByPath;
  }

  /** Whether the service says that it did not accept the message. */
  boolean isError() {
    if (!isJson()) {
      return FAILED_TEXT.matcher(text).matches();
    }
    List<String> results = resultPaths();
    return isError("") || (!results.isEmpty() && results.stream().allMatch(this::isError));
  }

  private List<String> resultPaths() {
    return valueByPath.keySet().stream()
        .map(RESULT_PATH::matcher)
        .filter(Matcher::matches)
        .map(result -> result.group(1))
        .distinct()
        .toList();
  }

  private boolean isError(String object) {
    if (values(object, SUCCESS_FIELD).anyMatch("true"::equalsIgnoreCase)) {
      return false;
    }
    boolean none = "0".equals(valueByPath.get(object + "error/code"));
    return values(object, SUCCESS_FIELD).anyMatch(value -> value.matches("(?i)false|0"))
        || (!none
            && values(object, ERROR_FIELD).anyMatch(value -> !NO_ERROR.matcher(value).matches()))
        || values(object, STATUS_FIELD).anyMatch(FAILED_STATUS.asMatchPredicate())
        || hasErrorCode(object);
  }

  /**
   * Whether the object has a numeric error code. Services use 0, 1, 200 or 1000 for success, so the
   * accompanying message is considered too.
   */
  private boolean hasErrorCode(String object) {
    Optional<String> message = reason(object);
    return message.filter(SUCCESS_TEXT.asMatchPredicate()).isEmpty()
        && nonEmptyValues(object, List.of("code", "statuscode", "status"))
            .filter(NUMBER.asMatchPredicate())
            .map(Integer::parseInt)
            .anyMatch(code -> code < 0 || (code >= 400 && (code < 600 || message.isPresent())));
  }

  private Stream<String> values(String object, Pattern name) {
    return valueByPath.entrySet().stream()
        .filter(field -> field.getKey().startsWith(object))
        .filter(field -> name.matcher(field.getKey().substring(object.length())).matches())
        .map(Map.Entry::getValue);
  }

  private Stream<String> nonEmptyValues(String object, List<String> names) {
    return names.stream()
        .map(name -> valueByPath.getOrDefault(object + name, ""))
        .filter(value -> !value.isEmpty());
  }

  private Stream<String> objectPaths() {
    return Stream.concat(Stream.of(""), resultPaths().stream());
  }

  private Optional<String> reason(String object) {
    return nonEmptyValues(object, REASON_FIELDS)
        .filter(value -> !value.matches("true|false|-?\\d+"))
        .findFirst();
  }

  /** Returns the service's explanation, which may contain secrets; empty if it gives none. */
  String reason() {
    if (isJson()) {
      return objectPaths().flatMap(object -> reason(object).stream()).findFirst().orElse("");
    }
    return text.startsWith("<") ? "" : text;
  }

  /** Returns the service's own number for an error; empty if it gives none. */
  Optional<String> code() {
    Matcher xml = XML_CODE.matcher(text);
    return !isJson() && xml.find()
        ? Optional.of(xml.group(1))
        : objectPaths()
            .flatMap(object -> nonEmptyValues(object, CODE_FIELDS))
            .filter(value -> NUMBER.matcher(value).matches() && !value.equals("0"))
            .findFirst();
  }

  /** Whether the error is transient, as far as its text shows. */
  boolean isTransient() {
    return TRANSIENT_ERROR.matcher(code().orElse("") + " " + reason()).find();
  }

  /** Whether this is an HTML page. */
  boolean isHtml() {
    return HTML_PAGE.matcher(text).matches();
  }

  /** Whether this is the dashboard of Uptime Kuma, which it returns for every unknown path. */
  boolean isUptimeKuma() {
    return isHtml() && text.contains("<title>Uptime Kuma</title>");
  }

  /** Returns the retry delay that Telegram, Discord or Matrix asks for; zero if none. */
  Duration retryAfter() {
    return Stream.concat(
            nonEmptyValues("", List.of("parameters/retryafter", "retryafter"))
                .map(RetryAfter::seconds),
            nonEmptyValues("", List.of("retryafterms")).map(RetryAfter::millis))
        .findFirst()
        .orElse(Duration.ZERO);
  }
}
