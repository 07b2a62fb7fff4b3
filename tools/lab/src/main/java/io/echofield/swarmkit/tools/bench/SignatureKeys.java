package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.Ed25519Verifier;
import io.echofield.swarmkit.tools.field.Build;
import io.echofield.swarmkit.tools.measure.BenchParameter;
import io.echofield.swarmkit.tools.measure.BenchTarget;
import io.echofield.swarmkit.tools.measure.Benchmark;
import io.echofield.swarmkit.tools.measure.Measurement;
import io.echofield.swarmkit.tools.measure.Metric;
import io.echofield.swarmkit.tools.measure.Plan;
import io.echofield.swarmkit.tools.measure.Series;
import io.echofield.swarmkit.tools.measure.Trial;
import io.echofield.swarmkit.tools.measure.Values;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/** Measures whether a signature check becomes slower with the number of members. */
final class SignatureKeys implements Benchmark {
  private static final Metric CHECK = new Metric("CPU time of a check", "µs", LOWER);
  private static final List<Integer> SIZES = List.of(100, 300, 1_000);
  private static final double GOAL_FACTOR = 1.2;

  private static final BenchParameter CHECKS =
      new BenchParameter(
          "checks",
          "number of checks to measure, after an equally long warm-up",
          3_000,
          1,
          1_000_000);

  @Override
  public String name() {
    return "signature-keys";
  }

  @Override
  public String description() {
    return "CPU time to check a signature when 100, 300 or 1,000 members sign in turn.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(CHECKS);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws IOException {
    List<Trial> trials = new ArrayList<>();
    for (int keys : SIZES) {
      List<String> arguments = List.of(Integer.toString(keys), Long.toString(values.get(CHECKS)));
      for (Build build : Build.all()) {
        trials.add(new Trial(keys + " keys", build.side(), _ -> measure(build, arguments)));
      }
    }
    List<BenchTarget> targets =
        SIZES.stream()
            .skip(1)
            .map(keys -> BenchTarget.relative(GOAL_FACTOR, series(keys), series(SIZES.getFirst())))
            .toList();
    return new Plan(0, trials, targets, Map.of());
  }

  private static Series series(int keys) {
    return new Series(keys + " keys", Trial.OURS, CHECK);
  }

  private static List<Measurement> measure(Build build, List<String> arguments)
      throws IOException, InterruptedException {
    try (MeasuredJvm child = MeasuredJvm.runWith(build, List.of(), Child.class, arguments)) {
      return List.of(new Measurement(CHECK, child.number(Child.MICROS)));
    }
  }

  /** The measured process. */
  static final class Child {
    private static final String MICROS = "micros";

    private Child() {}

    /** Arguments: the number of keys and of checks. */
    public static void main(String[] arguments) {
      Random random = new Random(1);
      Bytes message = Bytes.copyOf(new byte[64]);
      List<Ed25519Signer> signers =
          Stream.generate(() -> Ed25519Signer.generate(random))
              .limit(Integer.parseInt(arguments[0]))
              .toList();
      List<Bytes> signatures = signers.stream().map(signer -> signer.sign(message)).toList();
      int checks = Integer.parseInt(arguments[1]);
      Ed25519Verifier verifier = new Ed25519Verifier();
      ThreadMXBean thread = ManagementFactory.getThreadMXBean();
      long start = 0;
      for (int i = 0; i < 2 * checks; i++) {
        start = i == checks ? thread.getCurrentThreadCpuTime() : start;
        int key = i % signers.size();
        if (!verifier.verify(signers.get(key).publicKey(), message, signatures.get(key))) {
          throw new IllegalStateException("a valid signature was refused");
        }
      }
      System.out.println(MICROS + " " + (thread.getCurrentThreadCpuTime() - start) / 1e3 / checks);
      System.out.println(MeasuredJvm.DONE);
    }
  }
}
