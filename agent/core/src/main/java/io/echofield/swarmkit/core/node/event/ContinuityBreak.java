package io.echofield.swarmkit.core.node.event;

/**
 * Evidence that this node must not simply continue its log.
 *
 * @param sinceWallMillis when the break was detected, milliseconds since 1970 by this node's clock
 * @param detail the evidence for operators, one line of at most {@value #DETAIL_CHARACTERS_MAX}
 *     characters
 */
public record ContinuityBreak(Kind kind, long sinceWallMillis, String detail) {
  public static final int DETAIL_CHARACTERS_MAX = 512;

  public ContinuityBreak {
    if (detail.length() > DETAIL_CHARACTERS_MAX || detail.chars().anyMatch(c -> c < ' ')) {
      throw new IllegalArgumentException(
          "detail must be one line of at most "
              + DETAIL_CHARACTERS_MAX
              + " characters but was \""
              + detail
              + "\"");
    }
  }

  /** Whether another data folder has the same key. */
  public boolean isCopy() {
    return kind == Kind.COPIED || kind == Kind.ELSEWHERE;
  }

  /** What probably happened to the data folder. */
  public enum Kind {
    /** The folder, or a part of it, was restored from an older copy. */
    RESTORED("restored"),
    /** The folder is a copy in another place or on another machine. */
    COPIED("copied"),
    /** Parts of the store are gone. */
    LOST_PARTS("lost-parts"),
    /** The node's key is in use by another process at the same time. */
    ELSEWHERE("elsewhere");

    private final String word;

    Kind(String word) {
      this.word = word;
    }

    /** The word used in files and JSON. */
    public String word() {
      return word;
    }
  }
}
