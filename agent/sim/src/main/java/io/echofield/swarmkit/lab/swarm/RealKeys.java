package io.echofield.swarmkit.lab.swarm;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.ledger.Verifier;
import io.echofield.swarmkit.security.Ed25519Verifier;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Real Ed25519 keys, each derived from its name.
 *
 * <p>Signatures and checks are cached by exact key, message and signature, since both are pure
 * functions. A signature made by a key of this ring is known to be valid; the agent's verifier
 * checks all others. Not thread-safe.
 */
public final class RealKeys implements KeyRing {
  /** Maximum number of cached signatures. Evicted ones are computed again. */
  static final int CACHE_SIZE_MAX = 32_768;

  private final Ed25519Verifier delegate = new Ed25519Verifier();
  private final Map<String, Signer> keys = new HashMap<>();
  private final Map<Bytes, Author> authors = new HashMap<>();
  private final Map<SignRequest, Bytes> signatureCache = new BoundedCache<>();
  private final Map<VerifyRequest, Boolean> verificationCache = new BoundedCache<>();

  private record SignRequest(Bytes publicKey, Bytes message) {}

  private record VerifyRequest(Bytes publicKey, Bytes message, Bytes signature) {}

  @Override
  public Signer key(String name) {
    return keys.computeIfAbsent(name, this::createSigner);
  }

  private Signer createSigner(String name) {
    return new CachingSigner(QuickEd25519.ofSeed(seed(name)));
  }

  /** Returns the secret of the key with this name. */
  public static Bytes seed(String name) {
    return Bytes.copyOf(SwarmHash.sha256().digest(("echofield lab key " + name).getBytes(UTF_8)));
  }

  @Override
  public Verifier verifier() {
    return new Verifier() {
      @Override
      public boolean verify(Bytes publicKey, Bytes message, Bytes signature) {
        Bytes known = signatureCache.get(new SignRequest(publicKey, message));
        if (known != null && known.equals(signature)) {
          return true;
        }
        return verificationCache.computeIfAbsent(
            new VerifyRequest(publicKey, message, signature),
            claimed -> delegate.verify(publicKey, message, signature));
      }

      @Override
      public Author author(Bytes publicKey) {
        return authors.computeIfAbsent(publicKey, delegate::author);
      }
    };
  }

  /** A signer that caches its signatures. */
  private final class CachingSigner implements Signer {
    private final Signer key;

    CachingSigner(Signer key) {
      this.key = key;
    }

    @Override
    public Author author() {
      return key.author();
    }

    @Override
    public Bytes publicKey() {
      return key.publicKey();
    }

    @Override
    public Bytes sign(Bytes message) {
      return signatureCache.computeIfAbsent(
          new SignRequest(key.publicKey(), message), signed -> key.sign(message));
    }
  }

  /** A bounded map that evicts the oldest entry first. */
  private static final class BoundedCache<K, V> extends LinkedHashMap<K, V> {
    private static final long serialVersionUID = 1L;

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
      return size() > CACHE_SIZE_MAX;
    }
  }
}
