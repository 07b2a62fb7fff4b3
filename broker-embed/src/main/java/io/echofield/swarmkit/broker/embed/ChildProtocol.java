package io.echofield.swarmkit.broker.embed;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.echofield.swarmkit.broker.BrokerAccess;
import io.echofield.swarmkit.broker.BrokerEndpoints;
import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.broker.BrokerException.Reason;
import io.echofield.swarmkit.broker.BrokerSettings;
import io.echofield.swarmkit.broker.BrokerSettings.Anonymous;
import io.echofield.swarmkit.broker.MissedMessages;
import io.echofield.swarmkit.broker.TlsListener;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The protocol between the agent and its broker child over the child's standard input and output.
 *
 * <p>The agent sends the settings once, then commands: {@link #ADMIT} with a new table of accounts,
 * or {@link #STOP} for a clean stop. The end of the stream means that the agent is gone. The child
 * sends lines {@code awaits STEP} during its start, then one {@code ready HOST PORT PID TLS_PORT}
 * or {@code failed REASON MESSAGE}, {@code closed DETAILS} when it closes a connection, {@code
 * dropped ACCOUNT CAUSE TOPIC}, {@code unknown NODE ADMITTED}, and {@code missed CLIENT OTHER
 * TOO_LARGE TOPIC}. All other lines are log output. Both sides always have the same version.
 */
final class ChildProtocol {
  static final int STOP = 'S';
  static final int ADMIT = 'A';

  // The child answers each of these with a line `answer NUMBER`, in their order.
  static final int LEAVE = 'L';
  static final int DISCONNECT_DEVICES = 'D';

  private static final String ANSWER_PREFIX = "swarmkit-broker answer ";
  private static final String AWAITS_PREFIX = "swarmkit-broker awaits ";
  private static final String CLOSED_PREFIX = "swarmkit-broker closed ";
  private static final String DROPPED_PREFIX = "swarmkit-broker dropped ";
  private static final String MISSED_PREFIX = "swarmkit-broker missed ";
  private static final String UNKNOWN_PREFIX = "swarmkit-broker unknown ";
  private static final String READY_PREFIX = "swarmkit-broker ready ";
  private static final String NO_PORT = "-";
  private static final String FAILED_PREFIX = "swarmkit-broker failed ";

  private ChildProtocol() {}

  static byte[] encode(BrokerSettings settings) {
    return toBytes(out -> {
      out.writeUTF(settings.bind());
      out.writeShort(settings.port());
      out.writeUTF(settings.folder().toString());
      out.writeUTF(settings.topicRoot());
      out.writeUTF(settings.anonymous().name());
      out.writeBoolean(settings.insecure());
      out.writeBoolean(settings.tls().isPresent());
      if (settings.tls().isPresent()) {
        TlsListener tls = settings.tls().get();
        out.writeUTF(tls.bind());
        out.writeShort(tls.port());
        out.writeUTF(tls.keyStore().toString());
        out.writeUTF(tls.password());
      }
      AccessCodec.write(out, settings.access());
    });
  }

  /**
   * Reads exactly the bytes that {@link #encode} wrote.
   *
   * @throws IOException if the stream ends early
   */
  static BrokerSettings decode(InputStream stream) throws IOException {
    DataInputStream in = new DataInputStream(stream);
    String bind = in.readUTF();
    int port = in.readUnsignedShort();
    Path folder = Path.of(in.readUTF());
    String topicRoot = in.readUTF();
    Anonymous anonymous = Anonymous.valueOf(in.readUTF());
    boolean insecure = in.readBoolean();
    Optional<TlsListener> tls =
        in.readBoolean()
            ? Optional.of(
                new TlsListener(
                    in.readUTF(), in.readUnsignedShort(), Path.of(in.readUTF()), in.readUTF()))
            : Optional.empty();
    return new BrokerSettings(
        bind, port, folder, topicRoot, anonymous, tls, insecure, AccessCodec.read(in));
  }

  /** Encodes the command that replaces the account table. */
  static byte[] encodeAdmit(BrokerAccess access) {
    return toBytes(out -> {
      out.writeByte(ADMIT);
      AccessCodec.write(out, access);
    });
  }

  static byte[] encodeLeave(String clientId) {
    return toBytes(out -> {
      out.writeByte(LEAVE);
      out.writeUTF(clientId);
    });
  }

  /** Reads the client ID that follows {@link #LEAVE}. */
  static String decodeClientId(InputStream stream) throws IOException {
    return new DataInputStream(stream).readUTF();
  }

  static byte[] encodeAnswer(long number) {
    return line(ANSWER_PREFIX + number);
  }

  /** Returns the number of an {@code answer} line; empty for any other line. */
  static Optional<Long> parseAnswer(String line) {
    return line.startsWith(ANSWER_PREFIX)
        ? Optional.of(Long.valueOf(line.substring(ANSWER_PREFIX.length())))
        : Optional.empty();
  }

  /** Reads the table that follows {@link #ADMIT}. */
  static BrokerAccess decodeAccess(InputStream stream) throws IOException {
    return AccessCodec.read(new DataInputStream(stream));
  }

  /** Encodes a line that describes what a starting broker is waiting for. */
  static byte[] encodeAwaits(String step) {
    return line(AWAITS_PREFIX + step);
  }

  /** Encodes a line from {@link DisconnectLog}. */
  static byte[] encodeClosed(String details) {
    return line(CLOSED_PREFIX + details);
  }

  static byte[] encodeDropped(DroppedTopic dropped) {
    return line(
        DROPPED_PREFIX
            + String.join(" ", dropped.account(), dropped.cause().name(), dropped.topic()));
  }

  static byte[] encodeMissed(String clientId, MissedMessages missed) {
    String topic = DisconnectLog.sanitise(missed.topic());
    return line(
        MISSED_PREFIX
            + String.join(" ", clientId, "" + missed.other(), "" + missed.tooLarge(), topic));
  }

  static byte[] encodeUnknown(String node, boolean admitted) {
    return line(UNKNOWN_PREFIX + node + " " + admitted);
  }

  /** Returns the name in an {@code unknown} line and whether it was admitted; empty for others. */
  static Optional<Map.Entry<String, Boolean>> parseUnknown(String line) {
    if (!line.startsWith(UNKNOWN_PREFIX)) {
      return Optional.empty();
    }
    String[] words = line.substring(UNKNOWN_PREFIX.length()).split(" ", 2);
    return Optional.of(Map.entry(words[0], Boolean.valueOf(words[1])));
  }

  static byte[] encodeReady(BrokerEndpoints endpoints) {
    String tlsPort = endpoints.tlsPort().map(String::valueOf).orElse(NO_PORT);
    return line(
        READY_PREFIX
            + String.join(
                " ", endpoints.host(), "" + endpoints.port(), "" + endpoints.pid(), tlsPort));
  }

  static byte[] encodeFailed(BrokerException failure) {
    return line(
        FAILED_PREFIX
            + failure.reason()
            + " "
            + failure.getMessage().lines().findFirst().orElse(""));
  }

  /** Returns the details of a {@code closed} line; empty for any other line. */
  static Optional<String> parseClosed(String line) {
    return line.startsWith(CLOSED_PREFIX)
        ? Optional.of(line.substring(CLOSED_PREFIX.length()))
        : Optional.empty();
  }

  /** Returns the content of a {@code dropped} line; empty for any other line. */
  static Optional<DroppedTopic> parseDropped(String line) {
    if (!line.startsWith(DROPPED_PREFIX)) {
      return Optional.empty();
    }
    String[] words = line.substring(DROPPED_PREFIX.length()).split(" ", 3);
    return Optional.of(new DroppedTopic(words[0], DroppedTopic.Cause.valueOf(words[1]), words[2]));
  }

  /** Returns the client ID and content of a {@code missed} line; empty for any other line. */
  static Optional<Map.Entry<String, MissedMessages>> parseMissed(String line) {
    if (!line.startsWith(MISSED_PREFIX)) {
      return Optional.empty();
    }
    String[] words = line.substring(MISSED_PREFIX.length()).split(" ", 4);
    return Optional.of(
        Map.entry(
            words[0],
            new MissedMessages(Long.parseLong(words[1]), Long.parseLong(words[2]), words[3])));
  }

  /** Returns the startup step of an {@code awaits} line; empty for any other line. */
  static Optional<String> parseAwaits(String line) {
    return line.startsWith(AWAITS_PREFIX)
        ? Optional.of(line.substring(AWAITS_PREFIX.length()))
        : Optional.empty();
  }

  /** Returns the endpoints of a {@code ready} line; empty for any other line. */
  static Optional<BrokerEndpoints> parseReady(String line) {
    if (!line.startsWith(READY_PREFIX)) {
      return Optional.empty();
    }
    String[] words = line.substring(READY_PREFIX.length()).split(" ", 4);
    Optional<Integer> tlsPort =
        Optional.of(words[3]).filter(word -> !word.equals(NO_PORT)).map(Integer::valueOf);
    return Optional.of(
        new BrokerEndpoints(
            words[0], Integer.parseInt(words[1]), Long.parseLong(words[2]), tlsPort));
  }

  /** Returns the error of a {@code failed} line; empty for any other line. */
  static Optional<BrokerException> parseFailed(String line) {
    if (!line.startsWith(FAILED_PREFIX)) {
      return Optional.empty();
    }
    String[] words = line.substring(FAILED_PREFIX.length()).split(" ", 2);
    return Optional.of(new BrokerException(Reason.valueOf(words[0]), words[1]));
  }

  private interface Encoder {
    void writeTo(DataOutputStream out) throws IOException;
  }

  private static byte[] toBytes(Encoder encoder) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      encoder.writeTo(out);
    } catch (IOException e) {
      // Writing to memory fails only for a text longer than 64 KiB.
      throw new IllegalArgumentException("broker settings are too long", e);
    }
    return bytes.toByteArray();
  }

  private static byte[] line(String text) {
    return (text + "\n").getBytes(UTF_8);
  }
}
