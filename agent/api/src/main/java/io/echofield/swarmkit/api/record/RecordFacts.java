package io.echofield.swarmkit.api.record;

import io.echofield.swarmkit.api.NodeNames;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parameters used to summarise a record in a format of an earlier release. Any node may have
 * written them, so each value may be missing or unknown.
 *
 * @param authorName the name of the author
 */
public record RecordFacts(Map<String, String> parameters, String authorName, NodeNames names) {
  private static final Pattern KEY = Pattern.compile("\\b[0-9a-f]{" + 2 * Author.BYTES + "}\\b");

  static RecordFacts of(SwarmNode node, TaskView task) {
    NodeNames names = new NodeNames(node);
    return new RecordFacts(task.spec().parameters(), names.of(task.creator()), names);
  }

  /** Returns the value of a parameter, or an empty string if it is missing. */
  public String get(String name) {
    return parameters.getOrDefault(name, "");
  }

  /** Returns a parameter's value with a prefix, or an empty string if the parameter is missing. */
  public String withPrefix(String prefix, String name) {
    return parameters.containsKey(name) ? prefix + parameters.get(name) : "";
  }

  /** Returns a parameter's value with node keys replaced by node names. */
  public String getWithNames(String name, String ifMissing) {
    return withNames(parameters.getOrDefault(name, ifMissing), names);
  }

  /** Replaces the node keys in a text by node names. */
  public static String withNames(String text, NodeNames names) {
    return KEY.matcher(text)
        .replaceAll(
            key -> Matcher.quoteReplacement(names.of(new Author(Bytes.ofHex(key.group())))));
  }
}
