package io.echofield.swarmkit.link.mqtt;

import static io.echofield.swarmkit.link.mqtt.ProtocolChoice.CONNECTION_LOST;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.link.mqtt.ProtocolChoice.Version;
import org.junit.jupiter.api.Test;

class ProtocolChoiceTest {
  private static final int BAD_CREDENTIALS = 134;

  /** Also Mosquitto's answer to a keep-alive above its {@code max_keepalive}. */
  private static final int IDENTIFIER_REJECTED = 2;

  private final ProtocolChoice choice = new ProtocolChoice();

  @Test
  void startsWithVersion5AndFallsBackImmediatelyIfUnsupported() {
    assertThat(choice.newConnection()).isInstanceOf(Mqtt5Connection.class);
    assertThat(choice.onFailure(ProtocolChoice.MALFORMED_PACKET)).isTrue();
    assertThat(choice.newConnection()).isInstanceOf(Mqtt3Connection.class);
    choice.onConnected();
    assertThat(choice.onFailure(CONNECTION_LOST)).isFalse();
    assertThat(choice.version()).as("remembered").isEqualTo(Version.V3);
  }

  @Test
  void aRefusedUserIsNoReasonForAnotherVersion() {
    assertThat(choice.onFailure(BAD_CREDENTIALS)).isFalse();
    assertThat(choice.version()).isEqualTo(Version.V5);
  }

  @Test
  void twoSilentClosesInARowTryTheOtherVersion() {
    choice.onFailure(CONNECTION_LOST);
    choice.onConnected();
    choice.onFailure(CONNECTION_LOST);
    assertThat(choice.version()).isEqualTo(Version.V5);
    choice.onFailure(CONNECTION_LOST);
    assertThat(choice.version()).isEqualTo(Version.V3);
    choice.onFailure(CONNECTION_LOST);
    choice.onFailure(CONNECTION_LOST);
    assertThat(choice.version()).as("and back").isEqualTo(Version.V5);
  }

  @Test
  void aBrokerThatKnowsOnlyNewerOnesGetsVersion5Again() {
    choice.onFailure(ProtocolChoice.UNSUPPORTED_VERSION);
    assertThat(choice.onFailure(ProtocolChoice.V3_UNACCEPTABLE_VERSION)).isFalse();
    assertThat(choice.version()).isEqualTo(Version.V5);
  }

  @Test
  void aGuessThatTheBrokerAcceptsIsCheckedAtOnce() {
    guess();
    assertThat(choice.onConnected()).isFalse();
    assertThat(choice.newConnection()).isInstanceOf(Mqtt5Connection.class);
    assertThat(choice.onConnected()).isTrue();
    assertThat(choice.newConnection()).isInstanceOf(Mqtt5Connection.class);
  }

  @Test
  void aBrokerThatClosesOnlyVersion5IsAskedAgainForEachNewConnection() {
    guess();
    assertThat(choice.onConnected()).isFalse();
    for (int connection = 0; connection < 3; connection++) {
      assertThat(choice.newConnection()).isInstanceOf(Mqtt5Connection.class);
      assertThat(choice.onFailure(CONNECTION_LOST)).isTrue();
      assertThat(choice.newConnection()).isInstanceOf(Mqtt3Connection.class);
      assertThat(choice.onConnected()).isTrue();
      assertThat(choice.version()).isEqualTo(Version.V3);
    }
  }

  @Test
  void aRefusalIn311CountsOnlyDirectlyAfterVersion5Failed() {
    guess();
    assertThat(choice.onFailure(IDENTIFIER_REJECTED)).isTrue();
    for (int code : new int[] {CONNECTION_LOST, ProtocolChoice.MALFORMED_PACKET}) {
      assertThat(choice.newConnection()).isInstanceOf(Mqtt5Connection.class);
      assertThat(choice.onFailure(code)).isTrue();
      assertThat(choice.newConnection()).isInstanceOf(Mqtt3Connection.class);
      assertThat(choice.onFailure(IDENTIFIER_REJECTED))
          .as("the operator gets this reason")
          .isFalse();
    }
  }

  private void guess() {
    choice.onFailure(CONNECTION_LOST);
    choice.onFailure(CONNECTION_LOST);
    assertThat(choice.newConnection()).isInstanceOf(Mqtt3Connection.class);
  }
}
