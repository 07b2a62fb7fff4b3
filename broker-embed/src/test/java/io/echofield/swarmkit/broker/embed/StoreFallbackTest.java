package io.echofield.swarmkit.broker.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.broker.BrokerEndpoints;
import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.broker.QuarantinedStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreFallbackTest {
  @TempDir Path folder;
  private Path messages;
  private int starts;

  @BeforeEach
  void useStore() throws IOException {
    messages = Files.createDirectories(folder.resolve("data/persistence"));
  }

  private void launch(BooleanSupplier fails) throws BrokerException {
    var _ =
        StoreFallback.launch(
            folder,
            () -> {
              starts++;
              BrokerFolders.of(folder).prepare();
              if (fails.getAsBoolean()) {
                throw new BrokerException(BrokerException.Reason.FAILED, "ended");
              }
              return new BrokerEndpoints("127.0.0.1", 1, 1, Optional.empty());
            },
            () -> false);
  }

  @Test
  void aStoreThatPreventsTheStartIsQuarantinedEachTime() throws Exception {
    for (int i = 0; i < 2; i++) {
      useStore();
      launch(() -> Files.exists(messages));
      assertThat(folder.resolve("data.corrupt/persistence")).exists();
      assertThat(folder.resolve("data.suspect")).doesNotExist();
    }
  }

  @Test
  void otherFailuresCostNoMessages() throws Exception {
    launch(() -> starts == 1);
    assertThatThrownBy(() -> launch(() -> true)).hasMessage("ended");
    assertThat(messages).exists();
    assertThat(QuarantinedStore.pathIn(folder)).doesNotExist();
  }

  @Test
  void aKillDuringTheTrialDoesNotHideTheLoss() throws Exception {
    Files.move(messages.getParent(), folder.resolve("data.suspect"));
    launch(() -> false);
    assertThat(QuarantinedStore.pathIn(folder).resolve("persistence")).exists();
  }
}
