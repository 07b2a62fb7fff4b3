package io.echofield.swarmkit.security;

import io.echofield.swarmkit.link.tls.Der;
import io.echofield.swarmkit.link.tls.KeyPin;
import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.SortedSet;

/**
 * Creates the two X.509 certificates of a broker's EC key (RFC 5280): a permanent CA certificate,
 * and the broker's own with its current addresses. The same key signs both.
 *
 * <p>The JDK has no public class for this. Stateless.
 */
final class CertificateWriter {
  private static final String AUTHORITY_NAME = "EchoField broker authority";
  private static final String BROKER_NAME = "EchoField broker";
  private static final byte[] ECDSA_SHA256 =
      Der.sequence(Der.objectId(0x2a, 0x86, 0x48, 0xce, 0x3d, 4, 3, 2));

  /**
   * The validity period, which is fixed because a machine's clock may show 1970. Dates from 2050 on
   * need GeneralizedTime.
   */
  private static final byte[] VALIDITY =
      Der.sequence(
          Der.text(Der.UTC_TIME, "700101000000Z"),
          Der.text(Der.GENERALIZED_TIME, "20991231235959Z"));

  private static final int SUBJECT_KEY_ID = 14;
  private static final int KEY_USAGE = 15;
  private static final int SUBJECT_ALTERNATIVE_NAME = 17;
  private static final int BASIC_CONSTRAINTS = 19;
  private static final int AUTHORITY_KEY_ID = 35;
  private static final int KEY_ID_BYTES = 20;
  private static final int SERIAL_BITS = 120;
  private static final byte[] TRUE = Der.value(Der.BOOLEAN, (byte) -1);

  private CertificateWriter() {}

  /** Returns the CA certificate. Its name and key never change, so an exported one stays valid. */
  static X509Certificate authority(KeyPair key) throws GeneralSecurityException {
    byte[] mayBeAuthority = Der.sequence(TRUE);
    byte[] keyCertSign = Der.value(Der.BIT_STRING, (byte) 2, (byte) 4);
    return sign(key, AUTHORITY_NAME, mayBeAuthority, keyCertSign, new byte[0]);
  }

  /**
   * @param names host names, and addresses as literals
   */
  static X509Certificate broker(KeyPair key, SortedSet<String> names)
      throws GeneralSecurityException {
    byte[][] all = names.stream().map(CertificateWriter::alternativeName).toArray(byte[][]::new);
    byte[] digitalSignature = Der.value(Der.BIT_STRING, (byte) 7, (byte) 0x80);
    byte[] alternativeNames = extension(SUBJECT_ALTERNATIVE_NAME, false, Der.sequence(all));
    return sign(key, BROKER_NAME, Der.sequence(), digitalSignature, alternativeNames);
  }

  private static X509Certificate sign(
      KeyPair key, String subject, byte[] constraints, byte[] usage, byte[] extraExtensions)
      throws GeneralSecurityException {
    byte[] keyId = Arrays.copyOf(KeyPin.pinOf(key.getPublic()).toArray(), KEY_ID_BYTES);
    byte[] extensions =
        Der.sequence(
            extension(SUBJECT_KEY_ID, false, Der.value(Der.OCTET_STRING, keyId)),
            extension(AUTHORITY_KEY_ID, false, Der.sequence(Der.value(0x80, keyId))),
            extension(BASIC_CONSTRAINTS, true, constraints),
            extension(KEY_USAGE, true, usage),
            extraExtensions);
    BigInteger serial = new BigInteger(SERIAL_BITS, new SecureRandom()).setBit(SERIAL_BITS);
    byte[] body =
        Der.sequence(
            Der.value(0xa0, Der.value(Der.INTEGER, (byte) 2)),
            Der.value(Der.INTEGER, serial.toByteArray()),
            ECDSA_SHA256,
            name(AUTHORITY_NAME),
            VALIDITY,
            name(subject),
            key.getPublic().getEncoded(),
            Der.value(0xa3, extensions));
    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(key.getPrivate());
    signature.update(body);
    byte[] bits = Der.value(Der.BIT_STRING, Der.join(new byte[1], signature.sign()));
    byte[] encoded = Der.sequence(body, ECDSA_SHA256, bits);
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(encoded));
  }

  /**
   * Encodes a subject alternative name. IP addresses are encoded as bytes, because clients that
   * connect to an address accept no other form.
   */
  private static byte[] alternativeName(String name) {
    if (!HostNames.isAddress(name)) {
      return Der.text(0x82, name);
    }
    try {
      return Der.value(0x87, InetAddress.getByName(name).getAddress());
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("not an address: \"" + name + "\"", e);
    }
  }

  private static byte[] extension(int number, boolean critical, byte[] value) {
    return Der.sequence(
        Der.objectId(0x55, 0x1d, number),
        critical ? TRUE : new byte[0],
        Der.value(Der.OCTET_STRING, value));
  }

  private static byte[] name(String common) {
    return Der.sequence(
        Der.set(Der.sequence(Der.objectId(0x55, 4, 3), Der.text(Der.UTF8_STRING, common))));
  }
}
