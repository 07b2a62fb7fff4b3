package io.echofield.swarmkit.machine;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/**
 * Reads the text files that people write or save, with any line endings. Runs in linear time.
 *
 * <p>{@link YamlUnicodeReader} decodes them: as UTF-8, unless a byte order mark names UTF-16 or
 * UTF-32. What it cannot decode is refused, and so is a zero byte.
 */
public final class FileText {
  private FileText() {}

  /** Thrown when a file is not valid text. The message gives the reason and advice. */
  public static final class NoTextException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String precedingText;

    private NoTextException(String precedingText, String message) {
      super(message);
      this.precedingText = withLineFeeds(precedingText);
    }

    /** Returns the complete lines above the error. */
    public String precedingLines() {
      return precedingText.substring(0, precedingText.lastIndexOf('\n') + 1);
    }

    /** Returns the 1-based line number of the error. */
    public int line() {
      return 1 + (int) precedingText.chars().filter(c -> c == '\n').count();
    }

    /** Returns the 1-based column of the error. */
    public int column() {
      return precedingText.length() - precedingText.lastIndexOf('\n');
    }

    /** Returns the message, after the name of the file and the line. */
    public String describe(Path file) {
      return file + ":" + line() + ": " + getMessage();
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
   * Returns the text of a file, with {@code \n} for each line end.
   *
   * @throws NoTextException if it is not text
   * @throws TooLongException if it has more than {@code bytesMax} bytes
   */
  public static String read(Path file, int bytesMax, OpenOption... options) throws IOException {
    try (InputStream in = Files.newInputStream(file, options)) {
      return read(in, bytesMax);
    }
  }

  /** Like {@link #read(Path, int, OpenOption...)}; leaves the stream open. */
  public static String read(InputStream in, int bytesMax) throws IOException {
    byte[] bytes = in.readNBytes(bytesMax + 1);
    if (bytes.length > bytesMax) {
      throw new TooLongException(bytesMax);
    }
    return read(bytes);
  }

  /** Like {@link #read(Path, int, OpenOption...)}, for the content of a file. */
  public static String read(byte[] content) throws IOException {
    return withLineFeeds(readVerbatim(content));
  }

  /** Like {@link #read(byte[])}, but keeps the line endings, for text that has a hash. */
  public static String readVerbatim(byte[] content) throws IOException {
    return decode(new ByteArrayInputStream(content), content.length);
  }

  /**
   * Returns the text in about the first {@code charsMax} characters of a regular file.
   *
   * @throws NoTextException if these are not text
   */
  public static String readHead(Path file, int charsMax) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return withLineFeeds(decode(in, (int) Math.min(charsMax, Files.size(file))));
    }
  }

  private static String decode(InputStream in, int chars) throws IOException {
    // The spare room holds a surrogate pair, and lets the reader meet the end of the input.
    CharBuffer buffer = CharBuffer.allocate(chars + 2);
    YamlUnicodeReader reader = new YamlUnicodeReader(in);
    try {
      while (buffer.remaining() >= 2 && reader.read(buffer) >= 0) {
        // The reader fills the buffer.
      }
    } catch (CharacterCodingException e) {
      // The exception has no position, but the buffer is still zero from there on.
      throw refusal(new String(buffer.array()), "not valid " + reader.getEncoding() + ";");
    }
    String text = buffer.flip().toString();
    if (text.contains("\0")) {
      throw refusal(text, "a zero byte, from UTF-16 or a power cut; check the text, and");
    }
    return text;
  }

  private static NoTextException refusal(String text, String reason) {
    return new NoTextException(text.substring(0, text.indexOf('\0')), reason + " save it as UTF-8");
  }

  private static String withLineFeeds(String text) {
    return text.replace("\r\n", "\n").replace('\r', '\n');
  }
}
