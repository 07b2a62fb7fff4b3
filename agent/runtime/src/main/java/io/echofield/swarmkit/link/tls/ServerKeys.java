package io.echofield.swarmkit.link.tls;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.BoundedMap;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * Chooses among the keys of a server that has taken over from another machine. Thread-safe.
 *
 * <p>An MQTT client that was offered a wrong key requests the right one by SNI. Any other client
 * gets the inherited key whose certificate names the host that it dialled, and otherwise the
 * server's own. If it does not complete that handshake, its next attempt gets the next key. So
 * members also connect by names that the server does not know, and through port forwarding.
 */
public final class ServerKeys extends X509ExtendedKeyManager {
  /**
   * Name of the PKCS12 file with the inherited keys. It is next to the server's own key store and
   * has the same password.
   */
  public static final String INHERITED_FILE_NAME = "broker-inherited.p12";

  /**
   * Maximum number of remembered key offers. Evicting the oldest may cost its client one more
   * attempt.
   */
  private static final int OFFERS_MAX = 512;

  /**
   * Time after which an unfinished handshake is considered failed. Needed because the JDK's HTTPS
   * server does not close its engine.
   */
  private static final long HANDSHAKE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * A TLS handshake in progress.
   *
   * @param client the client's address; empty if unknown
   * @param local the local address that the client connected to; empty if unknown
   */
  public record Handshake(String client, String local, BooleanSupplier hasFailed) {
    /**
     * Returns a handshake without addresses, tracked through the engine alone. A fatal alert
     * invalidates the engine's session.
     */
    static Handshake of(SSLEngine engine) {
      long beginNanos = System.nanoTime();
      return new Handshake(
          "",
          "",
          () ->
              engine.getHandshakeSession() == null
                  ? !engine.getSession().isValid()
                  : System.nanoTime() - beginNanos > HANDSHAKE_TIMEOUT_NANOS);
    }
  }

  private record Caller(String address, String requestedHost) {}

  /**
   * A key offered to a client. {@code refusals} counts the consecutive refused offers before it.
   */
  private record Offer(int key, int refusals, Handshake handshake) {}

  // Immutable. The server's own key comes first, and a key's alias is its index.
  private final List<ServerKey> keys;
  private final Function<SSLEngine, Handshake> handshakes;

  @GuardedBy("this")
  private final Map<Caller, Offer> lastOfferByCaller = BoundedMap.lru(OFFERS_MAX);

  public ServerKeys(List<ServerKey> keys, Function<SSLEngine, Handshake> handshakes) {
    this.keys = List.copyOf(keys);
    this.handshakes = handshakes;
  }

  /** Returns the key in a PKCS12 file, followed by the inherited ones. */
  public static List<ServerKey> read(Path keyStore, String password)
      throws IOException, GeneralSecurityException {
    List<ServerKey> keys = new ArrayList<>(ServerKey.read(keyStore, password));
    Path inherited = keyStore.resolveSibling(INHERITED_FILE_NAME);
    if (Files.exists(inherited)) {
      keys.addAll(ServerKey.read(inherited, password));
    }
    return keys;
  }

  @Override
  public String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
    if (!hasType(type)) {
      return null;
    }
    Optional<String> name = serverName(engine.getHandshakeSession());
    for (int key = 0; key < keys.size(); key++) {
      if (KeyPin.sniNameFor(keys.get(key).pin()).equals(name.orElse(""))) {
        return Integer.toString(key);
      }
    }
    Handshake handshake = handshakes.apply(engine);
    Caller caller = new Caller(handshake.client(), name.orElse(handshake.local()));
    // Do not hold this object's lock here: checking the last handshake locks an earlier engine.
    Offer offer =
        lastOffer(caller)
            .map(last -> nextOffer(last, handshake))
            .orElseGet(() -> new Offer(keyFor(caller.requestedHost()), 0, handshake));
    remember(caller, offer);
    return Integer.toString(offer.key());
  }

  /**
   * Returns the next key to offer. Repeats a key once all were refused, because clients behind one
   * address may alternate so that each keeps getting the other's key.
   */
  private Offer nextOffer(Offer last, Handshake handshake) {
    if (!last.handshake().hasFailed().getAsBoolean()) {
      return new Offer(last.key(), 0, handshake);
    }
    int refusals = last.refusals() + 1;
    int key = refusals % keys.size() == 0 ? last.key() : (last.key() + 1) % keys.size();
    return new Offer(key, refusals, handshake);
  }

  private synchronized Optional<Offer> lastOffer(Caller caller) {
    return Optional.ofNullable(lastOfferByCaller.get(caller));
  }

  private synchronized void remember(Caller caller, Offer offer) {
    lastOfferByCaller.put(caller, offer);
  }

  private boolean hasType(String type) {
    return keys.getFirst().privateKey().getAlgorithm().equals(type);
  }

  private static Optional<String> serverName(SSLSession handshake) {
    return ((ExtendedSSLSession) handshake)
        .getRequestedServerNames().stream()
            .filter(SNIHostName.class::isInstance)
            .map(name -> ((SNIHostName) name).getAsciiName().toLowerCase(Locale.ROOT))
            .findFirst();
  }

  private int keyFor(String host) {
    return IntStream.range(1, keys.size())
        .filter(index -> keys.get(index).hosts().contains(host))
        .findFirst()
        .orElse(0);
  }

  @Override
  public X509Certificate[] getCertificateChain(String alias) {
    return new X509Certificate[] {keys.get(Integer.parseInt(alias)).certificate()};
  }

  @Override
  public PrivateKey getPrivateKey(String alias) {
    return keys.get(Integer.parseInt(alias)).privateKey();
  }

  @Override
  public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
    return hasType(type) ? "0" : null;
  }

  @Override
  public String[] getServerAliases(String type, Principal[] issuers) {
    return hasType(type) ? new String[] {"0"} : null;
  }

  @Override
  public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
    return null;
  }

  @Override
  public String[] getClientAliases(String type, Principal[] issuers) {
    return null;
  }
}
