package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.core.health.HealthState;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

/**
 * Encodes several samples as bytes: each text once, numbers as differences from the previous
 * sample, all of it deflated.
 */
final class SampleCodec {
  /** Version of this format; any change needs a new one. */
  static final int VERSION = 1;

  private static final int SINGLE_VALUE_FLAG = 4;

  /** States in the order of their numbers on disk. */
  private static final List<HealthState> STATES =
      List.of(HealthState.OK, HealthState.DEGRADED, HealthState.CRITICAL, HealthState.OFFLINE);

  /** Upper bound for a decoded count; larger than any that a node writes in one block. */
  private static final int COUNT_MAX = 1 << 20;

  /** Maximum decompressed size; larger than a full buffer of cycles with all readings. */
  private static final int INFLATED_BYTES_MAX = 64 << 20;

  private static final Sample NONE = new Sample(0, 0, 0, 0, 0, 0, List.of(), new TreeMap<>());

  private SampleCodec() {}

  static byte[] encode(List<Sample> samples) throws IOException {
    Map<String, Integer> texts = new LinkedHashMap<>();
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(body);
    SortedMap<String, Long> means = new TreeMap<>();
    Sample previous = NONE;
    for (Sample sample : samples) {
      writeSigned(out, sample.firstCycle() - previous.lastCycle());
      writeSigned(out, sample.lastCycle() - sample.firstCycle());
      writeSigned(out, sample.run() - previous.run());
      writeSigned(out, sample.fromMillis() - previous.fromMillis());
      writeSigned(out, sample.toMillis() - sample.fromMillis());
      writeSigned(out, sample.monoMillis() - previous.monoMillis());
      writeVarint(out, sample.summaries().size());
      for (ReadingSummary span : sample.summaries()) {
        writeSummary(out, span, intern(texts, span.name()), means.getOrDefault(span.name(), 0L));
        means.put(span.name(), span.mean());
      }
      writeVarint(out, sample.reasons().size());
      for (Map.Entry<String, String> reason : sample.reasons().entrySet()) {
        writeVarint(out, intern(texts, reason.getKey()));
        writeVarint(out, intern(texts, reason.getValue()));
      }
      previous = sample;
    }
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    Deflater deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, true);
    try (DataOutputStream packed = new DataOutputStream(new DeflaterOutputStream(all, deflater))) {
      writeVarint(packed, texts.size());
      for (String text : texts.keySet()) {
        packed.writeUTF(text);
      }
      writeVarint(packed, samples.size());
      body.writeTo(packed);
    } finally {
      deflater.end();
    }
    return all.toByteArray();
  }

  private static void writeSummary(
      DataOutputStream out, ReadingSummary span, int name, long previous) throws IOException {
    boolean flat = span.low() == span.high() && span.cycleCount() == 1;
    writeVarint(out, name);
    out.writeByte(STATES.indexOf(span.state()) | (flat ? SINGLE_VALUE_FLAG : 0));
    writeSigned(out, span.mean() - previous);
    if (!flat) {
      writeSigned(out, span.mean() - span.low());
      writeSigned(out, span.high() - span.mean());
      writeVarint(out, span.cycleCount());
      if (span.isBad()) {
        writeSigned(out, span.badFromMillis());
        writeSigned(out, span.badToMillis());
      }
    }
  }

  /**
   * Reads the result of {@link #encode}.
   *
   * @throws IOException if the data is malformed
   */
  static List<Sample> decode(byte[] bytes) throws IOException {
    return decode(bytes, INFLATED_BYTES_MAX);
  }

  /** Decodes samples whose decompressed size is at most {@code inflatedBytesMax}. */
  static List<Sample> decode(byte[] bytes, int inflatedBytesMax) throws IOException {
    Inflater inflater = new Inflater(true);
    try (InputStream packed = new InflaterInputStream(new ByteArrayInputStream(bytes), inflater)) {
      byte[] inflated = packed.readNBytes(inflatedBytesMax);
      ByteBuffer in = ByteBuffer.wrap(inflated);
      String[] texts = readTexts(inflated, in);
      int count = readCount(in);
      List<Sample> samples = new ArrayList<>();
      long[] means = new long[texts.length];
      Sample previous = NONE;
      for (int i = 0; i < count; i++) {
        previous = readSample(in, texts, means, previous);
        samples.add(previous);
      }
      return samples;
    } catch (IndexOutOfBoundsException | BufferUnderflowException e) {
      throw new IOException("not a health history", e);
    } finally {
      inflater.end();
    }
  }

  private static String[] readTexts(byte[] bytes, ByteBuffer in) throws IOException {
    int count = readCount(in);
    if (count > in.remaining()) {
      throw new IOException("invalid count: " + count);
    }
    String[] texts = new String[count];
    DataInputStream rest =
        new DataInputStream(new ByteArrayInputStream(bytes, in.position(), in.remaining()));
    for (int i = 0; i < count; i++) {
      texts[i] = rest.readUTF();
    }
    in.position(in.limit() - rest.available());
    return texts;
  }

  private static Sample readSample(ByteBuffer in, String[] texts, long[] means, Sample previous)
      throws IOException {
    long first = previous.lastCycle() + readSigned(in);
    long number = first + readSigned(in);
    long run = previous.run() + readSigned(in);
    long from = previous.fromMillis() + readSigned(in);
    long to = from + readSigned(in);
    long mono = previous.monoMillis() + readSigned(in);
    int count = readCount(in);
    List<ReadingSummary> spans = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int name = readCount(in);
      ReadingSummary span = readSummary(in, texts[name], means[name]);
      means[name] = span.mean();
      spans.add(span);
    }
    SortedMap<String, String> reasons = new TreeMap<>();
    int reasonCount = readCount(in);
    for (int i = 0; i < reasonCount; i++) {
      reasons.put(texts[readCount(in)], texts[readCount(in)]);
    }
    return new Sample(first, number, run, from, to, mono, spans, reasons);
  }

  private static ReadingSummary readSummary(ByteBuffer in, String name, long previous)
      throws IOException {
    int flags = Byte.toUnsignedInt(in.get());
    HealthState state = STATES.get(flags & 3);
    long mean = previous + readSigned(in);
    if ((flags & SINGLE_VALUE_FLAG) != 0) {
      return new ReadingSummary(name, mean, mean, mean, 1, state, 0, 0);
    }
    long low = mean - readSigned(in);
    long high = mean + readSigned(in);
    int looks = readCount(in);
    boolean bad = state != HealthState.OK;
    return new ReadingSummary(
        name, low, mean, high, looks, state, bad ? readSigned(in) : 0, bad ? readSigned(in) : 0);
  }

  private static int intern(Map<String, Integer> texts, String text) {
    Integer known = texts.putIfAbsent(text, texts.size());
    return known == null ? texts.size() - 1 : known;
  }

  private static void writeSigned(DataOutputStream out, long value) throws IOException {
    writeVarint(out, (value << 1) ^ (value >> 63));
  }

  private static long readSigned(ByteBuffer in) throws IOException {
    long value = readVarint(in);
    return (value >>> 1) ^ -(value & 1);
  }

  private static void writeVarint(DataOutputStream out, long value) throws IOException {
    long rest = value;
    while ((rest & ~0x7FL) != 0) {
      out.writeByte((int) (rest & 0x7F) | 0x80);
      rest >>>= 7;
    }
    out.writeByte((int) rest);
  }

  private static long readVarint(ByteBuffer in) throws IOException {
    long value = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      int next = Byte.toUnsignedInt(in.get());
      value |= (long) (next & 0x7F) << shift;
      if (next < 0x80) {
        return value;
      }
    }
    throw new IOException("unterminated varint");
  }

  private static int readCount(ByteBuffer in) throws IOException {
    long value = readVarint(in);
    if (value < 0 || value > COUNT_MAX) {
      throw new IOException("invalid count: " + value);
    }
    return (int) value;
  }
}
