package io.echofield.swarmkit.broker.embed;

import io.echofield.swarmkit.broker.BrokerAccess;
import java.util.regex.Pattern;

/**
 * Defines the broker's internal client IDs, which encode the owning account.
 *
 * <p>In MQTT, a second client with the same ID disconnects the first. A node has the IDs {@code
 * <node>} and {@code <node>~<purpose>}. Other clients choose theirs freely and could choose that of
 * a node. So the broker adds a prefix that no node ID starts with, which the client does not
 * notice.
 */
final class ClientIds {
  private static final Pattern PURPOSE = Pattern.compile("[a-z0-9-]{1,31}");
  private static final String PURPOSE_SEPARATOR = "~";
  private static final String ANONYMOUS_PREFIX = "_";
  private static final String TOOL_PREFIX = "=";

  /** Maximum length of a prefix, reached by a tool with a 32-character name. */
  static final int PREFIX_CHARACTERS_MAX = 34;

  private ClientIds() {}

  static String ofAnonymous(String clientId) {
    return ANONYMOUS_PREFIX + clientId;
  }

  static String ofTool(String name, String clientId) {
    return TOOL_PREFIX + name + PURPOSE_SEPARATOR + clientId;
  }

  /** Whether this account may use a client ID in the form that it has inside the broker. */
  static boolean isAllowedFor(Account account, String clientId) {
    return switch (account.kind()) {
      case ANONYMOUS -> clientId.startsWith(ANONYMOUS_PREFIX);
      case TOOL -> clientId.startsWith(ofTool(account.name(), ""));
      case NODE, INVITED -> belongsToNode(account.name(), clientId);
    };
  }

  static boolean isAnonymous(String clientId) {
    return clientId.startsWith(ANONYMOUS_PREFIX);
  }

  static boolean isTool(String clientId) {
    return clientId.startsWith(TOOL_PREFIX);
  }

  /** Whether the client belongs to the account with which the broker's own node reads sensors. */
  static boolean isAgent(String clientId) {
    return clientId.startsWith(ofTool(BrokerAccess.AGENT_ACCOUNT, ""));
  }

  /** Returns the ID that a tool has chosen. */
  static String withoutPrefix(String toolClientId) {
    return toolClientId.split(PURPOSE_SEPARATOR, 2)[1];
  }

  /** Returns the node or tool to which a client ID belongs. */
  static String ownerOf(String clientId) {
    String unmarked = isTool(clientId) ? clientId.substring(TOOL_PREFIX.length()) : clientId;
    return unmarked.split(PURPOSE_SEPARATOR, 2)[0];
  }

  private static boolean belongsToNode(String node, String clientId) {
    String prefix = node + PURPOSE_SEPARATOR;
    return clientId.equals(node)
        || (clientId.startsWith(prefix)
            && PURPOSE.matcher(clientId.substring(prefix.length())).matches());
  }
}
