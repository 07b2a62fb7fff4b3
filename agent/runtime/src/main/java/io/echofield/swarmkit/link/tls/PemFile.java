package io.echofield.swarmkit.link.tls;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.machine.FileText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the certificates or the private key of a PEM file. */
public final class PemFile {
  /** Maximum size of a PEM file. A complete system CA bundle is a quarter of this size. */
  public static final int BYTES_MAX = 1 << 20;

  private static final Pattern CERTIFICATE =
      Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----");

  private static final Pattern KEY = Pattern.compile("-----BEGIN ([A-Z0-9]+ )?PRIVATE KEY-----");

  private PemFile() {}

  /**
   * A private key.
   *
   * @param kind key type in the traditional format, such as {@code RSA}; empty for PKCS8
   * @param der the DER encoding of the key
   */
  record Key(String kind, Bytes der) {}

  /** Returns all certificates, at least one; ignores other text in the file. */
  public static Decoded<List<X509Certificate>> certificates(Path file) {
    return Decoding.flatMap(readText(file, "certificates"), text -> certificates(file, text));
  }

  /** Returns the first private key; ignores other text in the file. */
  static Decoded<Key> key(Path file) {
    return Decoding.flatMap(readText(file, "a private key"), text -> key(file, text));
  }

  private static Decoded<List<X509Certificate>> certificates(Path file, String text) {
    List<X509Certificate> found = new ArrayList<>();
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      for (Matcher each = CERTIFICATE.matcher(text); each.find(); ) {
        byte[] pem = each.group().getBytes(StandardCharsets.ISO_8859_1);
        found.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(pem)));
      }
    } catch (CertificateException e) {
      return rejected(file + " holds a damaged certificate", "copy the file again");
    }
    return found.isEmpty()
        ? rejected(file + " holds no certificate", "specify a PEM file with certificates")
        : new Decoded.Accepted<>(List.copyOf(found));
  }

  private static Decoded<Key> key(Path file, String text) {
    Matcher begin = KEY.matcher(text);
    if (!begin.find()) {
      return rejected(
          file + " holds no private key", "set client_key to the PEM file with the private key");
    }
    String kind = begin.group(1) == null ? "" : begin.group(1).strip();
    int end = text.indexOf("-----END ", begin.end());
    String body = text.substring(begin.end(), Math.max(end, begin.end()));
    if (kind.equals("ENCRYPTED") || body.contains("ENCRYPTED")) {
      return rejected(
          file + " is encrypted with a password",
          "use an unencrypted copy: openssl pkey -in " + file + " -out NEW.key");
    }
    try {
      byte[] der = Base64.getMimeDecoder().decode(body);
      if (Pkcs8Converter.isComplete(der)) {
        return new Decoded.Accepted<>(new Key(kind, Bytes.copyOf(der)));
      }
    } catch (IllegalArgumentException e) {
      // Invalid Base64 is reported below as a damaged key.
    }
    return rejected(file + " holds a damaged private key", "copy the file again");
  }

  private static Decoded<String> readText(Path file, String content) {
    try {
      return new Decoded.Accepted<>(FileText.read(file, BYTES_MAX));
    } catch (FileText.NoTextException e) {
      return new Decoded.Rejected<>(e.describe(file) + ", in PEM format");
    } catch (FileText.TooLongException e) {
      return rejected(file + " is larger than 1 MiB", "specify a PEM file with " + content);
    } catch (NoSuchFileException e) {
      return rejected("there is no file " + file, "correct the name or copy the file there");
    } catch (AccessDeniedException e) {
      return rejected(
          "no permission to read " + file,
          "let the user " + System.getProperty("user.name") + " read the file and its folder");
    } catch (IOException e) {
      return rejected("cannot read " + file + ": " + e.getMessage(), "specify a readable PEM file");
    }
  }

  private static <T> Decoded<T> rejected(String problem, String advice) {
    return new Decoded.Rejected<>(problem + "; " + advice);
  }
}
