package io.echofield.swarmkit.wire;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.ProviderException;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import java.util.Optional;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.CipherSpi;
import javax.crypto.IllegalBlockSizeException;
import javax.crypto.NoSuchPaddingException;
import javax.crypto.ShortBufferException;
import javax.crypto.spec.IvParameterSpec;

/**
 * The JDK's ChaCha20-Poly1305, except that large TLS records go to {@link BulkCrypto}'s library.
 * TLS chooses its cipher's provider at the handshake, long before that library may be loaded. Not
 * thread-safe.
 */
final class SwitchingCipher extends CipherSpi {
  private final BulkCrypto crypto;
  private final Cipher jdk;
  private final ByteArrayOutputStream associated = new ByteArrayOutputStream();
  private Optional<Cipher> library = Optional.empty();

  /** The start of a message that may still go to the library. */
  private Optional<Start> start = Optional.empty();

  private boolean encrypts;

  /** Whether a record has been encrypted with the current nonce. */
  private boolean isNonceUsed;

  private record Start(int mode, Key key, AlgorithmParameterSpec nonce) {}

  private SwitchingCipher(BulkCrypto crypto) throws NoSuchAlgorithmException {
    this.crypto = crypto;
    try {
      this.jdk = BulkCrypto.jdkChaCha();
    } catch (GeneralSecurityException e) {
      throw new NoSuchAlgorithmException(e);
    }
  }

  /** A Java that accepts only signed providers of ciphers passes over this one. */
  static Provider provider(BulkCrypto crypto) {
    return new OneCipher(crypto);
  }

  private static final class OneCipher extends Provider {
    private static final long serialVersionUID = 1;

    OneCipher(BulkCrypto crypto) {
      super("EchoField", "1", "ChaCha20-Poly1305 by the JDK or by NSS");
      putService(
          new Service(
              this, "Cipher", BulkCrypto.CHACHA, SwitchingCipher.class.getName(), null, null) {
            @Override
            public Object newInstance(Object unused) throws NoSuchAlgorithmException {
              return new SwitchingCipher(crypto);
            }
          });
    }
  }

  @Override
  protected void engineInit(int mode, Key key, AlgorithmParameterSpec nonce, SecureRandom random)
      throws InvalidKeyException, InvalidAlgorithmParameterException {
    start = Optional.empty();
    jdk.init(mode, key, nonce, random);
    onNewNonce(mode);
    associated.reset();
    start = nonce instanceof IvParameterSpec ? Optional.of(new Start(mode, key, nonce)) : start;
  }

  @Override
  protected void engineInit(int mode, Key key, AlgorithmParameters nonce, SecureRandom random)
      throws InvalidKeyException, InvalidAlgorithmParameterException {
    start = Optional.empty();
    jdk.init(mode, key, nonce, random);
    onNewNonce(mode);
  }

  @Override
  protected void engineInit(int mode, Key key, SecureRandom random) throws InvalidKeyException {
    start = Optional.empty();
    jdk.init(mode, key, random);
    onNewNonce(mode);
  }

  private void onNewNonce(int mode) {
    encrypts = mode == Cipher.ENCRYPT_MODE;
    isNonceUsed = false;
  }

  @Override
  protected void engineUpdateAAD(byte[] data, int offset, int length) {
    jdk.updateAAD(data, offset, length);
    if (start.isPresent()) {
      associated.write(data, offset, length);
    }
  }

  @Override
  protected void engineUpdateAAD(ByteBuffer data) {
    onlyJdk().updateAAD(data);
  }

  /** This is the call with which TLS handles a record. */
  @Override
  protected int engineDoFinal(ByteBuffer in, ByteBuffer out)
      throws ShortBufferException, IllegalBlockSizeException, BadPaddingException {
    Optional<Start> message = start;
    Optional<Provider> provider = message.flatMap(any -> crypto.libraryFor(in.remaining()));
    Cipher cipher = provider.isEmpty() ? onlyJdk() : begin(provider.get(), message.orElseThrow());
    start = Optional.empty();
    int length = cipher.doFinal(in, out);
    // Neither NSS nor the JDK's method for buffers refuses a second message with this nonce.
    isNonceUsed = encrypts;
    return length;
  }

  private Cipher begin(Provider provider, Start message) {
    try {
      Cipher cipher =
          library.isPresent() ? library.get() : Cipher.getInstance(BulkCrypto.CHACHA, provider);
      library = Optional.of(cipher);
      cipher.init(message.mode(), message.key(), message.nonce());
      cipher.updateAAD(associated.toByteArray());
      return cipher;
    } catch (GeneralSecurityException e) {
      throw new ProviderException("NSS refuses what the JDK accepts", e);
    }
  }

  private Cipher onlyJdk() {
    if (isNonceUsed) {
      throw new IllegalStateException("this nonce has already encrypted a message");
    }
    start = Optional.empty();
    return jdk;
  }

  @Override
  protected byte[] engineDoFinal(byte[] in, int offset, int length)
      throws IllegalBlockSizeException, BadPaddingException {
    return length == 0 ? onlyJdk().doFinal() : onlyJdk().doFinal(in, offset, length);
  }

  @Override
  protected int engineDoFinal(byte[] in, int offset, int length, byte[] out, int outOffset)
      throws ShortBufferException, IllegalBlockSizeException, BadPaddingException {
    return length == 0
        ? onlyJdk().doFinal(out, outOffset)
        : onlyJdk().doFinal(in, offset, length, out, outOffset);
  }

  @Override
  protected byte[] engineUpdate(byte[] in, int offset, int length) {
    return onlyJdk().update(in, offset, length);
  }

  @Override
  protected int engineUpdate(byte[] in, int offset, int length, byte[] out, int outOffset)
      throws ShortBufferException {
    return onlyJdk().update(in, offset, length, out, outOffset);
  }

  @Override
  protected void engineSetMode(String mode) throws NoSuchAlgorithmException {
    if (!mode.equalsIgnoreCase("None")) {
      throw new NoSuchAlgorithmException("ChaCha20-Poly1305 has no mode " + mode);
    }
  }

  @Override
  protected void engineSetPadding(String padding) throws NoSuchPaddingException {
    if (!padding.equalsIgnoreCase("NoPadding")) {
      throw new NoSuchPaddingException("ChaCha20-Poly1305 has no padding");
    }
  }

  @Override
  protected int engineGetBlockSize() {
    return 0;
  }

  @Override
  protected int engineGetOutputSize(int length) {
    return jdk.getOutputSize(length);
  }

  @Override
  protected byte[] engineGetIV() {
    return jdk.getIV();
  }

  @Override
  protected AlgorithmParameters engineGetParameters() {
    return jdk.getParameters();
  }
}
