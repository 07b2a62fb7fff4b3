package io.echofield.swarmkit.broker.embed;

/**
 * An admitted client and the credential by which it was admitted.
 *
 * @param name the name of the node or tool; "-" for the anonymous account
 * @param credential a fingerprint that changes with the account's key, password or rights; never a
 *     secret
 */
record Account(Kind kind, String name, String credential) {
  static final Account ANONYMOUS = new Account(Kind.ANONYMOUS, "-", "-");

  /** The type of an account, which limits its rights. */
  enum Kind {
    /** A node of the swarm. */
    NODE,
    /** A joining machine, which already has the permissions of its future node account. */
    INVITED,
    /** A program that is not a node. */
    TOOL,
    /** A client without a user name. */
    ANONYMOUS
  }

  boolean isNode() {
    return kind == Kind.NODE || kind == Kind.INVITED;
  }

  /** Serialises the account for {@link #parse}. */
  String text() {
    return kind + " " + name + " " + credential;
  }

  static Account parse(String text) {
    String[] words = text.split(" ", 3);
    return new Account(Kind.valueOf(words[0]), words[1], words[2]);
  }
}
