package io.echofield.swarmkit.app.settings;

import io.echofield.swarmkit.app.settings.value.Bounds;
import io.echofield.swarmkit.app.settings.value.Layer;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.app.settings.value.UrlReader;
import io.echofield.swarmkit.app.settings.yaml.Section;
import io.echofield.swarmkit.app.settings.yaml.Yaml;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.machine.CommandLine;
import io.echofield.swarmkit.notice.Address;
import io.echofield.swarmkit.notice.Destination;
import io.echofield.swarmkit.notice.Destination.Kind;
import io.echofield.swarmkit.notice.host.AddressFile;
import io.echofield.swarmkit.notice.host.Template;
import io.echofield.swarmkit.setting.ValueReader;
import io.echofield.swarmkit.setting.Wording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads the alert destinations. Most addresses are secrets, so error messages never quote them. */
final class AlertSettingReader {
  private static final List<String> KINDS =
      List.of("webhook", "topic", "program", Destination.MAIL);
  private static final List<String> WEBHOOK_KEYS = List.of("template", "method", "headers");
  private static final List<String> METHODS = List.of("GET", "POST", "PUT", "PATCH");
  private static final int TEMPLATE_CHARACTERS_MAX = 8_192;
  private static final int HEADER_CHARACTERS_MAX = 1_024;
  private static final Pattern HEADER_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,63}");

  /** Headers that the HTTP client manages and that users cannot set. */
  private static final List<String> RESERVED_HEADERS =
      List.of("connection", "content-length", "expect", "host", "transfer-encoding", "upgrade");

  private final Section notices;
  private final Function<String, Decoded<Path>> paths;

  AlertSettingReader(Section notices, Function<String, Decoded<Path>> paths) {
    this.notices = notices;
    this.paths = paths;
  }

  /** Reads {@code notices.to}, which is one destination or a list of them. */
  static void read(Section notices, Function<String, Decoded<Path>> paths, Layer layer) {
    AlertSettingReader reader = new AlertSettingReader(notices, paths);
    notices
        .entry("to")
        .map(Yaml.Entry::value)
        .ifPresent(
            value -> layer.put(SettingKey.NOTICES_TO, reader.readDestinations(value), value.at()));
  }

  private List<Destination> readDestinations(Yaml value) {
    List<Destination> all = new ArrayList<>();
    for (Yaml item : value instanceof Yaml.Items list ? list.items() : List.of(value)) {
      if (item instanceof Yaml.Mapping) {
        notices.section(notices.name("to"), item).flatMap(this::readMapping).ifPresent(all::addAll);
      } else {
        notices
            .value(notices.name("to"), item, this::address)
            .ifPresent(some -> all.addAll(some.value()));
      }
      if (all.size() > Bounds.DESTINATIONS_MAX) {
        notices.reportError(
            item.at(),
            notices.name("to")
                + ": more than "
                + Bounds.DESTINATIONS_MAX
                + " addresses; remove some");
        return all;
      }
    }
    return all;
  }

  private Decoded<List<Destination>> address(String text) {
    if (text.startsWith(Destination.FILE)) {
      return destinationsFromFile(text);
    }
    return Decoding.flatMap(
        Address.parse(text),
        good -> {
          boolean checked = good.service() == Address.Service.WEBHOOK;
          Decoded<String> url =
              Decoding.acceptUnless(checked ? Template.urlError(text) : Optional.empty(), text);
          return Decoding.map(url, usable -> List.of(Destination.of(Kind.URL, usable)));
        });
  }

  /**
   * Returns one destination per address in a file. An unreadable file is not an error, because the
   * node may run as another user.
   */
  private Decoded<List<Destination>> destinationsFromFile(String text) {
    return Decoding.map(
        UrlReader.file(text, paths),
        path ->
            IntStream.rangeClosed(1, Math.max(1, countAddresses(path)))
                .mapToObj(i -> Destination.of(Kind.URL, AddressFile.address(path, i)))
                .toList());
  }

  private static int countAddresses(Path file) {
    try {
      return Math.min(AddressFile.read(file).size(), Bounds.DESTINATIONS_MAX + 1);
    } catch (IOException e) {
      return 0;
    }
  }

  private Optional<List<Destination>> readMapping(Section destination) {
    List<String> kinds = KINDS.stream().filter(key -> destination.entry(key).isPresent()).toList();
    List<String> rest =
        WEBHOOK_KEYS.stream().filter(key -> destination.entry(key).isPresent()).toList();
    if (kinds.size() != 1) {
      destination.reportError(
          destination.origin(),
          destination.name()
              + ": "
              + (kinds.isEmpty() ? "missing destination" : "more than one destination")
              + "; give one of "
              + String.join(", ", KINDS));
      destination.finish();
      return Optional.empty();
    }
    String kind = kinds.getFirst();
    if (!kind.equals("webhook") && !rest.isEmpty()) {
      destination.reportError(
          destination.origin(),
          destination.name(rest.getFirst())
              + ": only valid for a webhook; remove it or add webhook");
    }
    Optional<List<Destination>> found =
        switch (kind) {
          case "webhook" -> webhook(destination);
          // Conflicts with the swarm's own topics are checked later, when all settings are known.
          case "topic" ->
              destination
                  .parse(kind, ValueReader::nonBlank)
                  .map(topic -> List.of(Destination.of(Kind.TOPIC, topic)));
          default -> program(destination, kind);
        };
    destination.finishWithValues();
    return found;
  }

  private static Optional<List<Destination>> program(Section destination, String key) {
    String method = key.equals(Destination.MAIL) ? key : "";
    return destination
        .parse(key, text -> Decoding.map(CommandLine.parse(text), line -> text))
        .map(command ->
            List.of(new Destination(Kind.PROGRAM, command, method, new TreeMap<>(), "")));
  }

  private Optional<List<Destination>> webhook(Section destination) {
    Optional<List<Destination>> addresses = destination.parse("webhook", this::webAddress);
    SortedMap<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    destination.section("headers").ifPresent(section -> headers(section, headers));
    String type = headers.getOrDefault("Content-Type", "");
    String template = destination.parse("template", text -> template(text, type)).orElse("");
    String method = destination.parse("method", AlertSettingReader::method).orElse("");
    if (method.equals("GET") && !template.isEmpty()) {
      destination.reportError(
          destination.origin(),
          destination.name("template") + ": a GET request has no body; write method: POST");
    }
    return addresses.map(some ->
        some.stream()
            .map(to -> new Destination(Kind.URL, to.address(), method, headers, template))
            .toList());
  }

  private Decoded<List<Destination>> webAddress(String text) {
    return text.startsWith(Destination.FILE) || UrlReader.isHttpUrl(text)
        ? address(text)
        : new Decoded.Rejected<>(
            "must begin with https://, http:// or file:/; give other addresses without `webhook`");
  }

  private static Decoded<String> template(String text, String contentType) {
    if (text.length() > TEMPLATE_CHARACTERS_MAX) {
      return new Decoded.Rejected<>(
          "must have at most " + TEMPLATE_CHARACTERS_MAX + " characters; shorten it");
    }
    return Decoding.acceptUnless(Template.bodyError(text, contentType), text);
  }

  private static Decoded<String> method(String text) {
    String method = text.toUpperCase(Locale.ROOT);
    return METHODS.contains(method)
        ? new Decoded.Accepted<>(method)
        : new Decoded.Rejected<>(
            "must be one of " + String.join(", ", METHODS) + "; write one of these words");
  }

  private void headers(Section section, SortedMap<String, String> headers) {
    for (Yaml.Entry entry : section.entries()) {
      String name = entry.key();
      if (!HEADER_NAME.matcher(name).matches()
          || RESERVED_HEADERS.contains(name.toLowerCase(Locale.ROOT))) {
        section.reportError(
            entry.at(),
            section.name() + ": " + Wording.quote(name) + " is not an allowed header; remove it");
      } else {
        section
            .value(section.name(name), entry.value(), this::header)
            .ifPresent(value -> headers.put(name, value.value()));
      }
    }
  }

  private Decoded<String> header(String text) {
    if (text.startsWith(Destination.FILE)) {
      return Decoding.map(UrlReader.file(text, paths), path -> AddressFile.address(path, 1));
    }
    if (text.length() <= HEADER_CHARACTERS_MAX && text.chars().allMatch(c -> c >= ' ' && c < 127)) {
      return Decoding.acceptUnless(Template.headerError(text), text);
    }
    return new Decoded.Rejected<>(
        "must be one line of at most " + HEADER_CHARACTERS_MAX + " ASCII characters; change it");
  }
}
