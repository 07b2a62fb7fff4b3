package io.echofield.swarmkit.app.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsFixture;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartCheckTest {
  private static final String BROKER = "broker: {enabled: true, bind: 0.0.0.0}";
  private static final String HUB = "http: {links: '0.0.0.0:8480'}";

  @TempDir Path folder;

  private Settings settings(String yaml) {
    return new SettingsFixture(folder).settings("node_id: van\ndata_dir: data\n" + yaml);
  }

  @Test
  void anOpenSwarmCannotListenOnTheNetwork() throws AgentException {
    StartCheck.require(settings(""));

    assertThatThrownBy(() -> StartCheck.require(settings(BROKER)))
        .hasMessageContaining("the broker of an open swarm");
    assertThatThrownBy(() -> StartCheck.require(settings(HUB)))
        .hasMessageContaining("in an open swarm the hub");
    assertThat(settings("").dataDir()).doesNotExist();
  }

  @Test
  void aClosedSwarmCanListenButKeepsItsName() throws AgentException {
    try (Agent agent = Agent.offline(settings(""))) {
      assertThat(agent.api().call("swarm.create", Map.of("title", "farm")).isError()).isFalse();
    }

    assertThatCode(() -> StartCheck.require(settings(BROKER + "\n" + HUB)))
        .doesNotThrowAnyException();
    assertThatThrownBy(() -> StartCheck.require(settings("topic_root: other")))
        .hasMessageContaining("specifies swarm \"other\" but the keys");
  }
}
