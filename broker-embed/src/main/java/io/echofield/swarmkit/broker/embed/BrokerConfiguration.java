package io.echofield.swarmkit.broker.embed;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.broker.BrokerException.Reason;
import io.echofield.swarmkit.broker.TlsListener;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/**
 * The broker's configuration file as a sorted map from element path to text, without the root
 * element.
 *
 * <p>If the broker cannot read the file, it listens on all addresses. So {@link #write} reads the
 * file back to verify it.
 */
final class BrokerConfiguration {
  private static final String ROOT = "hivemq";

  /** Separates the texts of an element that is repeated. XML cannot contain this character. */
  private static final String VALUE_SEPARATOR = "\0";

  /**
   * TLS cipher suites in order of preference. Without the optimising compiler, Java does not use
   * the CPU's AES instructions, and ChaCha20 takes a third of the time.
   */
  private static final String CIPHER_SUITES =
      String.join(
          VALUE_SEPARATOR,
          "TLS_CHACHA20_POLY1305_SHA256",
          "TLS_AES_128_GCM_SHA256",
          "TLS_AES_256_GCM_SHA384",
          "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
          "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
          "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
          "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
          "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384");

  private BrokerConfiguration() {}

  /** Returns the configuration with one plain listener and the limits in {@link BrokerLimits}. */
  static NavigableMap<String, String> values(String bind, int port) {
    NavigableMap<String, String> values = new TreeMap<>();
    values.put("listeners/tcp-listener/bind-address", bind);
    values.put("listeners/tcp-listener/port", text(port));
    values.put("mqtt/keep-alive/allow-unlimited", "false");
    values.put("mqtt/keep-alive/max-keep-alive", text(BrokerLimits.KEEP_ALIVE_SECONDS_MAX));
    values.put("mqtt/packets/max-packet-size", text(BrokerLimits.PACKET_BYTES_MAX));
    values.put("mqtt/queued-messages/max-queue-size", text(BrokerLimits.QUEUE_MESSAGES_MAX));
    values.put("mqtt/queued-messages/strategy", "discard-oldest");
    values.put("mqtt/receive-maximum/server-receive-maximum", text(BrokerLimits.RECEIVE_MAXIMUM));
    values.put("mqtt/session-expiry/max-interval", text(BrokerLimits.SESSION_EXPIRY_SECONDS_MAX));
    values.put("mqtt/shared-subscriptions/enabled", "false");
    values.put("mqtt/topic-alias/max-per-client", text(BrokerLimits.TOPIC_ALIASES_MAX));
    values.put(
        "restrictions/incoming-bandwidth-throttling",
        text(BrokerLimits.INCOMING_BYTES_PER_SECOND_MAX));
    values.put("restrictions/max-client-id-length", text(clientIdCharactersMax()));
    values.put("restrictions/max-connections", text(BrokerLimits.CONNECTIONS_MAX));
    values.put("restrictions/max-topic-length", text(BrokerLimits.TOPIC_CHARACTERS_MAX));
    values.put("restrictions/no-connect-idle-timeout", text(BrokerLimits.CONNECT_TIMEOUT_MILLIS));
    values.put("anonymous-usage-statistics/enabled", "false");
    values.put("persistence/mode", "file");
    return values;
  }

  static void storeNothing(NavigableMap<String, String> values) {
    values.put("persistence/mode", "in-memory");
  }

  /**
   * Adds the TLS listener for other machines.
   *
   * @param bind the IP address to listen on
   */
  static void addTls(NavigableMap<String, String> values, String bind, TlsListener tls) {
    String listener = "listeners/tls-tcp-listener/";
    values.put(listener + "bind-address", bind);
    values.put(listener + "port", text(tls.port()));
    values.put(listener + "tls/cipher-suites/cipher-suite", CIPHER_SUITES);
    values.put(listener + "tls/handshake-timeout", text(BrokerLimits.CONNECT_TIMEOUT_MILLIS));
    values.put(listener + "tls/keystore/path", tls.keyStore().toString());
    values.put(listener + "tls/keystore/password", tls.password());
    values.put(listener + "tls/keystore/private-key-password", tls.password());
  }

