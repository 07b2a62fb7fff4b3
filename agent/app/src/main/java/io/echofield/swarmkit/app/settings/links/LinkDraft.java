package io.echofield.swarmkit.app.settings.links;

import io.echofield.swarmkit.app.DropLinkSetting;
import io.echofield.swarmkit.app.LinkSetting;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * A link that may not have a name yet.
 *
 * @param name the name that the user gave, if any
 * @param proposal the name to use if the user gave none; a number is appended if it is taken
 * @param errorPrefix the prefix of error messages: empty, or a key followed by a colon
 */
public record LinkDraft(
    Origin origin,
    String errorPrefix,
    Optional<LinkName> name,
    String proposal,
    Function<LinkName, LinkSetting> factory) {

  public static LinkDraft drop(
      Origin origin, String errorPrefix, Optional<LinkName> name, Path folder) {
    return new LinkDraft(
        origin, errorPrefix, name, "drop", chosen -> new DropLinkSetting(chosen, folder));
  }

  /** Returns a copy whose name is only a default, so that another link can take that name. */
  public LinkDraft renamable() {
    String wanted = name.map(LinkName::text).orElse(proposal);
    return new LinkDraft(origin, errorPrefix, Optional.empty(), wanted, factory);
  }

  /** Derives a default link name from a host name. */
  static String proposal(String host) {
    return NodeId.nearest(host).text();
  }

  /** Assigns a name to each link. Reports duplicate names and duplicate addresses as errors. */
  public static List<SourcedValue<LinkSetting>> assignNames(List<LinkDraft> drafts, Faults faults) {
    Set<LinkName> taken = new TreeSet<>();
    for (LinkDraft draft : drafts) {
      if (draft.name.isPresent() && !taken.add(draft.name.get())) {
        faults.add(
            draft.origin,
            draft.errorPrefix
                + "two links are called `"
                + draft.name.get()
                + "`; rename one of them");
      }
    }
    Map<String, LinkName> nameByAddress = new HashMap<>();
    List<SourcedValue<LinkSetting>> links = new ArrayList<>();
    for (LinkDraft draft : drafts) {
      LinkSetting link =
          draft.factory.apply(
              draft.name.orElseGet(
                  () -> LinkName.unused(draft.proposal, name -> !taken.add(name))));
      LinkName other = nameByAddress.putIfAbsent(link.address(), link.name());
      if (other != null) {
        faults.add(
            draft.origin,
            draft.errorPrefix
                + "links `"
                + other
                + "` and `"
                + link.name()
                + "` have the same address; remove one of them");
      }
      links.add(new SourcedValue<>(link, draft.origin));
    }
    return links;
  }
}
