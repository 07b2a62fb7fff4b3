package io.echofield.swarmkit.link.mqtt;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.broker.GatewayRight;
import io.echofield.swarmkit.core.id.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when a gateway may publish the health of other nodes. */
class PeerHealthPermissionTest {
  private final PeerHealthPermission places = new PeerHealthPermission();

  @Test
  void aBrokerThatRefusesIsNotAskedAgain() {
    places.recordDenial();
    places.recordSuccess();
    assertThat(places.isAllowed()).isFalse();
  }

  @Test
  void aBrokerThatClosesEachTimeIsNotAskedAgain() {
    places.recordDisconnect();
    places.recordDisconnect();
    places.recordSuccess();
    places.recordDisconnect();
    places.recordDisconnect();
    assertThat(places.isAllowed()).isTrue();
    places.recordDisconnect();
    assertThat(places.isAllowed()).isFalse();
  }

  @ParameterizedTest(name = "a broker with the property {0}")
  @CsvSource({GatewayRight.PROPERTY + ", true", "region, false"})
  void aBrokerOfTheSwarmAnnouncesThatItAcceptsPeerHealth(String property, boolean takes)
      throws IOException {
    ByteArrayOutputStream properties = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(properties);
    out.writeByte(0x26); // user property
    out.writeUTF(property);
    out.writeUTF("1");
    out.writeByte(0x21); // receive maximum
    out.writeShort(20);
    byte[] body = ("\0\0" + (char) properties.size()).getBytes(US_ASCII);
    Connack connack =
        Connack.read(Bytes.copyOf(body).concat(Bytes.copyOf(properties.toByteArray())))
            .orElseThrow();
    assertThat(connack.allowsGateways()).isEqualTo(takes);
    assertThat(connack.receiveMaximum()).as("what follows is read").isEqualTo(20);
  }
}