  /**
   * Writes the file with owner-only permissions, then verifies it with a separate parser.
   *
   * @throws BrokerException if the file cannot be written or fails verification
   */
  static void write(Path file, NavigableMap<String, String> values) throws BrokerException {
    try (AtomicFile draft = AtomicFile.privateBeside(file)) {
      OutputStream out = new BufferedOutputStream(draft.out());
      writeTo(out, values);
      out.flush();
      draft.commitWithoutFolderSync(file);
    } catch (IOException | XMLStreamException e) {
      throw new BrokerException(Reason.FOLDER_NOT_WRITABLE, "cannot write " + file, e);
    }
    verify(file, values);
  }

  /**
   * @throws BrokerException if the file cannot be parsed or differs in any value
   */
  static void verify(Path file, NavigableMap<String, String> values) throws BrokerException {
    NavigableMap<String, String> found;
    try {
      found = read(file);
    } catch (IOException | SAXException | ParserConfigurationException e) {
      throw new BrokerException(Reason.FAILED, "cannot read back " + file, e);
    }
    if (!found.equals(values)) {
      // Report only element names, because the values include a password.
      Set<String> differing = new TreeSet<>(found.keySet());
      differing.addAll(values.keySet());
      differing.removeIf(path -> Objects.equals(found.get(path), values.get(path)));
      throw new BrokerException(Reason.FAILED, file + " has unexpected values in " + differing);
    }
  }

  private static void writeTo(OutputStream out, NavigableMap<String, String> values)
      throws XMLStreamException {
    XMLStreamWriter writer =
        XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(out, UTF_8.name());
    writer.writeStartDocument(UTF_8.name(), "1.0");
    writer.writeStartElement(ROOT);
    writeChildren(writer, "", values);
    writer.writeEndElement();
    writer.writeEndDocument();
    writer.close();
  }

  /**
   * Writes the elements below a prefix. The paths are sorted, so the children of one element follow
   * each other.
   */
  private static void writeChildren(
      XMLStreamWriter writer, String prefix, NavigableMap<String, String> values)
      throws XMLStreamException {
    Iterator<String> paths = values.navigableKeySet().tailSet(prefix).iterator();
    String previous = null;
    while (paths.hasNext()) {
      String path = paths.next();
      if (!path.startsWith(prefix)) {
        return;
      }
      String rest = path.substring(prefix.length());
      int slash = rest.indexOf('/');
      String name = slash < 0 ? rest : rest.substring(0, slash);
      if (name.equals(previous)) {
        continue;
      }
      previous = name;
      if (slash >= 0) {
        writer.writeStartElement(name);
        writeChildren(writer, prefix + name + "/", values);
        writer.writeEndElement();
        continue;
      }
      for (String text : values.get(path).split(VALUE_SEPARATOR, -1)) {
        writer.writeStartElement(name);
        writer.writeCharacters(text);
        writer.writeEndElement();
      }
    }
  }

  private static NavigableMap<String, String> read(Path file)
      throws IOException, SAXException, ParserConfigurationException {
    DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
    factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
    factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
    var builder = factory.newDocumentBuilder();
    builder.setErrorHandler(null);
    NavigableMap<String, String> values = new TreeMap<>();
    collect(builder.parse(file.toFile()).getDocumentElement(), "", values);
    return values;
  }

  private static void collect(Element element, String path, Map<String, String> values) {
    boolean leaf = true;
    for (Node node = element.getFirstChild(); node != null; node = node.getNextSibling()) {
      if (node instanceof Element child) {
        leaf = false;
        collect(
            child, path.isEmpty() ? child.getTagName() : path + "/" + child.getTagName(), values);
      }
    }
    if (leaf) {
      values.merge(
          path, element.getTextContent(), (before, next) -> before + VALUE_SEPARATOR + next);
    }
  }

  /**
   * Returns the client ID length limit to configure. It allows for the prefix of {@link ClientIds},
   * plus one because the broker's limit is exclusive.
   */
  private static int clientIdCharactersMax() {
    return BrokerLimits.CLIENT_ID_CHARACTERS_MAX + ClientIds.PREFIX_CHARACTERS_MAX + 1;
  }

  private static String text(int value) {
    return Integer.toString(value);
  }
}
