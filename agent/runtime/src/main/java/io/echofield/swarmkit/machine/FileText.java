package io.echofield.swarmkit.machine;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Reads user-edited text files in UTF-8 or UTF-16, with or without byte order marks and with any
 * line endings. Runs in linear time.
 *
 * <p>Files start with an ASCII character, so an adjacent zero byte indicates UTF-16 (YAML 1.2,
 * section 5.2). Legacy code pages cannot be detected reliably and are not supported.
 */
public final class FileText {
  /** The character that the lenient methods substitute for undecodable bytes. */
  public static final char UNREADABLE = '\uFFFD';

  /**
   * Matches byte order marks at the start of any line. Files joined with {@code cat} have one per
   * part.
   */
  private static final Pattern BYTE_ORDER_MARKS = Pattern.compile("(?m)^\uFEFF+");

  private FileText() {}

  /** Thrown when a file is not valid text. The message gives the reason and advice. */
  public static final class NoTextException extends IOException {
    private static final long serialVersionUID = 1L;

    private final int line;
    private final int column;

    /** Creates the exception for an error that follows the valid text {@code precedingText}. */
    private NoTextException(String precedingText, String message) {
      super(message);
      String text = normalise(precedingText);
      line = 1 + (int) text.chars().filter(c -> c == '\n').count();
      column = text.length() - text.lastIndexOf('\n');
    }

    /** Returns the 1-based line number of the error. */
    public int line() {
      return line;
    }

    /** Returns the 1-based column of the error. */
    public int column() {
      return column;
    }
  }

  /** Thrown when a file exceeds the size limit. None of its content is used. */
  public static final class TooLongException extends IOException {
    private static final long serialVersionUID = 1L;

    private TooLongException(int bytesMax) {
      super("more than " + bytesMax + " bytes");
    }
  }

  /**
   * Returns the text of a file without byte order marks, with {@code \n} for each line end.
   *
   * @throws NoTextException if it is not text
   * @throws TooLongException if it has more than {@code bytesMax} bytes
   */
  public static String read(Path file, int bytesMax) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return read(in, bytesMax);
    }
  }

  /** Like {@link #read(Path, int)}; leaves the stream open. */
  public static String read(InputStream in, int bytesMax) throws IOException {
    return normalise(decode(readBytes(in, bytesMax)));
  }

  /**
   * Like {@link #read(Path, int)}, for a file whose comments may be in any encoding: bytes that are
   * not text become {@link #UNREADABLE}.
   */
  public static String readLenient(Path file, int bytesMax, OpenOption... options)
      throws IOException {
    try (InputStream in = Files.newInputStream(file, options)) {
      return readLenient(in, bytesMax);
    }
  }

  /** Like {@link #readLenient(Path, int, OpenOption...)}; leaves the stream open. */
  public static String readLenient(InputStream in, int bytesMax) throws IOException {
    return decodeLenient(readBytes(in, bytesMax));
  }

  /** Like {@link #readLenient(Path, int, OpenOption...)}, for the content of a file. */
  public static String decodeLenient(byte[] bytes) {
    return normalise(new String(bytes, detectCharset(bytes)));
  }

  /**
   * Decodes text without changing its line endings, for content that is identified by its hash.
   * Removes only the first byte order mark.
   *
   * @throws NoTextException if the bytes are not text
   */
  public static String decode(byte[] bytes) throws NoTextException {
    Charset charset = detectCharset(bytes);
    CharBuffer out = CharBuffer.allocate(bytes.length);
    // A new decoder reports malformed input instead of replacing it.
    boolean isBad = charset.newDecoder().decode(ByteBuffer.wrap(bytes), out, true).isError();
    String text = out.flip().toString();
    if (isBad) {
      throw new NoTextException(text, "not valid " + charset + "; save the file as UTF-8");
    }
    int zero = text.indexOf('\0');
    if (zero >= 0) {
      throw new NoTextException(
          text.substring(0, zero),
          "a zero byte, possibly from a power cut; part of the file may be lost, write it again");
    }
    return text.startsWith("\uFEFF") ? text.substring(1) : text;
  }

  private static byte[] readBytes(InputStream in, int bytesMax) throws IOException {
    byte[] bytes = in.readNBytes(bytesMax + 1);
    if (bytes.length > bytesMax) {
      throw new TooLongException(bytesMax);
    }
    return bytes;
  }

  private static String normalise(String text) {
    return BYTE_ORDER_MARKS.matcher(text.replace("\r\n", "\n").replace('\r', '\n')).replaceAll("");
  }

  private static Charset detectCharset(byte[] bytes) {
    int first = bytes.length < 2 ? 1 : bytes[0] & 0xFF;
    int second = bytes.length < 2 ? 1 : bytes[1] & 0xFF;
    if ((first == 0xFF && second == 0xFE) || (first != 0 && second == 0)) {
      return StandardCharsets.UTF_16LE;
    }
    return (first == 0xFE && second == 0xFF) || (first == 0 && second != 0)
        ? StandardCharsets.UTF_16BE
        : StandardCharsets.UTF_8;
  }
}
