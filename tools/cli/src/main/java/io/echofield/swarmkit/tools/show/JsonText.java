package io.echofield.swarmkit.tools.show;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.jr.ob.JSON;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Writes maps, lists, strings, numbers, booleans and {@code null} as JSON on one line. */
public final class JsonText {
  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
          .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
          .build();
  private static final JSON WRITER =
      JSON.builder()
          .enable(JSON.Feature.WRITE_NULL_PROPERTIES, JSON.Feature.FAIL_ON_UNKNOWN_TYPE_WRITE)
          .disable(JSON.Feature.HANDLE_JAVA_BEANS)
          .build();

  /**
   * The control characters that Jackson does not escape. A terminal could interpret them as
   * commands.
   */
  private static final Pattern UNESCAPED = Pattern.compile("[\\x7f-\\x9f]");

  private JsonText() {}

  public static String of(Object value) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator out =
        new JsonGeneratorDelegate(FACTORY.createGenerator(bytes)) {
          @Override
          public void writeNumber(double number) throws IOException {
            // JSON has no infinity and no NaN.
            writeNumber(Double.isFinite(number) ? Double.toString(number) : "null");
          }
        }) {
      WRITER.write(value, out);
    } catch (IOException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    return UNESCAPED
        .matcher(bytes.toString(StandardCharsets.UTF_8))
        .replaceAll(found -> "\\\\u00" + Integer.toHexString(found.group().charAt(0)));
  }
}
