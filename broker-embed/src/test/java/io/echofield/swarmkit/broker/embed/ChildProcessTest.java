package io.echofield.swarmkit.broker.embed;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.echofield.swarmkit.testing.Waits;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class ChildProcessTest {
  @Test
  void theLogShowsWhatASlowStartIsWaitingFor(@TempDir Path folder) throws Exception {
    Path logged = folder.resolve("logged");
    String slow =
        "echo swarmkit-broker awaits its files; until [ -e \"$0\" ]; do sleep 0.05; done;"
            + " echo swarmkit-broker ready 127.0.0.1 1 2 -; cat >/dev/null";
    Logger log = (Logger) LoggerFactory.getLogger(ChildBroker.class);
    ListAppender<ILoggingEvent> lines =
        new ListAppender<>() {
          @Override
          protected void append(ILoggingEvent line) {
            super.append(line);
            if (line.getFormattedMessage().contains("its files")) {
              logged.toFile().mkdir();
            }
          }
        };
    lines.start();
    log.setLevel(Level.INFO);
    log.addAppender(lines);
    ChildProcess child =
        ChildProcess.launch(
            List.of("/bin/sh", "-c", slow, logged.toString()),
            Swarm.settings(Path.of("/x"), 0),
            (client, missed) -> {});
    try {
      assertThat(child.awaitReady(Waits.ampleTimeout().toMillis(), 200).port()).isEqualTo(1);
    } finally {
      log.detachAppender(lines);
      log.setLevel(null);
      child.kill();
    }
    assertThat(lines.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .anyMatch(line ->
            line.matches("broker=child state=starting seconds=\\d+ waiting_for=\"its files\""));
  }
}
