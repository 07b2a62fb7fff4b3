package io.echofield.swarmkit.testing;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Mutates valid inputs at random and gives them to a parser, which must return a result or throw an
 * exception that it declares for wrong input, without much CPU time or memory. CPU time is counted
 * in {@link ReferenceWork}, so the verdict is the same on a fast and on a slow machine.
 *
 * <p>{@code -Dechofield.fuzz.cases=N} sets the number of cases for each parser, {@code
 * -Dechofield.fuzz.seed=S} the seed of the first. Without them, {@code -Dechofield.full=true} gives
 * 50 times the cases, and {@code -Dechofield.seed} the seed. A failure prints the input.
 */
public final class Fuzzer {
  private static final int CASES =
      Integer.getInteger(
          "echofield.fuzz.cases", Boolean.getBoolean("echofield.full") ? 25_000 : 500);
  private static final long SEED =
      Long.getLong("echofield.fuzz.seed", Long.getLong("echofield.seed", 1));

  /**
   * Maximum length of an input. Longer ones are truncated, since real inputs are bounded before
   * parsing.
   */
  private static final int INPUT_BYTES_MAX = 65_536;

  /** Stack size of the parsing thread, the same as that of an agent's threads. */
  private static final long STACK_BYTES = 512L << 10;

  private static final int SHOWN_BYTES_MAX = 1_000;
  private static final long ALLOCATED_BYTES_MAX = 128L << 20;

  /** Maximum CPU time of a case, in {@link ReferenceWork}: about a second. */
  private static final int WORK_MAX = 200;

  /**
   * Maximum number of times that an expensive case is measured. The first call also loads and
   * interprets classes.
   */
  private static final int MEASUREMENTS_MAX = 3;

  /** Multiple of the CPU limit at which a running case is treated as an endless loop. */
  private static final int ENDLESS_FACTOR = 30;

  private static final long WATCHDOG_INTERVAL_MILLIS = 200;

  /**
   * Number of consecutive intervals without CPU time after which a case is treated as blocked: 2
   * min.
   */
  private static final int IDLE_INTERVALS_MAX = 600;

  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  /** Extreme numbers, strings and lengths that are inserted into inputs. */
  private static final List<String> EXTREMES =
      List.of(
          "-1",
          "0",
          "65536",
          "2147483648",
          "9223372036854775807",
          "99999999999999999999",
          "1e999999999",
          "NaN",
          "+1000000000-12-31T23:59:59Z",
          "%00",
          "\u0000",
          "\uffff",
          "\r\n",
          "../..",
          "[[[[[[[[",
          "{{{{{{{{",
          "&a [*a,*a]",
          "ß");

  private final SplittableRandom random;
  private final List<byte[]> samples;

  private Fuzzer(long seed, List<byte[]> samples) {
    this.random = new SplittableRandom(seed);
    this.samples = samples;
  }

  /** A parser of binary input. */
  @FunctionalInterface
  public interface Parser {
    void read(byte[] input) throws Exception;
  }

  /** A parser of text input. */
  @FunctionalInterface
  public interface TextParser {
    void read(String text) throws Exception;
  }

  /**
   * A parser to be tested.
   *
   * @param samples valid inputs
   * @param expectedException the exception that the parser throws for invalid input; {@link
   *     NoRefusal} if it never throws
   */
  public record Target(
      String name,
      List<byte[]> samples,
      Class<? extends Exception> expectedException,
      Parser parser) {
    public Target {
      samples = List.copyOf(samples);
    }

    /** Returns a target for a text parser. */
    public static Target ofText(
        String name,
        List<String> samples,
        Class<? extends Exception> expectedException,
        TextParser parser) {
      return new Target(
          name,
          samples.stream().map(text -> text.getBytes(StandardCharsets.UTF_8)).toList(),
          expectedException,
          input -> parser.read(new String(input, StandardCharsets.UTF_8)));
    }

    @Override
    public String toString() {
      return name;
    }
  }

  /** Placeholder exception type for parsers that must never throw. */
  public static final class NoRefusal extends Exception {
    private static final long serialVersionUID = 1L;

    private NoRefusal() {}
  }

