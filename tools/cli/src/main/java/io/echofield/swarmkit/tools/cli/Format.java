package io.echofield.swarmkit.tools.cli;

/** Output formats of {@code --output}. */
public enum Format {
  /** Human-readable text. */
  TABLE,
  /** The whole answer as one JSON document. */
  JSON,
  /** One JSON document per line for each element of a list. */
  JSONL,
  /** Comma-separated values, for a command that {@link Subcommand#printsCsv}. */
  CSV;

  boolean isJson() {
    return this == JSON || this == JSONL;
  }
}
