package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.app.TestAgents.ok;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.broker.BrokerAccess;
import io.echofield.swarmkit.broker.BrokerEndpoints;
import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.broker.BrokerState;
import io.echofield.swarmkit.broker.LocalBroker;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.security.BrokerCertificate;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node says about its own broker, in a program that lacks the broker's package. */
@Needs.Time
@Gate
class OwnBrokerIT {
  @TempDir Path folder;

  private static final class NotInstalled implements LocalBroker {
    @Override
    public BrokerEndpoints start(Consumer<BrokerState> listener) throws BrokerException {
      throw new BrokerException(BrokerException.Reason.NOT_INSTALLED, "not here");
    }

    @Override
    public void admit(BrokerAccess access) {}

    @Override
    public void stop() {}
  }

  @Test
  void anInvitationAndAnAccountNameThePackageAndTheCertificateAllItsNames() throws Exception {
    Path data = folder.resolve("base");
    Surroundings here =
        new Surroundings(Map.of(), folder, folder.resolve("home"), "base", folder.resolve("none"));
    Settings settings =
        new SettingsLoader(here)
            .load(AgentFlags.none().with(Flag.DATA_DIR, data.toString()))
            .orElseThrow();
    try (Agent base =
        Agent.start(settings, RunningAgents.of(here), Optional.of(any -> new NotInstalled()))) {
      ok(base, "swarm.create", Map.of("title", "North Sea", "port", FreePort.find()));

      ApiAnswer invited = ok(base, "swarm.invite", Map.of());
      ApiAnswer account =
          ok(base, "broker.account.add", Map.of("name", "tank", "write", List.of("sensors/#")));
      ApiAnswer certificate = ok(base, "broker.certificate", Map.of());

      assertThat(account.text("broker_problem")).contains("install the package echofield-broker");
      assertThat(invited.text("broker_problem")).contains("install the package echofield-broker");
      assertThat(certificate.document().get("names"))
          .asInstanceOf(InstanceOfAssertFactories.LIST)
          .contains("localhost", "127.0.0.1")
          .containsExactlyElementsOf(
              BrokerCertificate.loadOrCreate(new NodeFolders(data).keys()).names());
    }
  }
}
