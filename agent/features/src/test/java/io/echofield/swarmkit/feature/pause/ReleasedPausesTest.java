package io.echofield.swarmkit.feature.pause;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.feature.RecordTasks;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The expected values were written by release 3775dedd. */
class ReleasedPausesTest {
  private static final Author VAN = new Author(Bytes.ofHex("0a0b0c0d0e00"));
  private static final Author MAST = new Author(Bytes.ofHex("0a0b0c0d0e01"));

  @Test
  void aPauseKeepsItsBytes() {
    Pause pause = new Pause(Optional.of(Instant.ofEpochSecond(1_800_000_000)), "at work");

    assertStoredAs(
        new PauseRequest(List.of(VAN, MAST), Optional.of("web"), Optional.of(pause)),
        Map.of(
            "machines",
            "0a0b0c0d0e00 0a0b0c0d0e01",
            "paused",
            "yes",
            "reason",
            "at work",
            "service",
            "web",
            "until",
            "1800000000"));
  }

  @Test
  void theEndOfAPauseKeepsItsBytes() {
    assertStoredAs(
        new PauseRequest(List.of(VAN), Optional.empty(), Optional.empty()),
        Map.of("machines", "0a0b0c0d0e00", "paused", "no"));
  }

  private static void assertStoredAs(PauseRequest request, Map<String, String> parameters) {
    ActionName action = new ActionName("swarm-pause");

    assertThat(request.toCommand())
        .isEqualTo(new Command.RecordTask(action, new TreeMap<>(parameters)));
    assertThat(
            PauseRequest.TYPE
                .reader()
                .read(RecordTasks.of(action, parameters), key -> Optional.empty()))
        .contains(request);
  }
}
