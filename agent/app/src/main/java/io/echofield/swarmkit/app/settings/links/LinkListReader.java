package io.echofield.swarmkit.app.settings.links;

import io.echofield.swarmkit.app.LinkSetting;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.settings.value.Bounds;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.value.PathText;
import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.app.settings.yaml.Section;
import io.echofield.swarmkit.app.settings.yaml.Yaml;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.RadioAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the list {@code links} of a file and the flat key {@code sync_path} beside it. */
public final class LinkListReader {
  private static final List<String> KINDS = List.of("mqtt", "files", "http", MeshtasticUri.KIND);

  private static final List<String> UNSUPPORTED_KINDS = List.of("bundle");

  private final Path base;
  private final Path home;
  private final List<LinkDraft> drafts = new ArrayList<>();

  private LinkListReader(Path base, Path home) {
    this.base = base;
    this.home = home;
  }

  /** Reads the links; empty if the file has none of these keys. */
  public static Optional<SourcedValue<List<SourcedValue<LinkSetting>>>> read(
      Section root, Path base, Path home, Faults faults) {
    LinkListReader reader = new LinkListReader(base, home);
    Optional<SourcedValue<List<Yaml>>> items = root.items("links", Bounds.LINKS_MAX);
    items.ifPresent(list -> reader.readLinks(root, list.value()));
    Optional<SourcedValue<Path>> folder = root.value("sync_path", reader::path);
    folder.ifPresent(given ->
        reader.drafts.add(
            LinkDraft.drop(given.origin(), "sync_path: ", Optional.empty(), given.value())));
    return items
        .map(SourcedValue::origin)
        .or(() -> folder.map(SourcedValue::origin))
        .map(origin -> new SourcedValue<>(LinkDraft.assignNames(reader.drafts, faults), origin));
  }

  private void readLinks(Section root, List<Yaml> items) {
    for (int i = 0; i < items.size(); i++) {
      root.section("links[" + i + "]", items.get(i)).ifPresent(this::readLink);
    }
  }

  private void readLink(Section link) {
    Optional<LinkName> name = link.parse("name", LinkTexts::name);
    Optional<SourcedValue<MqttUri>> mqtt = broker(link);
    Optional<SourcedValue<Path>> files = link.value("files", this::path);
    UNSUPPORTED_KINDS.forEach(link::rejectUnsupported);
    if (hasKey(link, "mqtt")) {
      readMqtt(link, name, mqtt);
    }
    if (hasKey(link, "http")) {
      readHttp(link, name);
    }
    if (hasKey(link, MeshtasticUri.KIND)) {
      readMeshtastic(link, name);
    }
    boolean otherKind = UNSUPPORTED_KINDS.stream().anyMatch(kind -> hasKey(link, kind));
    long kinds = KINDS.stream().filter(kind -> hasKey(link, kind)).count();
    if (kinds > 1) {
      link.reportError(
          link.origin(), link.name() + ": a link can have only one transport; make two links");
    } else if (kinds == 0 && !otherKind) {
      link.reportError(
          link.origin(),
          link.name() + ": nothing to link to; give mqtt: mqtt://HOST or files: DIR");
    } else {
      files.ifPresent(folder ->
          drafts.add(LinkDraft.drop(link.origin(), link.name() + ": ", name, folder.value())));
    }
    link.finish();
  }

  private Decoded<Path> path(String text) {
    return PathText.read(text, base, home);
  }

  /** Reads the key {@code mqtt}, which is one address or a list of addresses. */
  private static Optional<SourcedValue<MqttUri>> broker(Section link) {
    return link.valueList("mqtt", MqttUri.BROKERS_MAX, MqttUri::parse)
        .filter(uris -> !uris.value().isEmpty())
        .flatMap(uris ->
            accept(link, "mqtt", uris.origin(), MqttUri.merge(uris.value()))
                .map(uri -> new SourcedValue<>(uri, uris.origin())));
  }

  private void readMqtt(
      Section link, Optional<LinkName> name, Optional<SourcedValue<MqttUri>> uri) {
    LinkOptions.Paths paths = paths();
    LinkOptions siblingOptions =
        LinkOptions.fromSiblingKeys(link, name, LinkOptions.MQTT_OPTIONS, paths);
    if (uri.isPresent()) {
      Decoded<LinkDraft> read =
          MqttDraft.of(uri.get().value(), siblingOptions, paths, link.origin(), link.name() + ": ");
      accept(link, "mqtt", uri.get().origin(), read).ifPresent(drafts::add);
    }
  }

  private void readHttp(Section link, Optional<LinkName> name) {
    LinkOptions.Paths paths = paths();
    LinkOptions siblingOptions =
        LinkOptions.fromSiblingKeys(link, name, LinkOptions.HTTP_OPTIONS, paths);
    link.parse(
            "http",
            text ->
                Decoding.flatMap(
                    HttpUri.parse(text),
                    uri -> uri.draft(siblingOptions, paths, link.origin(), link.name() + ": ")))
        .ifPresent(drafts::add);
  }

  private LinkOptions.Paths paths() {
    return new LinkOptions.Paths(base, home, this::path);
  }

  private void readMeshtastic(Section link, Optional<LinkName> name) {
    Optional<RadioAddress> radio = link.parse(MeshtasticUri.KIND, MeshtasticUri::address);
    // Read the other keys even if the address is invalid, so that they are not reported as unknown.
    LinkDraft draft =
        MeshtasticUri.draft(radio.orElse(new RadioAddress.Usb()), name, link, link.name() + ": ");
    if (radio.isPresent()) {
      drafts.add(draft);
    }
  }

  /** Returns the parsed value, or reports the rejection as an error of the given key. */
  private static <T> Optional<T> accept(Section link, String key, Origin at, Decoded<T> read) {
    if (read instanceof Decoded.Rejected<T> rejected) {
      link.reportError(at, link.name(key) + ": " + rejected.reason());
    }
    return read.fold(Optional::of, reason -> Optional.empty());
  }

  private static boolean hasKey(Section link, String key) {
    return link.entry(key).isPresent();
  }
}
