package io.echofield.swarmkit.link.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.link.LineSpeed;
import io.echofield.swarmkit.link.Traffic;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings.Address;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings.Broker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DiallerTest {
  @Test
  void theAddressThatWasLostIsTriedLast() throws IOException {
    try (ServerSocket one = door();
        ServerSocket two = door();
        ServerSocket three = door()) {
      Dialler dialler = dialler(one, two, three);
      assertThat(dialled(dialler)).isEqualTo(one.getLocalPort());
      dialler.recordSuccess();

      assertThat(dialler.skipAddress()).isTrue();
      assertThat(dialled(dialler)).isEqualTo(two.getLocalPort());
      assertThat(dialler.skipAddress()).isTrue();
      assertThat(dialled(dialler)).isEqualTo(three.getLocalPort());
      assertThat(dialler.skipAddress()).isFalse();
      assertThat(dialled(dialler)).isEqualTo(one.getLocalPort());
    }
  }

  @Test
  void aSlowLineGetsItsTimeWhenNoAddressAnsweredQuickly() throws IOException {
    try (ServerSocket one = door();
        ServerSocket two = door()) {
      Dialler dialler = dialler(one, two);
      assertThat(dialled(dialler)).isEqualTo(one.getLocalPort());
      assertThat(dialler.answerMillisMax()).isEqualTo(4_000);
      assertThat(dialler.skipAddress()).isTrue();
      assertThat(dialler.answerMillisMax()).isEqualTo(4_000);
      assertThat(dialler.skipAddress()).isFalse();
      assertThat(dialler.answerMillisMax()).isEqualTo(BrokerConnection.ANSWER_MILLIS_MAX);
      dialler.recordSuccess();
      assertThat(dialler.answerMillisMax()).isEqualTo(4_000);
      assertThat(dialler(one).answerMillisMax()).isEqualTo(BrokerConnection.ANSWER_MILLIS_MAX);
    }
  }

  @Test
  void theLostIpAddressOfAHostNameIsTriedLast() throws IOException {
    InetAddress one = InetAddress.getByName("192.0.2.1");
    InetAddress two = InetAddress.getByName("192.0.2.2");
    InetAddress three = InetAddress.getByName("192.0.2.3");
    InetAddress other = InetAddress.getByName("192.0.2.4");
    assertThat(Dialler.sortFailedLast(List.of(one, two, three), List.of(other, two, one)))
        .containsExactly(three, two, one);
  }

  private static ServerSocket door() throws IOException {
    return new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
  }

  private static Dialler dialler(ServerSocket... doors) {
    List<Address> addresses =
        Stream.of(doors).map(door -> new Address("127.0.0.1", door.getLocalPort())).toList();
    return new Dialler(
        new Broker(addresses, Optional.empty(), Optional.empty()), new Traffic(), new LineSpeed());
  }

  private static int dialled(Dialler dialler) throws IOException {
    dialler.dial().close();
    return dialler.current().port();
  }
}
