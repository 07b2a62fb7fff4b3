package io.echofield.swarmkit.app.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.problem.ProblemCode;
import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.machine.network.PortUser;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BrokerFaultTest {
  @Test
  void aServiceOnThePortCanBeStopped() {
    assertThat(command(user("mosquitto", "mosquitto.service")))
        .isEqualTo("sudo systemctl disable --now mosquitto");
  }

  @Test
  void stoppingAServiceIsNotSuggestedIfItsHelperHoldsThePort() {
    assertThat(command(user("docker-proxy", "docker.service"))).isEqualTo("ps -fp 612");
  }

  @Test
  void aProgramThatOnlyRootMaySeeIsFoundByACommand() {
    assertThat(command(new PortUser("", 0, Optional.empty())))
        .isEqualTo("sudo ss -ltnp 'sport = :8883'");
  }

  private static String command(PortUser user) {
    return MessageCatalog.of(BrokerFault.portInUse(8883, user), "command");
  }

  @Test
  void aMissingPackageHasItsOwnCode() {
    assertThat(
            BrokerFault.of(new BrokerException(BrokerException.Reason.NOT_INSTALLED, "no")).code())
        .isEqualTo(ProblemCode.BROKER_MISSING);
    assertThat(BrokerFault.of(new BrokerException(BrokerException.Reason.FAILED, "no")).code())
        .isEqualTo(ProblemCode.BROKER_FAILED);
  }

  private static PortUser user(String program, String unit) {
    return new PortUser(program, 612, Optional.of(unit));
  }
}
