package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.app.nearby.NearbyFields;
import io.echofield.swarmkit.core.text.Texts;
import java.util.List;

/**
 * Lists neighbours that were discovered but cannot be reached. Between connection attempts, they do
 * not appear as links.
 */
final class NeighbourLines {
  private NeighbourLines() {}

  static List<String> of(AnswerFields linkList) {
    return linkList.as(NearbyFields.class).nearby().stream()
        .flatMap(search -> search.unreachable().stream())
        .map(one ->
            Texts.format(
                "%s was discovered at %s, but cannot be reached: open TCP port %d there",
                one.node(), one.host(), one.port()))
        .toList();
  }
}
