package io.echofield.swarmkit.api.call;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Exit;
import java.io.IOException;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads the arguments of an HTTP request. */
public final class CallBody {
  /**
   * Prefix for the names of arguments that were sent in the URL. No call accepts such arguments.
   */
  static final String URL_ARGUMENT_PREFIX = "?";

  /**
   * Maximum number of JSON tokens in a body. A small value takes far more heap than its encoding.
   */
  static final int TOKENS_MAX = 20_000;

  private static final int DEPTH_MAX = 64;

  /**
   * Maximum length of a JSON field name, because the parser caches thousands of names across calls.
   */
  private static final int NAME_BYTES_MAX = 1_024;

  private static final JSON READER =
      JSON.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder()
                          .maxTokenCount(TOKENS_MAX)
                          .maxNestingDepth(DEPTH_MAX)
                          .maxNameLength(NAME_BYTES_MAX)
                          .build())
                  .build())
          .build();

  private CallBody() {}

  /**
   * Returns the arguments in the body and the URL.
   *
   * @throws CallRefusal if the body is not a JSON object or is too large
   */
  static Map<String, Object> arguments(byte[] body, URI uri) {
    Map<String, Object> arguments = new LinkedHashMap<>(parseObject(body));
    for (UrlArguments.Part part :
        UrlArguments.split(uri.getQuery(), CheckedCall.ARGUMENTS_MAX + 1)) {
      arguments.put(
          URL_ARGUMENT_PREFIX + part.name(), part.value().map(Object.class::cast).orElse(true));
    }
    return arguments;
  }

  /** Parses the arguments in the body, without those in the URL. */
  public static Map<String, Object> parseObject(byte[] body) {
    try {
      Map<String, Object> object = body.length == 0 ? null : READER.mapFrom(body);
      return object == null ? Map.of() : object;
    } catch (StreamConstraintsException e) {
      throw new CallRefusal(
          Exit.USAGE,
          "the call's body has too many values, or one that is too long or too deeply nested",
          "send only the arguments that the call takes");
    } catch (IOException e) {
      throw new CallRefusal(Exit.USAGE, "the call's body is not a JSON object", "");
    }
  }
}
