package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.Provider;
import java.security.Security;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Chooses the code that hashes and encrypts the content of files. Thread-safe.
 *
 * <p>Agents and brokers run without the optimising compiler, so the JDK's code uses none of the
 * CPU's SHA and vector instructions. The system's NSS library does, and the JDK's provider
 * SunPKCS11 calls it. That takes about 6 MB, so a process loads it only once it moves bulk data.
 * Without the library, the JDK's code stays in use.
 */
public final class BulkCrypto {
  static final String CHACHA = "ChaCha20-Poly1305";
  static final String AES_CBC = "AES/CBC/NoPadding";
  static final String AES_CTR = "AES/CTR/NoPadding";
  private static final String JDK_CIPHERS = "SunJCE";

  /** A call into the library costs as much as the JDK needs for 2 kB. */
  static final int CALL_BYTES_MIN = 4_096;

  /** The library is loaded when this much is hashed and encrypted within {@link #WINDOW_NANOS}. */
  static final long LOAD_BYTES = 16 << 20;

  static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);

  private static final String SHA = "SHA-256";
  private static final String NSS_WITHOUT_DATABASE =
      "--name=EchoField\nnssDbMode=noDb\nattributes=compatibility\n";
  private static final BulkCrypto OF_PROCESS =
      new BulkCrypto(BulkCrypto::loadNss, System::nanoTime);

  private final Supplier<Optional<Provider>> loader;
  private final LongSupplier clock;
  private volatile Runnable onBulk = () -> {};
  private volatile Consumer<String> onFallback = reason -> {};
  private volatile Optional<Provider> library = Optional.empty();

  // Guarded by this.
  private long windowStartNanos;
  private long windowBytes;
  private boolean hasTried;

  BulkCrypto(Supplier<Optional<Provider>> loader, LongSupplier clock) {
    this.loader = loader;
    this.clock = clock;
    this.windowStartNanos = clock.getAsLong();
  }

  static BulkCrypto ofProcess() {
    return OF_PROCESS;
  }

  /** Returns a new SHA-256 digest for about this many bytes. */
  public static MessageDigest sha256(long bytes) {
    Optional<Provider> provider = OF_PROCESS.libraryFor(bytes);
    try {
      return provider.isPresent()
          ? MessageDigest.getInstance(SHA, provider.get())
          : SwarmHash.sha256();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("NSS has lost its SHA-256", e);
    }
  }

  /** Returns ChaCha20-Poly1305 (RFC 8439), ready for one message of this many bytes. */
  public static Cipher chaCha(int mode, SecretKeySpec key, byte[] nonce, int bytes)
      throws GeneralSecurityException {
    Optional<Provider> provider = OF_PROCESS.libraryFor(bytes);
    Cipher cipher = provider.isPresent() ? Cipher.getInstance(CHACHA, provider.get()) : jdkChaCha();
    cipher.init(mode, key, new IvParameterSpec(nonce));
    return cipher;
  }

  public static SecretKeySpec chaChaKey(Bytes key) {
    return new SecretKeySpec(key.toArray(), "ChaCha20");
  }

  static Cipher jdkChaCha() throws GeneralSecurityException {
    return Cipher.getInstance(CHACHA, JDK_CIPHERS);
  }

  /**
   * Lets the TLS connections of this whole process use the library too. Call it before they open.
   */
  public static void useForTls() {
    Security.insertProviderAt(SwitchingCipher.provider(OF_PROCESS), 1);
  }

  /**
   * Sets the listeners of this process, which must not block.
   *
   * @param onBulk runs whenever it has again worked on {@link #LOAD_BYTES} within a minute
   * @param onFallback gets the reason why the library cannot be used
   */
  public static void listen(Runnable onBulk, Consumer<String> onFallback) {
    OF_PROCESS.onBulk = onBulk;
    OF_PROCESS.onFallback = onFallback;
  }

  /** Returns the library if it is worth calling for work of this size. */
  Optional<Provider> libraryFor(long bytes) {
    if (bytes < CALL_BYTES_MIN) {
      return Optional.empty();
    }
    count(bytes);
    return library;
  }

  private synchronized void count(long bytes) {
    long now = clock.getAsLong();
    if (now - windowStartNanos > WINDOW_NANOS || windowBytes >= LOAD_BYTES) {
      windowStartNanos = now;
      windowBytes = 0;
    }
    windowBytes += bytes;
    if (windowBytes >= LOAD_BYTES) {
      library = hasTried ? library : loader.get();
      hasTried = true;
      onBulk.run();
    }
  }

  /** Returns NSS if it is installed, and gives the same results as the JDK. */
  static Optional<Provider> loadNss() {
    return Nss.PROVIDER;
  }

  /** A process can start NSS only once. */
  private static final class Nss {
    static final Optional<Provider> PROVIDER = startNss();
  }

  private static Optional<Provider> startNss() {
    // Otherwise SunPKCS11 destroys its copy of a key after each message, and creates it again.
    System.setProperty("sun.security.pkcs11.disableKeyExtraction", "true");
    try {
      Provider nss =
          Optional.ofNullable(Security.getProvider("SunPKCS11"))
              .orElseThrow(() -> new GeneralSecurityException("this Java has no SunPKCS11"))
              .configure(NSS_WITHOUT_DATABASE);
      if (!Arrays.equals(
          sample(MessageDigest.getInstance(SHA, nss), nss),
          sample(SwarmHash.sha256(), Security.getProvider(JDK_CIPHERS)))) {
        throw new GeneralSecurityException("its results are wrong");
      }
      return Optional.of(nss);
    } catch (GeneralSecurityException | RuntimeException | LinkageError e) {
      OF_PROCESS.onFallback.accept(e.toString());
      return Optional.empty();
    }
  }

  private static byte[] sample(MessageDigest digest, Provider ciphers)
      throws GeneralSecurityException {
    byte[] text = new byte[CALL_BYTES_MIN];
    digest.update(text);
    byte[] key = SwarmHash.peekDigest(digest);
    for (String mode : List.of(AES_CBC, AES_CTR)) {
      Cipher aes = Cipher.getInstance(mode, ciphers);
      aes.init(
          Cipher.ENCRYPT_MODE,
          new SecretKeySpec(key, 0, 16, "AES"),
          new IvParameterSpec(key, 16, 16));
      digest.update(aes.doFinal(text));
    }
    Cipher chaCha = Cipher.getInstance(CHACHA, ciphers);
    chaCha.init(Cipher.ENCRYPT_MODE, chaChaKey(Bytes.copyOf(key)), new IvParameterSpec(key, 0, 12));
    chaCha.updateAAD(key);
    return digest.digest(chaCha.doFinal(text));
  }
}