  /**
   * Tests a parser.
   *
   * @throws AssertionError if the parser throws an undeclared exception or exceeds a limit; the
   *     message has the seed and the input
   */
  public static void test(Target target) {
    test(target, CASES);
  }

  /** Tests a slow parser with fewer cases. */
  public static void test(Target target, int cases) {
    test(target, cases, WORK_MAX);
  }

  /** Tests a parser with a custom CPU limit, in {@link ReferenceWork}. */
  static void test(Target target, int cases, int workMax) {
    Trial trial = new Trial(target, workMax);
    FutureTask<Boolean> all = new FutureTask<>(() -> trial.checkAll(cases), true);
    Thread thread = new Thread(null, all, "fuzzer", STACK_BYTES);
    thread.setDaemon(true);
    thread.start();
    while (true) {
      try {
        all.get(WATCHDOG_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
        return;
      } catch (TimeoutException e) {
        trial.requireProgress(THREADS.getThreadCpuTime(thread.threadId()));
      } catch (ExecutionException e) {
        throw new AssertionError(e.getCause().getMessage(), e.getCause());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new AssertionError("interrupted", e);
      }
    }
  }

  /** Returns the default number of cases per parser. */
  public static int cases() {
    return CASES;
  }

  /** One call of the parser; {@code startNanos} is the CPU time of its thread before it. */
  @SuppressWarnings("ArrayRecordComponent") // calls are never compared
  private record Call(String origin, byte[] input, long startNanos) {}

  /** The cases of one parser: one thread checks them, and another watches it. */
  private static final class Trial {
    // Set at construction.
    private final Target target;
    private final int workMax;
    private final long referenceNanos = ReferenceWork.baselineNanos();

    // Written by the checking thread.
    private final AtomicReference<Call> current = new AtomicReference<>();

    // Confined to the watchdog thread.
    private long lastCpuNanos;
    private int idleIntervals;

    Trial(Target target, int workMax) {
      this.target = target;
      this.workMax = workMax;
    }

    void checkAll(int cases) {
      for (byte[] sample : target.samples()) {
        check("a valid input", sample, NoRefusal.class);
      }
      for (int i = 0; i < cases; i++) {
        byte[] input = new Fuzzer(SEED + i, target.samples()).input();
        check("-Dechofield.fuzz.seed=" + (SEED + i), input, target.expectedException());
      }
    }

    private void check(String origin, byte[] input, Class<? extends Exception> expectedException) {
      long unitNanos = referenceNanos;
      for (int measurement = 1; ; measurement++) {
        long allocated = THREADS.getCurrentThreadAllocatedBytes();
        Call call = new Call(origin, input, THREADS.getCurrentThreadCpuTime());
        read(call, expectedException);
        long work = (THREADS.getCurrentThreadCpuTime() - call.startNanos()) / unitNanos;
        allocated = THREADS.getCurrentThreadAllocatedBytes() - allocated;
        if (allocated <= ALLOCATED_BYTES_MAX && work <= workMax) {
          return;
        }
        if (measurement == MEASUREMENTS_MAX) {
          String cost = allocated + " bytes and " + work + " times the reference work";
          throw new AssertionError(failureMessage(call, cost));
        }
        // The speed of a CPU changes with its clock rate and with the load on its siblings.
        unitNanos = ReferenceWork.measureNanos();
      }
    }

    private void read(Call call, Class<? extends Exception> expectedException) {
      current.set(call);
      try {
        target.parser().read(call.input().clone());
      } catch (Exception | StackOverflowError | OutOfMemoryError e) {
        if (!expectedException.isInstance(e)) {
          throw new AssertionError(failureMessage(call, e.toString()), e);
        }
      } finally {
        current.set(null);
      }
    }

    /** Fails if the current call loops or is blocked, by the CPU time of the checking thread. */
    void requireProgress(long cpuNanos) {
      idleIntervals = cpuNanos == lastCpuNanos ? idleIntervals + 1 : 0;
      lastCpuNanos = cpuNanos;
      Call call = current.get();
      if (call == null) {
        return;
      }
      long work = (cpuNanos - call.startNanos()) / referenceNanos;
      if (work > (long) ENDLESS_FACTOR * workMax || idleIntervals > IDLE_INTERVALS_MAX) {
        throw new AssertionError(failureMessage(call, "does not end"));
      }
    }

    /** Builds the failure message. A long input is truncated, since the seed reproduces it. */
    private String failureMessage(Call call, String what) {
      int size = call.input().length;
      byte[] part = Arrays.copyOf(call.input(), Math.min(size, SHOWN_BYTES_MAX));
      return String.format(
          Locale.ROOT,
          "%s, %s: %s%n%d bytes: %s%nin hex: %s",
          target.name(),
          call.origin(),
          what,
          size,
          new String(part, StandardCharsets.UTF_8),
          HexFormat.of().formatHex(part));
    }
  }

  private byte[] input() {
    byte[] bytes = anySample();
    for (int i = 1 + random.nextInt(3); i > 0; i--) {
      bytes = mutate(bytes);
    }
    return bytes.length > INPUT_BYTES_MAX ? Arrays.copyOf(bytes, INPUT_BYTES_MAX) : bytes;
  }

  private byte[] mutate(byte[] bytes) {
    int from = random.nextInt(bytes.length + 1);
    int to = from + random.nextInt(Math.min(32, bytes.length - from) + 1);
    return switch (random.nextInt(8)) {
      case 0, 1 -> flipBit(bytes);
      case 2 -> replace(bytes, from, to, new byte[0]);
      case 3 -> Arrays.copyOf(bytes, from);
      case 4 -> replace(bytes, to, to, repeat(Arrays.copyOfRange(bytes, from, to)));
      case 5 -> replace(bytes, from, from, junk());
      case 6 -> withToken(bytes, token(anySample()));
      default ->
          withToken(
              bytes,
              EXTREMES.get(random.nextInt(EXTREMES.size())).getBytes(StandardCharsets.UTF_8));
    };
  }

  private byte[] flipBit(byte[] bytes) {
    byte[] flipped = bytes.clone();
    if (bytes.length > 0) {
      flipped[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
    }
    return flipped;
  }

  /** Repeats the bytes, usually up to three times and sometimes up to 2,000 times. */
  private byte[] repeat(byte[] part) {
    int times = random.nextInt(8) == 0 ? random.nextInt(2_000) : random.nextInt(4);
    byte[] all = new byte[part.length * times];
    for (int i = 0; i < times; i++) {
      System.arraycopy(part, 0, all, i * part.length, part.length);
    }
    return all;
  }

  private byte[] junk() {
    byte[] junk = new byte[1 + random.nextInt(16)];
    random.nextBytes(junk);
    return junk;
  }

  private byte[] withToken(byte[] bytes, byte[] token) {
    int[] range = tokenRange(bytes);
    return replace(bytes, range[0], range[1], token);
  }

  private byte[] token(byte[] bytes) {
    int[] range = tokenRange(bytes);
    return Arrays.copyOfRange(bytes, range[0], range[1]);
  }

  /** Returns the start and end of a random word or number, or of a single byte between them. */
  private int[] tokenRange(byte[] bytes) {
    if (bytes.length == 0) {
      return new int[] {0, 0};
    }
    int from = random.nextInt(bytes.length);
    int to = from + 1;
    while (Character.isLetterOrDigit(bytes[from]) && from > 0 && isWordCharacter(bytes[from - 1])) {
      from--;
    }
    while (isWordCharacter(bytes[to - 1]) && to < bytes.length && isWordCharacter(bytes[to])) {
      to++;
    }
    return new int[] {from, to};
  }

  private static boolean isWordCharacter(byte letter) {
    return Character.isLetterOrDigit(letter);
  }

  private static byte[] replace(byte[] bytes, int from, int to, byte[] replacement) {
    byte[] all = new byte[bytes.length - (to - from) + replacement.length];
    System.arraycopy(bytes, 0, all, 0, from);
    System.arraycopy(replacement, 0, all, from, replacement.length);
    System.arraycopy(bytes, to, all, from + replacement.length, bytes.length - to);
    return all;
  }

  private byte[] anySample() {
    return samples.get(random.nextInt(samples.size()));
  }
}
