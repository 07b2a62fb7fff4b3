package io.echofield.swarmkit.wire;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.node.event.HealthDocument;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The flat JSON on the health topic, for people and standard tools. Nodes base no decisions on it;
 * a will is at most a hint.
 *
 * <p>One object, UTF-8, no spaces, no line end. The order of fields is fixed; readings that were
 * not taken are omitted; readings unknown to this class follow by name. Numbers are plain decimals
 * without trailing zeros. Stateless.
 */
public final class HealthJson {
  /**
   * Maximum size of a document that is parsed, for example by {@link #offlineHint}. Larger ones are
   * ignored.
   */
  static final int HINT_BYTES_MAX = 4_096;

  /** Follows a reading's name in the field with its {@link Reading#unit}. */
  public static final String UNIT_SUFFIX = "-unit";

  private static final int VERSION = 1;

  /** The JSON field that names the gateway reporting on another node. */
  private static final String VIA_FIELD = "via";

  private static final long SESSION_MAX = 0xffff_ffffL;

  /** The standard readings, most important first. */
  private static final List<String> STANDARD_READINGS =
      List.of("disk_pct", "mem_pct", "load1", "temp_c", "battery_pct");

  /** Reserved field names. Readings with these names are omitted to avoid duplicate JSON keys. */
  private static final Set<String> RESERVED_FIELDS =
      Set.of(
          "v",
          "node",
          "ts",
          "state",
          "score",
          "outbox",
          "peers",
          "tasks_open",
          "ledger",
          "uptime_s",
          "session",
          "version",
          VIA_FIELD);

  private static final JsonFactory JSON = new JsonFactory();

  private HealthJson() {}

  /** Whether the document uses this name itself, and so omits a reading that has it. */
  public static boolean isReservedField(String name) {
    return RESERVED_FIELDS.contains(name);
  }

  /** A hint, from a node's MQTT will or shutdown notice, that it is offline. */
  public record OfflineHint(NodeId node, long session) {}

  /**
   * The report of a gateway about another node.
   *
   * @param wallMillis time of the newest report that the gateway had
   * @param session the node's session; 0 if the document has none
   */
  public record GatewayReport(
      NodeId node, NodeId via, long wallMillis, boolean offline, long session) {}

  /**
   * Returns the JSON document for a health report.
   *
   * @param version this node's software version; omitted if empty
   */
  public static Bytes report(NodeId node, HealthReport report, long session, String version) {
    return report(node, report, session, version, Optional.empty());
  }

  /** Returns the health document that this gateway publishes for another node. */
  public static Bytes reportVia(
      NodeId gateway, NodeId node, HealthReport report, long session, String version) {
    return report(node, report, session, version, Optional.of(gateway));
  }

  private static Bytes report(
      NodeId node, HealthReport report, long session, String version, Optional<NodeId> via) {
    Map<String, BigDecimal> readings = new TreeMap<>();
    for (Reading reading : report.readings()) {
      if (!RESERVED_FIELDS.contains(reading.name())) {
        readings.put(reading.name(), BigDecimal.valueOf(reading.milli(), 3));
      }
    }
    return write(
        node,
        report.time().wallMillis(),
        report.state(),
        report.score(),
        json -> {
          for (String name : STANDARD_READINGS) {
            writeNumber(json, name, readings.remove(name));
          }
          json.writeNumberField("outbox", report.outbox());
          json.writeNumberField("peers", report.peers());
          json.writeNumberField("tasks_open", report.tasksOpen());
          json.writeStringField(
              "ledger", HexFormat.of().toHexDigits((int) (report.ledgerPrefix() >>> 32)));
          json.writeNumberField("uptime_s", report.uptimeSeconds());
          json.writeNumberField("session", session);
          if (!version.isEmpty()) {
            json.writeStringField("version", version);
          }
          if (via.isPresent()) {
            json.writeStringField(VIA_FIELD, via.get().text());
          }
          for (Map.Entry<String, BigDecimal> other : readings.entrySet()) {
            writeNumber(json, other.getKey(), other.getValue());
          }
          for (Reading reading : report.readings()) {
            if (reading.unit().isPresent()) {
              json.writeStringField(reading.name() + UNIT_SUFFIX, reading.unit().get());
            }
          }
        });
  }

  /**
   * Drops trailing fields until the document fits the size limit, since a document too large for
   * the link would not arrive at all. Returns it unchanged if no field can be dropped.
   */
  public static Bytes truncate(Bytes document, int bytesMax) {
    if (document.size() <= bytesMax) {
      return document;
    }
    byte[] bytes = document.toArray();
    // JSON strings escape quotes with a backslash, so a comma and a quote always separate fields.
    for (int end = bytesMax - 1; end > 0; end--) {
      if (bytes[end] == ',' && bytes[end + 1] == '"') {
        bytes[end] = '}';
        return Bytes.copyOf(bytes, 0, end + 1);
      }
    }
    return document;
  }

  /**
   * Returns the document of an offline node. A broker receives it when the node connects, and
   * publishes it when that connection is lost.
   *
   * @param wallMillis when the node connected, milliseconds since 1970
   */
  public static Bytes offline(NodeId node, long session, long wallMillis) {
    return write(
        node,
        wallMillis,
        HealthState.OFFLINE,
        0,
        json -> json.writeNumberField("session", session));
  }

