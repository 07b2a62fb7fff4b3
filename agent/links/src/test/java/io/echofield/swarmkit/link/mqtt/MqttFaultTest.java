package io.echofield.swarmkit.link.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.link.mqtt.MqttLinkSettings.Address;
import io.echofield.swarmkit.link.tls.TlsClient;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class MqttFaultTest {
  private static final MqttFault.Parties NAMED =
      new MqttFault.Parties(
          "mast:1883", "node-a~swarm-mast", "node-a", MqttFault.Login.USER, Optional.empty());

  private static final TlsClient NOTHING = new TlsClient(Optional.empty(), false, Optional.empty());

  static Stream<IOException> dialFailures() {
    return Stream.of(
        new UnknownHostException("mast"),
        new ConnectException("refused"),
        new SocketTimeoutException("timed out"),
        new NoRouteToHostException("no route"),
        new SSLHandshakeException("bad certificate"));
  }

  @ParameterizedTest
  @MethodSource("dialFailures")
  void eachConnectionFailureNamesTheAddressAndTheNextStep(IOException failure) {
    MqttFault fault = MqttFault.ofDial(failure, NAMED);
    assertThat(fault.reason()).contains("mast:1883");
    assertThat(fault.advice()).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 5, 134, 135})
  void aRefusedUserIsRetriedSlowly(int code) {
    MqttFault fault =
        MqttFault.ofConnect(new BrokerConnection.ConnectException(code, "no", null), NAMED);
    assertThat(fault.isPersistent()).isTrue();
    assertThat(fault.reason()).isEqualTo("the broker at mast:1883 does not let node-a in");
    assertThat(fault.advice()).isEqualTo("check the user name and the password file of this link");
  }

  @Test
  void aRefusedMemberIsAdvisedToCheckItsMembership() {
    MqttFault.Parties member =
        new MqttFault.Parties(
            "base:8883", "van-2~1", "van-2", MqttFault.Login.MEMBER, Optional.of(() -> NOTHING));
    MqttFault fault =
        MqttFault.ofConnect(new BrokerConnection.ConnectException(134, "no", null), member);
    assertThat(fault.advice())
        .startsWith("check on the broker's node that this node is still a member: echofield swarm");
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 136, 137, 139})
  void aBusyBrokerIsRetriedQuickly(int code) {
    assertThat(
            MqttFault.ofConnect(new BrokerConnection.ConnectException(code, "no", null), NAMED)
                .isPersistent())
        .isFalse();
  }

  @Test
  void aWrongPortIsSuggestedOnlyIfNoBrokerEverAnswered() {
    BrokerConnection.ConnectException silence =
        new BrokerConnection.ConnectException(32_000, "timed out", null);
    assertThat(MqttFault.ofConnect(32_000, silence, Optional.empty(), NAMED).advice())
        .contains("this port may require mqtts://");
    assertThat(MqttFault.ofKnownBroker(32_000, silence, Optional.empty(), NAMED).text())
        .isEqualTo(
            "the broker at mast:1883 does not answer; the broker may be hung: check its log, or"
                + " restart it");
  }

  @Test
  void aFaultSaysThatTheOtherAddressesAreTried() {
    MqttFault lost = MqttFault.ofLoss(-1, "closed", NAMED);
    Address mast = new Address("mast", 1883);
    assertThat(lost.withFailoverHint(List.of(mast))).isEqualTo(lost);
    assertThat(lost.withFailoverHint(List.of(mast, new Address("hill", 1883))).reason())
        .isEqualTo("connection to mast:1883 lost: closed; trying the other addresses");
  }

  @Test
  void twoAgentsWithOneKeyAreNamed() {
    MqttFault fault = MqttFault.ofLoss(MqttFault.TAKEN_OVER, "closed", NAMED);
    assertThat(fault.reason()).contains("took over the id node-a~swarm-mast");
    assertThat(fault.isPersistent()).isTrue();
  }
}
