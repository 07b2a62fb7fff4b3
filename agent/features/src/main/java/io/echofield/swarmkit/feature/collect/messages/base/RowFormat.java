package io.echofield.swarmkit.feature.collect.messages.base;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.wire.collect.CollectedMessage;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Formats a message as one line of CSV, in which no cell is a formula. Has no side effects. */
final class RowFormat {
  static final String HEADER = "time,topic,value,payload,encoding,stream,number\n";

  /** By default, LibreOffice 7.4 takes a time with a zone, or without the T, for text. */
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS", Locale.ROOT);

  /** The end of the year 9999. */
  private static final long TIME_MILLIS_MAX = 253_402_300_799_999L;

  private static final String DECIMAL =
      "[-+]?(?:\\d{1,40}(?:\\.\\d{0,40})?|\\.\\d{1,40})(?:[eE][-+]?\\d{1,2})?";
  private static final Pattern NUMBER = Pattern.compile(DECIMAL);
  private static final String CONTROL = "[\\p{Cc}\\p{Zl}\\p{Zp}]";

  /** In many countries, a spreadsheet begins a new cell after a semicolon, even within quotes. */
  private static final Pattern UNSAFE_PAYLOAD =
      Pattern.compile(
          CONTROL + "|^'|(?:^|;)[\\p{Z}\\p{Cf}\"]*+(?!" + DECIMAL + "\"? *(?:;|$))[-+=@]");

  private static final Pattern UNSAFE_IN_TOPIC =
      Pattern.compile(CONTROL + "|[%;]|^[-+=@'\"\\p{Z}\\p{Cf}]");
  private static final Pattern NUMERIC_HEX = Pattern.compile("\\d+(?:e\\d+)?");

  private RowFormat() {}

  /** Returns the time of a message's row, in UTC. */
  static OffsetDateTime time(CollectedMessage message) {
    return Instant.ofEpochMilli(Math.clamp(message.getTime(), 0, TIME_MILLIS_MAX))
        .atOffset(ZoneOffset.UTC);
  }

  static String row(long stream, long number, CollectedMessage message) {
    ByteString payload = message.getPayload();
    String text = payload.toStringUtf8();
    boolean isPlain = payload.isValidUtf8() && !UNSAFE_PAYLOAD.matcher(text).find();
    String id = HexFormat.of().toHexDigits(stream);
    return String.join(
        ",",
        TIME.format(time(message)),
        quote(UNSAFE_IN_TOPIC.matcher(message.getTopic()).replaceAll(RowFormat::percentEncode)),
        value(text.strip()),
        quote(isPlain ? text : base64(payload)),
        isPlain ? "" : "base64",
        NUMERIC_HEX.matcher(id).matches() ? "'" + id : id,
        number + "\n");
  }

  /** DuckDB guesses a column's type from the first rows, and would round after whole numbers. */
  private static String value(String text) {
    if (!NUMBER.matcher(text).matches()) {
      return "";
    }
    BigDecimal number = new BigDecimal(text);
    return (number.scale() == 0 ? number.setScale(1) : number).toString();
  }

  private static String base64(ByteString payload) {
    String encoded = Base64.getEncoder().encodeToString(payload.toByteArray());
    return encoded.startsWith("+") ? "'" + encoded : encoded;
  }

  private static String percentEncode(MatchResult match) {
    return HexFormat.of().withPrefix("%").withUpperCase().formatHex(match.group().getBytes(UTF_8));
  }

  private static String quote(String text) {
    return '"' + text.replace("\"", "\"\"") + '"';
  }
}
