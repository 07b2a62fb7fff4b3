package io.echofield.swarmkit.app.settings.checks;

import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.app.settings.yaml.Section;
import io.echofield.swarmkit.app.settings.yaml.Yaml;
import io.echofield.swarmkit.check.host.LocalService;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.check.host.ServiceProbe;
import io.echofield.swarmkit.check.host.Target;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.setting.ValueReader;
import io.echofield.swarmkit.setting.Wording;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a service check and its liveness probe. */
final class ServiceForms {
  static final long SPAN_MILLIS_MIN = 1_000;

  /**
   * Maximum value of {@code within}. A log that is written less often cannot reveal a failure in
   * time.
   */
  static final long WITHIN_MILLIS_MAX = 31 * 86_400_000L;

  private static final long START_MILLIS_MAX = 3_600_000;

  /** A percent-encoded asterisk, which hides a wildcard from the path parser. */
  private static final String ESCAPED_WILDCARD = "%2A";

  private static final Pattern WITHIN = Pattern.compile("(?s)(.+?)(?<!\\s)\\s++within\\s++(.+)");

  private final Function<String, Decoded<Path>> paths;

  ServiceForms(Function<String, Decoded<Path>> paths) {
    this.paths = paths;
  }

  /** Reads the short form: a liveness probe for the service with the same name as the check. */
  Optional<NamedCheck.Subject> readShortForm(Section section, Yaml.Entry entry) {
    return section
        .value(section.name(entry.key()), entry.value(), this::parseProbe)
        .map(probe -> new LocalService(entry.key(), probe.value(), LocalService.START_MILLIS));
  }

  /** Reads the long form: a mapping with keys such as {@code url} or {@code log}. */
  Optional<NamedCheck.Subject> readLongForm(String key, Section keys) {
    String name = keys.parse("name", ServiceForms::name).orElse(key);
    Optional<SourcedValue<ServiceProbe>> url = keys.value("url", ServiceForms::parseNetworkProbe);
    Optional<SourcedValue<Path>> log = keys.value("log", this::parsePathPattern);
    Optional<SourcedValue<Long>> within =
        keys.duration("within", SPAN_MILLIS_MIN, WITHIN_MILLIS_MAX);
    long start =
        keys.duration("start", 0, START_MILLIS_MAX)
            .map(SourcedValue::value)
            .orElse(LocalService.START_MILLIS);
    if (keys.entry("log").isPresent() != keys.entry("within").isPresent()
        || (log.isPresent() && url.isPresent())) {
      keys.reportError(
          keys.origin(),
          keys.name() + ": set either `url`, or both `log` and `within`, or none of these");
      return Optional.empty();
    }
    ServiceProbe probe = url.map(SourcedValue::value).orElseGet(ServiceProbe.Running::new);
    if (log.isPresent() && within.isPresent()) {
      probe = new ServiceProbe.WrittenFile(log.get().value(), within.get().value());
    }
    return Optional.of(new LocalService(name, probe, start));
  }

  private static Decoded<String> name(String text) {
    return LocalService.isLegalName(text)
        ? new Decoded.Accepted<>(text)
        : new Decoded.Rejected<>(
            "must be the name of a unit, an init script or a container, not "
                + Wording.quote(text)
                + "; write it without a path");
  }

  private Decoded<ServiceProbe> parseProbe(String text) {
    if (text.equals("running")) {
      return new Decoded.Accepted<>(new ServiceProbe.Running());
    }
    Matcher within = WITHIN.matcher(text.strip());
    if (!within.matches()) {
      return parseNetworkProbe(text);
    }
    return Decoding.flatMap(
        ValueReader.duration(within.group(2), SPAN_MILLIS_MIN, WITHIN_MILLIS_MAX),
        span ->
            Decoding.map(
                parsePathPattern(within.group(1)),
                path -> new ServiceProbe.WrittenFile(path, span)));
  }

  /** Parses a path that, unlike other paths, may contain wildcards. */
  private Decoded<Path> parsePathPattern(String text) {
    return paths
        .apply(text.replace("*", ESCAPED_WILDCARD))
        .fold(
            path -> new Decoded.Accepted<>(Path.of(path.toString().replace(ESCAPED_WILDCARD, "*"))),
            reason -> new Decoded.Rejected<>(reason.replace(ESCAPED_WILDCARD, "*")));
  }

  private static Decoded<ServiceProbe> parseNetworkProbe(String text) {
    if (Target.parse(text) instanceof Decoded.Accepted<Target> target
        && target.value().port() > 0) {
      return new Decoded.Accepted<>(new ServiceProbe.Answer(target.value()));
    }
    return new Decoded.Rejected<>(
        "must be a liveness probe, not "
            + Wording.quote(text)
            + "; write running, http://HOST:PORT/PATH, tcp://HOST:PORT or FILE within 10m");
  }
}
