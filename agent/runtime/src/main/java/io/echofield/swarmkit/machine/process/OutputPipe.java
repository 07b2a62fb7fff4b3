package io.echofield.swarmkit.machine.process;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * A started process and its output.
 *
 * <p>Java closes the pipe of a process when that process ends. A child that still writes, such as
 * {@code tee} or a trap, then dies of SIGPIPE.
 */
record OutputPipe(Process process, InputStream output) {
  private static final File CAT = new File("/bin/cat");

  /** Starts a process with the default output pipe, which Java closes when the process exits. */
  static OutputPipe start(ProcessBuilder builder) throws IOException {
    Process process = builder.start();
    return new OutputPipe(process, process.getInputStream());
  }

  /** Starts a process with a pipe that stays open for its children, if the machine has /proc. */
  static OutputPipe startWithPersistentPipe(ProcessBuilder builder) throws IOException {
    if (!CAT.canExecute()) {
      return start(builder);
    }
    // Java cannot create such a pipe, so reopen the stdout pipe of an idle helper process.
    Process helper = new ProcessBuilder(CAT.getPath()).start();
    try {
      helper.getInputStream().close();
      File pipe = ProcessTable.PROC.resolve(helper.pid() + "/fd/1").toFile();
      if (!pipe.canWrite()
          || helper.toHandle().parent().filter(ProcessHandle.current()::equals).isEmpty()) {
        return start(builder); // This also happens if /proc belongs to another PID namespace.
      }
      InputStream output = new FileInputStream(pipe);
      try {
        return new OutputPipe(builder.redirectOutput(pipe).start(), output);
      } catch (IOException e) {
        output.close();
        throw e;
      }
    } finally {
      helper.destroyForcibly();
    }
  }
}
