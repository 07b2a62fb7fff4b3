package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.api.ApiAnswer;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** Creates modified copies of the agent's answers. */
public final class Answers {
  private Answers() {}

  /**
   * Returns a copy with the field set. A new field is appended; an existing one keeps its position.
   */
  public static ApiAnswer with(ApiAnswer answer, String field, Object value) {
    Map<String, Object> document = new LinkedHashMap<>(answer.document());
    document.put(field, value);
    return new ApiAnswer(answer.exit(), document);
  }

  /** Replaces a secret field by the name of the file that it was written to. */
  public static ApiAnswer replaceSecretWithFile(ApiAnswer answer, String secretField, Path file) {
    ApiAnswer shown = with(answer, "file", file.toString());
    shown.document().remove(secretField);
    return shown;
  }
}
