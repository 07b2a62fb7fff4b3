package io.echofield.swarmkit.broker.embed;

import java.util.regex.Pattern;

/**
 * The client IDs inside the broker, each of which shows its owner.
 *
 * <p>In MQTT, a second client with the same ID disconnects the first. A node has the IDs {@code
 * <node>} and {@code <node>~<purpose>}. Other clients choose theirs freely and could choose that of
 * a node. So the broker adds a prefix that no node ID starts with, which the client does not
 * notice.
 */
final class ClientIds {
  private static final Pattern PURPOSE = Pattern.compile("[a-z0-9-]{1,31}");
  private static final String PURPOSE_MARK = "~";
  private static final String ANONYMOUS_MARK = "_";
  private static final String TOOL_MARK = "=";

  /** Maximum length of a prefix, reached by a tool with a 32-character name. */
  static final int MARK_CHARACTERS_MAX = 34;

  private ClientIds() {}

  static String ofAnonymous(String clientId) {
    return ANONYMOUS_MARK + clientId;
  }

  static String ofTool(String name, String clientId) {
    return TOOL_MARK + name + PURPOSE_MARK + clientId;
  }

  /** Whether this account may use a client ID in the form that it has inside the broker. */
  static boolean fits(Account account, String clientId) {
    return switch (account.kind()) {
      case ANONYMOUS -> clientId.startsWith(ANONYMOUS_MARK);
      case TOOL -> clientId.startsWith(ofTool(account.name(), ""));
      case NODE, INVITED -> isOfNode(account.name(), clientId);
    };
  }

  static boolean isAnonymous(String clientId) {
    return clientId.startsWith(ANONYMOUS_MARK);
  }

  static boolean isTool(String clientId) {
    return clientId.startsWith(TOOL_MARK);
  }

  /** Returns the node or tool to which a client ID belongs. */
  static String ownerOf(String clientId) {
    String unmarked = isTool(clientId) ? clientId.substring(TOOL_MARK.length()) : clientId;
    return unmarked.split(PURPOSE_MARK, 2)[0];
  }

  private static boolean isOfNode(String node, String clientId) {
    String prefix = node + PURPOSE_MARK;
    return clientId.equals(node)
        || (clientId.startsWith(prefix)
            && PURPOSE.matcher(clientId.substring(prefix.length())).matches());
  }
}
