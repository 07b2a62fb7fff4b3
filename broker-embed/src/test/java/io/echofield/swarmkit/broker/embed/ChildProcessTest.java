package io.echofield.swarmkit.broker.embed;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class ChildProcessTest {
  @Test
  void theLogShowsWhatASlowStartIsWaitingFor() throws Exception {
    String slow =
        "echo swarmkit-broker awaits its files; sleep 0.5;"
            + " echo swarmkit-broker ready 127.0.0.1 1 2 -; cat >/dev/null";
    Logger log = (Logger) LoggerFactory.getLogger(ChildBroker.class);
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    log.setLevel(Level.INFO);
    log.addAppender(lines);
    ChildProcess child =
        ChildProcess.launch(List.of("/bin/sh", "-c", slow), Swarm.settings(Path.of("/x"), 0));
    try {
      assertThat(child.awaitReady(60_000, 200).port()).isEqualTo(1);
    } finally {
      log.detachAppender(lines);
      log.setLevel(null);
      child.kill();
    }
    assertThat(lines.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .contains("broker=child state=starting seconds=0 waiting_for=\"its files\"");
  }
}