  /**
   * Returns the offline document that a gateway publishes for an unreachable node. It has no
   * session, so that no node mistakes it for a will.
   *
   * @param wallMillis time of the last report, in epoch milliseconds
   */
  public static Bytes offlineVia(NodeId gateway, NodeId node, long wallMillis) {
    return write(
        node,
        wallMillis,
        HealthState.OFFLINE,
        0,
        json -> json.writeStringField(VIA_FIELD, gateway.text()));
  }

  /**
   * Returns the node that a document reports as offline; empty for any other document. Unknown
   * fields do not matter.
   */
  public static Optional<OfflineHint> offlineHint(Bytes json) {
    return read(json)
        .filter(fields -> fields.state().equals(HealthState.OFFLINE.word()))
        .filter(fields -> fields.session() >= 1 && fields.session() <= SESSION_MAX)
        .map(fields -> new OfflineHint(new NodeId(fields.node()), fields.session()));
  }

  /** Returns a gateway's report about another node; empty for any other document. */
  public static Optional<GatewayReport> via(Bytes json) {
    return read(json)
        .filter(fields -> NodeId.isLegal(fields.via()))
        .flatMap(fields ->
            wallMillis(fields.ts())
                .map(millis ->
                    new GatewayReport(
                        new NodeId(fields.node()),
                        new NodeId(fields.via()),
                        millis,
                        fields.state().equals(HealthState.OFFLINE.word()),
                        fields.session())));
  }

  /** Parses a health document about the given node, from any publisher; empty for anything else. */
  public static Optional<HealthDocument> document(NodeId node, Bytes json) {
    return read(json)
        .filter(fields -> fields.node().equals(node.text()))
        .flatMap(HealthJson::document);
  }

  private static Optional<HealthDocument> document(ParsedFields fields) {
    Optional<NodeId> via = Optional.of(fields.via()).filter(NodeId::isLegal).map(NodeId::new);
    return Stream.of(HealthState.values())
        .filter(state -> state.word().equals(fields.state()))
        .findFirst()
        .flatMap(
            state -> wallMillis(fields.ts()).map(millis -> HealthDocument.of(via, millis, state)));
  }

  private static Optional<Long> wallMillis(String ts) {
    try {
      return Optional.of(Instant.parse(ts).toEpochMilli());
    } catch (DateTimeParseException | ArithmeticException e) {
      return Optional.empty();
    }
  }

  /** The parsed fields of a health document. Missing ones are empty or 0. */
  private record ParsedFields(String node, String state, String ts, String via, long session) {}

  /** Reads a document; empty if it is too long or not an object about a node. */
  private static Optional<ParsedFields> read(Bytes json) {
    if (json.size() > HINT_BYTES_MAX) {
      return Optional.empty();
    }
    try (JsonParser parser = JSON.createParser(json.toArray())) {
      return read(parser);
    } catch (IOException e) {
      // Anyone may publish on this topic, so ignore invalid JSON.
      return Optional.empty();
    }
  }

  private static Optional<ParsedFields> read(JsonParser parser) throws IOException {
    if (parser.nextToken() != JsonToken.START_OBJECT) {
      return Optional.empty();
    }
    Map<String, String> texts = new TreeMap<>();
    long session = 0;
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      String field = parser.currentName();
      JsonToken value = parser.nextToken();
      if (value == JsonToken.VALUE_STRING && RESERVED_FIELDS.contains(field)) {
        texts.put(field, parser.getText());
      } else if (value == JsonToken.VALUE_NUMBER_INT && field.equals("session")) {
        session = parser.getLongValue();
      } else {
        parser.skipChildren();
      }
    }
    boolean complete = parser.currentToken() == JsonToken.END_OBJECT && parser.nextToken() == null;
    String node = texts.getOrDefault("node", "");
    return complete && NodeId.isLegal(node)
        ? Optional.of(
            new ParsedFields(
                node,
                texts.getOrDefault("state", ""),
                texts.getOrDefault("ts", ""),
                texts.getOrDefault(VIA_FIELD, ""),
                session))
        : Optional.empty();
  }

  private static void writeNumber(JsonGenerator json, String name, BigDecimal value)
      throws IOException {
    if (value != null) {
      json.writeFieldName(name);
      json.writeNumber(value.stripTrailingZeros().toPlainString());
    }
  }

  /** Writes the fields of one object. */
  private interface FieldWriter {
    void writeTo(JsonGenerator json) throws IOException;
  }

  /** Returns a document with the common leading fields, followed by the given ones. */
  private static Bytes write(
      NodeId node, long wallMillis, HealthState state, int score, FieldWriter extraFields) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator json = JSON.createGenerator(bytes)) {
      json.writeStartObject();
      json.writeNumberField("v", VERSION);
      json.writeStringField("node", node.text());
      json.writeStringField(
          "ts", Instant.ofEpochMilli(wallMillis).truncatedTo(ChronoUnit.SECONDS).toString());
      json.writeStringField("state", state.word());
      json.writeNumberField("score", score);
      extraFields.writeTo(json);
      json.writeEndObject();
    } catch (IOException e) {
      throw new IllegalStateException("unexpected I/O error on a byte array", e);
    }
    return Bytes.copyOf(bytes.toByteArray());
  }
}
