package io.echofield.swarmkit.link.tls;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.Decoding;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/**
 * Defines which servers a link trusts and what it presents to them, and creates its TLS sockets.
 * Thread-safe.
 */
public final class Tls {
  /** Supplies the trust managers, or null for the system's CAs. */
  private interface TrustSupplier {
    TrustManager[] managers() throws IOException, GeneralSecurityException;
  }

  private interface ContextSupplier {
    SSLContext next() throws IOException, GeneralSecurityException;
  }

  /** The files with a client's certificate and key. */
  private record ClientFiles(Path certificates, Path key) {}

  private final TrustSupplier trust;
  private final ContextSupplier contexts;
  private final Optional<ClientFiles> client;
  private final Optional<String> alpn;
  private final Optional<KeyPin> pin;

  // state of the most recent connection
  private volatile Optional<ClientKey> presentedKey = Optional.empty();
  private volatile SSLSocket socket;

  private Tls(
      TrustSupplier trust,
      ContextSupplier contexts,
      Optional<ClientFiles> client,
      Optional<String> alpn,
      Optional<KeyPin> pin) {
    this.pin = pin;
    this.trust = trust;
    this.contexts = contexts;
    this.client = client;
    this.alpn = alpn;
  }

  private Tls(TrustSupplier trust, ContextSupplier contexts) {
    this(trust, contexts, Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** Trusts a certificate for the server's host name from an authority that this machine trusts. */
  public static Tls system() {
    return new Tls(() -> null, SSLContext::getDefault);
  }

  /**
   * Trusts a certificate for the server's host name from an authority in this file.
   *
   * @param file PEM; read for each connection, so that a changed file takes effect
   */
  public static Tls authorities(Path file) {
    TrustSupplier trust = () -> managers(orThrow(PemFile.certificates(file), false));
    return new Tls(trust, () -> context(null, trust.managers()));
  }

  /** Trusts every server, for a probe that sends nothing secret. Weak keys pass too. */
  public static Tls trustAll() {
    return pinned(Bytes.EMPTY); // The empty pin is a prefix of every hash.
  }

  /**
   * Trusts a server by its key, whatever names and dates its certificate contains.
   *
   * @param pin SHA-256 of the public key
   */
  public static Tls pinned(Bytes pin) {
    KeyPin check = new KeyPin(pin);
    TrustManager[] managers = {check};
    // One context for each pin, because a resumed session does not call the trust manager again.
    SSLContext context;
    try {
      context = context(null, managers);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK does not support TLS", e);
    }
    return new Tls(
        () -> managers, () -> context, Optional.empty(), Optional.empty(), Optional.of(check));
  }

  /**
   * Presents a certificate to servers that ask for one.
   *
   * @param certificates PEM file, including the CA certificates if servers need them
   * @param key PEM; both are read for each connection, so that a changed file takes effect
   */
  public Tls withClientCertificate(Path certificates, Path key) {
    return new Tls(trust, contexts, Optional.of(new ClientFiles(certificates, key)), alpn, pin);
  }

  /**
   * Returns why {@link #withClientCertificate} cannot load these files, as "problem; advice"; empty
   * if it can.
   */
  public static Optional<String> validateClientFiles(Path certificates, Path key) {
    return ClientKey.read(certificates, key).fold(good -> Optional.empty(), Optional::of);
  }

  /** Returns a copy whose sockets request this ALPN protocol, such as {@code x-amzn-mqtt-ca}. */
  public Tls withAlpn(String protocol) {
    return new Tls(trust, contexts, client, Optional.of(protocol), pin);
  }

  /**
   * Returns the context of a server that uses the key in this PKCS12 file.
   *
   * @throws UncheckedIOException if the file cannot be read or used
   */
  public static SSLContext server(Path keyStore, String password) {
    try {
      KeyStore store = keyStore(keyStore, password);
      KeyManagerFactory keys =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(store, password.toCharArray());
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), null, null);
      return context;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + keyStore + ": " + e.getMessage(), e);
    } catch (GeneralSecurityException e) {
      throw new UncheckedIOException(new IOException("cannot use " + keyStore, e));
    }
  }

  /** Reads a PKCS12 file. */
  static KeyStore keyStore(Path file, String password)
      throws IOException, GeneralSecurityException {
    try (InputStream in = Files.newInputStream(file)) {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(in, password.toCharArray());
      return store;
    }
  }

  /** Like {@link #server}, for a server that also has the inherited {@link ServerKeys}. */
  public static SSLContext serverWithAllKeys(Path keyStore, String password) {
    if (Files.notExists(keyStore.resolveSibling(ServerKeys.INHERITED_FILE_NAME))) {
      return server(keyStore, password);
    }
    try {
      List<ServerKey> keys = ServerKeys.read(keyStore, password);
      return context(new KeyManager[] {new ServerKeys(keys, ServerKeys.Handshake::of)}, null);
    } catch (IOException | GeneralSecurityException e) {
      throw new UncheckedIOException(
          new IOException("cannot use the keys in " + keyStore.getParent(), e));
    }
  }

  /** Returns an unconnected TLS socket. */
  public Socket socket() throws IOException {
    return configure(context().getSocketFactory().createSocket());
  }

  /** Returns a TLS socket, before its handshake, over a connection that a proxy made. */
  public Socket wrap(Socket connected, String host, int port) throws IOException {
    return configure(context().getSocketFactory().createSocket(connected, host, port, true));
  }

  private Socket configure(Socket created) {
    SSLSocket sslSocket = (SSLSocket) created;
    if (alpn.isPresent()) {
      SSLParameters parameters = sslSocket.getSSLParameters();
      parameters.setApplicationProtocols(new String[] {alpn.get()});
      sslSocket.setSSLParameters(parameters);
    }
    Optional<String> request = pin.flatMap(KeyPin::takeSniName);
    if (request.isPresent()) {
      SSLParameters parameters = sslSocket.getSSLParameters();
      parameters.setServerNames(List.of(new SNIHostName(request.get())));
      sslSocket.setSSLParameters(parameters);
    }
    socket = sslSocket;
    return sslSocket;
  }

  /**
   * Returns the client's TLS state on the last connection, for diagnosing failures. Blocks while a
   * handshake is in progress.
   */
  public TlsClient lastClientState() {
    SSLSocket last = socket;
    // The JDK knows the peer's signature algorithms only if the server requested a certificate.
    boolean asked =
        presentedKey.filter(ClientKey::wasRequested).isPresent()
            || (last != null
                && last.isConnected()
                && last.getSession() instanceof ExtendedSSLSession session
                && session.getPeerSupportedSignatureAlgorithms().length > 0);
    return new TlsClient(presentedKey.map(ClientKey::certificate), asked, alpn);
  }

  /** Returns the context for the next connection, without ALPN. */
  public SSLContext context() throws IOException {
    try {
      if (client.isEmpty()) {
        return contexts.next();
      }
      ClientKey key =
          orThrow(ClientKey.read(client.get().certificates(), client.get().key()), true);
      presentedKey = Optional.of(key);
      return context(new KeyManager[] {key}, trust.managers());
    } catch (GeneralSecurityException e) {
      throw new IOException("TLS does not work on this machine: " + e.getMessage(), e);
    }
  }

  private static <T> T orThrow(Decoded<T> read, boolean clientFile) throws FileException {
    return Decoding.orThrow(read, reason -> new FileException(clientFile, reason));
  }

  private static SSLContext context(KeyManager[] keys, TrustManager[] trusted)
      throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys, trusted, null);
    return context;
  }

  private static TrustManager[] managers(List<X509Certificate> authorities)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    for (X509Certificate authority : authorities) {
      store.setCertificateEntry("authority-" + store.size(), authority);
    }
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return factory.getTrustManagers();
  }

  /** A file that the link needs for a connection is missing or cannot be used. */
  static final class FileException extends IOException {
    private static final long serialVersionUID = 1L;
    private final boolean clientFile;

    /** Creates the exception. {@code reason} has the form "problem; advice". */
    FileException(boolean clientFile, String reason) {
      super(reason);
      this.clientFile = clientFile;
    }

    /** Whether the file holds the client certificate or key, rather than CA certificates. */
    boolean isClientFile() {
      return clientFile;
    }
  }
}
