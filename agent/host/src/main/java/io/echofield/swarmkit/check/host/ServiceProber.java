package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.machine.HangGuard;
import io.echofield.swarmkit.machine.mount.FolderDisk;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/** Tests whether a service is working. */
final class ServiceProber {
  private final ServiceProbe probe;
  private final HangGuard hangGuard = new HangGuard();

  private final Optional<LastWrite> lastWrite;
  private final Optional<FolderDisk> disk;

  ServiceProber(ServiceProbe probe) {
    this.probe = probe;
    this.lastWrite =
        probe instanceof ServiceProbe.WrittenFile written
            ? Optional.of(new LastWrite(written.file()))
            : Optional.empty();
    this.disk =
        probe instanceof ServiceProbe.WrittenFile written
            ? Optional.of(new FolderDisk(FilePattern.baseFolder(written.file())))
            : Optional.empty();
  }

  /**
   * The result of one check.
   *
   * @param fault why the service does not work; empty if it does
   * @param tooEarly whether the service has not run long enough to tell
   * @param timedOut whether the service did not answer, or even accept, in time
   */
  record Result(String fault, boolean tooEarly, boolean timedOut) {
    static Result fault(String fault) {
      return new Result(fault, false, false);
    }

    static Result timeout(String fault) {
      return new Result(fault, false, true);
    }
  }

  /**
   * Runs the probe once.
   *
   * @param ageMillis the service's uptime; a file written before the service started does not show
   *     that it works
   * @param startNanos when the whole check began, for the timeout message
   */
  Result probe(long ageMillis, long startNanos, long deadlineNanos)
      throws IOException, InterruptedException {
    if (probe instanceof ServiceProbe.Answer answer) {
      Result seen = probeTarget(answer.target(), deadlineNanos);
      return seen.timedOut()
          ? Result.timeout(NamedFindings.withWaitTime(seen.fault(), deadlineNanos - startNanos))
          : seen;
    }
    if (probe instanceof ServiceProbe.WrittenFile written) {
      return probeFile(written, ageMillis, deadlineNanos);
    }
    return Result.fault("");
  }

  private Result probeTarget(Target target, long deadlineNanos)
      throws IOException, InterruptedException {
    try {
      return hangGuard.call(
          () -> sendRequest(target, deadlineNanos), deadlineNanos + HangGuard.GRACE_NANOS);
    } catch (TimeoutException e) {
      return Result.timeout(NamedFindings.NO_ANSWER);
    }
  }

  private static Result sendRequest(Target target, long deadlineNanos) {
    try {
      if (target.kind() == Target.Kind.TCP) {
        List<Integer> port = List.of(target.port());
        PortProbe.connectToAny(target.host(), port, target.via(), false, deadlineNanos);
        return Result.fault("");
      }
      int status = HttpProbe.status(target, deadlineNanos);
      return Result.fault(status >= 200 && status < 400 ? "" : "HTTP " + status);
    } catch (NoAnswerException e) {
      return Result.timeout(e.getMessage());
    } catch (IOException e) {
      return Result.fault(String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT));
    }
  }

  /**
   * Fails the check if the log's disk is missing. That is not a failure of the service, and a
   * restart would not help.
   */
  private void requireDisk(long deadlineNanos) throws IOException, InterruptedException {
    try {
      Optional<FolderDisk.MissingDisk> missing =
          hangGuard.call(() -> disk.orElseThrow().findMissingDisk(), deadlineNanos);
      if (missing.isPresent()) {
        throw new IOException(missing.get().reason() + "; " + missing.get().advice());
      }
    } catch (TimeoutException e) {
      throw new IOException("the disk that holds the log is not responding", e);
    }
  }

  private Result probeFile(ServiceProbe.WrittenFile written, long ageMillis, long deadlineNanos)
      throws IOException, InterruptedException {
    Path file = written.file();
    long toleratedMillis = Math.min(ageMillis, written.withinMillis());
    boolean tooEarly = ageMillis < written.withinMillis();
    Optional<LastWrite.Silence> silence;
    try {
      silence = hangGuard.call(() -> lastWrite.orElseThrow().poll(toleratedMillis), deadlineNanos);
    } catch (AccessDeniedException e) {
      throw new IOException("permission denied: " + file, e);
    } catch (TimeoutException e) {
      throw new IOException("the disk that holds " + file + " is not responding", e);
    }
    if (silence.filter(seen -> seen.millis() <= toleratedMillis).isPresent()) {
      disk.orElseThrow().rememberMount();
      return Result.fault("");
    }
    requireDisk(deadlineNanos);
    String fault =
        silence
            .flatMap(seen ->
                seen.newest().map(name -> name + " silent for " + Spans.approximate(seen.millis())))
            .orElse("no file " + file);
    return new Result(fault, tooEarly, false);
  }
}
