package io.echofield.swarmkit.app.settings.checks;

import io.echofield.swarmkit.app.settings.yaml.Section;
import io.echofield.swarmkit.broker.ToolRules;
import io.echofield.swarmkit.check.host.MqttSensor;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.check.host.SensorLimits;
import io.echofield.swarmkit.check.host.SensorTopic;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.setting.BrokerAddress;
import io.echofield.swarmkit.setting.ValueReader;
import io.echofield.swarmkit.setting.Wording;
import io.echofield.swarmkit.wire.HealthJson;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads an {@code mqtt} check. */
final class SensorForms {
  private static final Pattern SHORT_FORM =
      Pattern.compile("(\\S++)(?:\\s++field\\s++(\\S++))?(?:\\s++within\\s++(.+))?");
  private static final Pattern TOPIC = Pattern.compile("[^\\p{C}+#]+");
  private static final Pattern FIELD = Pattern.compile("[^\\p{C}]{1,128}");

  /** The names that built-in readings, or their short forms in rules, already have. */
  private static final Pattern BUILT_IN_NAME =
      Pattern.compile(
          "(battery|cpu|mem|swap|heap|ledger_disk)_pct|(disk|store|repairs?)_.*|cpu|ram|swap|load1|temp_c"
              + "|carried|charger|undervoltage|pause|unplanned_stop|clock_off_min|duplicate_node|(heap|ledger_disk)_full");

  /** The endings by which nodes recognise the state of a check, a disk or a schedule. */
  private static final Pattern RESERVED_ENDING =
      Pattern.compile(
          "_(up|starting|stopped|waits|slow|pause|check_failed|free_pct|files_lost"
              + "|last_run|next_run|bad_runs|left_out)$");

  private SensorForms() {}

  /** Returns why a check's name cannot also be the name of its value. */
  static Optional<String> nameError(String name) {
    if (BUILT_IN_NAME.matcher(name).matches() || HealthJson.isReservedField(name)) {
      return Optional.of("this name is reserved for a built-in reading; choose another");
    }
    return RESERVED_ENDING
        .matcher(name)
        .results()
        .findFirst()
        .map(ending -> "names that end in " + ending.group() + " are reserved; choose another");
  }

  /** Parses {@code TOPIC [field FIELD] [within SPAN]}. */
  static Decoded<NamedCheck.Subject> parseShortForm(String text) {
    Matcher form = SHORT_FORM.matcher(text.strip());
    if (!form.matches()) {
      return ValueReader.refused(
          "TOPIC [field FIELD] [within 10m], not " + Wording.quote(text),
          "for a topic with spaces, a broker or limits, write {topic: TOPIC, within: 10m}");
    }
    Decoded<SensorTopic> source =
        Decoding.flatMap(
            topic(form.group(1), true),
            topic ->
                Decoding.map(
                    optional(form.group(2), SensorForms::field),
                    field -> new SensorTopic(Optional.empty(), topic, field)));
    Decoded<Optional<Long>> within = optional(form.group(3), SensorForms::within);
    return Decoding.flatMap(
        source,
        topic ->
            Decoding.map(
                within, span -> new MqttSensor(topic, span, SensorLimits.NONE, Optional.empty())));
  }

  static Optional<NamedCheck.Subject> readLongForm(Section keys) {
    Optional<BrokerAddress> broker = keys.parse("broker", BrokerAddress::parse);
    Optional<String> field = keys.parse("field", SensorForms::field);
    Optional<Long> within = keys.parse("within", SensorForms::within);
    Optional<String> unit = keys.parse("unit", SensorForms::unit);
    SensorLimits limits = SensorLimitsReader.read(keys);
    return SubjectForms.require(
            keys, "topic", keys.value("topic", text -> topic(text, broker.isEmpty())))
        .map(topic -> new MqttSensor(new SensorTopic(broker, topic, field), within, limits, unit));
  }

  private static <T> Decoded<Optional<T>> optional(
      String textOrNull, Function<String, Decoded<T>> parser) {
    return textOrNull == null
        ? new Decoded.Accepted<>(Optional.empty())
        : Decoding.map(parser.apply(textOrNull), Optional::of);
  }

  private static Decoded<String> topic(String text, boolean isEmbedded) {
    if (text.contains("://")) {
      return ValueReader.refused(
          "a topic, not an address", "write {topic: sensors/tank, broker: \"mqtt://127.0.0.1\"}");
    } else if (text.length() > ToolRules.FILTER_CHARACTERS_MAX) {
      return ValueReader.refused(
          "a topic of at most " + ToolRules.FILTER_CHARACTERS_MAX + " characters", "shorten it");
    } else if (isEmbedded && text.startsWith("$")) {
      return ValueReader.refused(
          "a topic without a leading $ on the embedded broker", "name another broker");
    } else if (text.contains(" within ")) {
      return ValueReader.refused("a topic alone", "write {topic: sensors/tank, within: 10m}");
    }
    return ValueReader.matching(
        text, TOPIC, "one topic, without + or #", "write it like sensors/tank");
  }

  /** Also accepts the forms of jq and JSONPath, such as {@code $.Power[0]}. */
  private static Decoded<String> field(String text) {
    String dotted = text.replaceAll("\\[([0-9]{1,5})]", ".$1").replaceFirst("^\\$?\\.", "");
    return ValueReader.matching(
        dotted, FIELD, "a field of a JSON payload", "write it like ENERGY.Power");
  }

  private static Decoded<Long> within(String text) {
    return ValueReader.duration(text, ServiceForms.SPAN_MILLIS_MIN, ServiceForms.WITHIN_MILLIS_MAX);
  }

  private static Decoded<String> unit(String text) {
    return Reading.isLegalUnit(text)
        ? new Decoded.Accepted<>(text)
        : ValueReader.refused(
            "a unit of up to 12 characters, without commas or quotes", "write it like hPa or m/s");
  }
}
