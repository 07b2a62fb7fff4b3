package io.echofield.swarmkit.app.links;

import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.core.id.LinkName;
import java.util.ArrayList;
import java.util.List;

/** The names of the links that a node has without a line in its configuration. */
public final class LinkNames {
  /** The link to the node's own broker. */
  public static final LinkName LOCAL = new LinkName("local");

  /** The link for calls of other nodes. */
  static final LinkName CALLERS = new LinkName("callers");

  private LinkNames() {}

  /** Returns the names of all links that the node will have. */
  public static List<LinkName> all(Settings settings) {
    List<LinkName> names = new ArrayList<>();
    settings.links().forEach(link -> names.add(link.name()));
    if (settings.broker().enabled()) {
      names.add(LOCAL);
    }
    settings.hub().address().ifPresent(address -> names.add(CALLERS));
    return names;
  }
}
