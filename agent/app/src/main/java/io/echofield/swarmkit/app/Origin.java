package io.echofield.swarmkit.app;

/**
 * The source of a setting or of a configuration error.
 *
 * @param source the name of the option, file or environment variable, as shown to the user
 * @param line the 1-based line in a file; 0 if not applicable
 * @param column the 1-based column in characters; 0 if not applicable
 */
public record Origin(Kind kind, String source, int line, int column) {
  /** Kinds of sources, in the order in which errors are listed. */
  public enum Kind {
    FLAG,
    ENVIRONMENT,
    FILE,
    HOST_NAME,
    DEFAULT
  }

  /** The origin of a setting that has its default value. */
  public static final Origin DEFAULT = new Origin(Kind.DEFAULT, "default", 0, 0);

  /** The origin of a node ID that defaults to the host name. */
  public static final Origin HOST_NAME = new Origin(Kind.HOST_NAME, "host name", 0, 0);

  /** The origin of a node ID that defaulted to the host name before the host was renamed. */
  public static final Origin EARLIER_HOST_NAME =
      new Origin(Kind.HOST_NAME, "earlier host name", 0, 0);

  public static Origin flag(String flag) {
    return new Origin(Kind.FLAG, flag, 0, 0);
  }

  /** Returns the origin for an environment variable, named without the dollar sign. */
  public static Origin environment(String variable) {
    return new Origin(Kind.ENVIRONMENT, "$" + variable, 0, 0);
  }

  /** Returns the origin for a file, without a position. */
  public static Origin file(String name) {
    return new Origin(Kind.FILE, name, 0, 0);
  }

  public static Origin file(String name, int line, int column) {
    return new Origin(Kind.FILE, name, line, column);
  }

  /**
   * Returns the origin for display, such as {@code --node-id}, {@code echo_config.yaml:3:5}, {@code
   * default}.
   */
  public String text() {
    return line == 0 ? source : source + ":" + line + ":" + column;
  }
}
