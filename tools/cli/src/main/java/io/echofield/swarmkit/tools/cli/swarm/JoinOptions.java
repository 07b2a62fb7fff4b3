package io.echofield.swarmkit.tools.cli.swarm;

import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.settings.Consent;
import io.echofield.swarmkit.app.settings.ConsentFile;
import io.echofield.swarmkit.app.settings.links.StoredLink;
import io.echofield.swarmkit.app.settings.stored.StoredSettings;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.security.PrivateText;
import io.echofield.swarmkit.tools.cli.AgentChoice;
import io.echofield.swarmkit.tools.cli.ConsentOptions;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.HintPrinter;
import io.echofield.swarmkit.tools.cli.StoredConsent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Applies the changed options of a container's {@code join} line to a stopped member, without a
 * code or a network. Removes only what an earlier join command added.
 */
final class JoinOptions {
  private final Globals globals;
  private final Path recordFolder;

  /**
   * Creates an instance.
   *
   * @param recordFolder the folder that records the options of the previous join command
   */
  JoinOptions(Globals globals, Path recordFolder) {
    this.globals = globals;
    this.recordFolder = recordFolder;
  }

  /**
   * Applies the options. Consent comes first, so that an invalid link cannot prevent revoking it.
   */
  void apply(ConsentOptions consent, List<String> links) {
    try {
      applyConsent(consent);
      applyLinks(links);
    } catch (IOException e) {
      throw Failure.cannotWrite(recordFolder, e, "");
    } catch (AgentException e) {
      throw new Failure(e);
    }
  }

  /** Records the options with which the node joins. */
  void record(ConsentOptions consent, List<String> links) {
    try {
      ConsentFile.inDataDir(recordFolder).write(consent.toContent());
      write("links", links);
    } catch (IOException e) {
      throw Failure.cannotWrite(recordFolder, e, "");
    }
  }

  private void applyConsent(ConsentOptions options) throws IOException {
    ConsentFile.Content old = ConsentFile.inDataDir(recordFolder).read(new ArrayList<>());
    ConsentFile.Content wanted = options.toContent();
    StoredConsent stored = new StoredConsent(globals);
    Consent consent = stored.original().consent();
    if (!old.consent().equals(wanted.consent())) {
      consent = wanted.consent(); // As in a join, --accept replaces all earlier consent.
    }
    SortedMap<String, String> labels = new TreeMap<>(stored.original().labels());
    if (!old.labels().equals(wanted.labels())) {
      labels.keySet().removeAll(old.labels().keySet());
      labels.putAll(wanted.labels());
    }
    stored.store(new ConsentFile.Content(consent, labels));
    ConsentFile.inDataDir(recordFolder).write(wanted);
    printHint("Accepted: " + consent.words() + "; labels: " + labels);
  }

  private void applyLinks(List<String> wanted) throws IOException, AgentException {
    Settings configured = AgentChoice.settingsOfStopped(globals);
    NodeFolders folders = new NodeFolders(configured.dataDir());
    StoredSettings stored = StoredSettings.read(folders);
    List<String> old = read("links");
    // Remember removed links too: they hold broker keys, which only a join can obtain.
    List<String> known =
        Stream.concat(stored.links().stream(), read("known").stream()).distinct().toList();
    List<String> links = new ArrayList<>(stored.links());
    Stream.concat(old.stream(), wanted.stream())
        .filter(text -> old.contains(text) != wanted.contains(text))
        .forEach(text -> links.removeIf(link -> addressOf(link).equals(addressOf(text))));
    for (String text : wanted) {
      if (!old.contains(text)) {
        var _ = StoredSettings.parseLink(text, Origin.flag("--link"), folders.root());
        links.add(completeLink(text, known));
      }
    }
    if (links.isEmpty() && configured.links().isEmpty() && !stored.links().isEmpty()) {
      printHint("The removed links were kept, because the node has no others.");
      return;
    }
    StoredSettings changed = stored.withOnlyLinks(links);
    var _ = changed.applyTo(configured); // Validate now rather than at the next start.
    write("known", known);
    changed.write(folders);
    write("links", wanted);
    printHint("Links: " + links.stream().map(JoinOptions::addressOf).toList());
  }

  /**
   * Completes a link with the key and name of the known link to the same address. A new address
   * without an account is assumed to belong to the swarm's own broker or hub.
   */
  private static String completeLink(String text, List<String> known) {
    StoredLink link = new StoredLink(text);
    boolean hasAccount = text.matches(".*(@|[?&](username|client_cert)=).*");
    StoredLink moved = link;
    for (StoredLink other : known.stream().map(StoredLink::new).toList()) {
      if (addressOf(other.text()).equals(addressOf(text))) {
        StoredLink same = link.withKeyOf(other);
        return link.name()
            .or(other::name)
            .map(LinkName::new)
            .map(same::withName)
            .orElse(same)
            .text();
      } else if (!hasAccount && other.scheme().equals(link.scheme())) {
        moved = moved.withKeyOf(other);
      }
    }
    return moved.text();
  }

  /**
   * Returns a link's address without its options and user, because files that an earlier command
   * named may be gone.
   */
  private static String addressOf(String link) {
    return new StoredLink(link.replaceFirst("://(?:[^/?]*@)?([^?]*).*", "://$1")).address();
  }

  private List<String> read(String name) throws IOException {
    Path file = recordFolder.resolve(name);
    return Files.exists(file) ? Files.readAllLines(file) : List.of();
  }

  private void write(String name, List<String> lines) throws IOException {
    PrivateText.write(recordFolder.resolve(name), String.join("\n", lines));
  }

  private void printHint(String line) {
    HintPrinter.print(globals, List.of(line));
  }
}
