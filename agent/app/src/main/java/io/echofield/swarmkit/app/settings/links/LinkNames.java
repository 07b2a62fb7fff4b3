package io.echofield.swarmkit.app.settings.links;

import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.OwnLinks;
import java.util.ArrayList;
import java.util.List;

/** Lists the names of a node's links. */
public final class LinkNames {
  private LinkNames() {}

  /** Returns the names of all links that the node will have. */
  public static List<LinkName> all(Settings settings) {
    List<LinkName> names = new ArrayList<>();
    settings.links().forEach(link -> names.add(link.name()));
    if (settings.broker().enabled()) {
      names.add(OwnLinks.LOCAL);
    }
    settings.hub().address().ifPresent(address -> names.add(OwnLinks.CALLERS));
    return names;
  }
}
