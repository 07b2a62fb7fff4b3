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

/** Checks whether a service does its work. */
final class ServiceProber {
  private final ServiceProbe proof;
  private final HangGuard patience = new HangGuard();

  private final Optional<LastWrite> lastWrite;
  private final Optional<FolderDisk> disk;

  ServiceProber(ServiceProbe proof) {
    this.proof = proof;
    this.lastWrite =
        proof instanceof ServiceProbe.WrittenFile written
            ? Optional.of(new LastWrite(written.file()))
            : Optional.empty();
    this.disk =
        proof instanceof ServiceProbe.WrittenFile written
            ? Optional.of(new FolderDisk(FilePattern.folder(written.file())))
            : Optional.empty();
  }

  /**
   * The result of one check.
   *
   * @param fault why the service does not work; empty if it does
   * @param tooEarly whether the service has not run long enough to tell
   * @param timedOut whether the service did not answer, or even accept, in time
   */
  record Seen(String fault, boolean tooEarly, boolean timedOut) {
    static Seen fault(String fault) {
      return new Seen(fault, false, false);
    }

    static Seen timeout(String fault) {
      return new Seen(fault, false, true);
    }
  }

  /**
   * Runs the probe once.
   *
   * @param ageMillis how long the service has been running: an older file proves nothing
   * @param begunNanos when the whole check began, for the timeout message
   */
  Seen look(long ageMillis, long begunNanos, long deadlineNanos)
      throws IOException, InterruptedException {
    if (proof instanceof ServiceProbe.Answer answer) {
      Seen seen = answerFault(answer.target(), deadlineNanos);
      return seen.timedOut()
          ? Seen.timeout(NamedFindings.timed(seen.fault(), deadlineNanos - begunNanos))
          : seen;
    }
    if (proof instanceof ServiceProbe.WrittenFile written) {
      return writtenFault(written, ageMillis, deadlineNanos);
    }
    return Seen.fault("");
  }

  private Seen answerFault(Target target, long deadlineNanos)
      throws IOException, InterruptedException {
    try {
      return patience.call(() -> ask(target, deadlineNanos), deadlineNanos + HangGuard.GRACE_NANOS);
    } catch (TimeoutException e) {
      return Seen.timeout(NamedFindings.NO_ANSWER);
    }
  }

  private static Seen ask(Target target, long deadlineNanos) {
    try {
      if (target.kind() == Target.Kind.TCP) {
        List<Integer> port = List.of(target.port());
        PortProbe.any(target.host(), port, target.via(), false, deadlineNanos);
        return Seen.fault("");
      }
      int status = HttpProbe.status(target, deadlineNanos);
      return Seen.fault(status >= 200 && status < 400 ? "" : "HTTP " + status);
    } catch (NoAnswerException e) {
      return Seen.timeout(e.getMessage());
    } catch (IOException e) {
      return Seen.fault(String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT));
    }
  }

  /**
   * Fails the check if the log's disk is missing. That is not a failure of the service, and a
   * restart would not help.
   */
  private void requireDisk(long deadlineNanos) throws IOException, InterruptedException {
    try {
      Optional<FolderDisk.Missing> missing =
          patience.call(() -> disk.orElseThrow().missing(), deadlineNanos);
      if (missing.isPresent()) {
        throw new IOException(missing.get().reason() + "; " + missing.get().next());
      }
    } catch (TimeoutException e) {
      throw new IOException("the disk that holds the log is not responding", e);
    }
  }

  private Seen writtenFault(ServiceProbe.WrittenFile written, long ageMillis, long deadlineNanos)
      throws IOException, InterruptedException {
    Path file = written.file();
    long usualMillis = Math.min(ageMillis, written.withinMillis());
    boolean tooEarly = ageMillis < written.withinMillis();
    Optional<LastWrite.Silence> silence;
    try {
      silence = patience.call(() -> lastWrite.orElseThrow().look(usualMillis), deadlineNanos);
    } catch (AccessDeniedException e) {
      throw new IOException("permission denied: " + file, e);
    } catch (TimeoutException e) {
      throw new IOException("the disk that holds " + file + " is not responding", e);
    }
    if (silence.filter(seen -> seen.millis() <= usualMillis).isPresent()) {
      disk.orElseThrow().use();
      return Seen.fault("");
    }
    requireDisk(deadlineNanos);
    String fault =
        silence
            .flatMap(
                seen ->
                    seen.newest()
                        .map(name -> name + " silent for " + Spans.approximate(seen.millis())))
            .orElse("no file " + file);
    return new Seen(fault, tooEarly, false);
  }
}
