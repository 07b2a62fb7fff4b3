package io.echofield.swarmkit.app.membership.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.echofield.swarmkit.core.id.NodeId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MembershipFileTest {
  @ParameterizedTest
  @CsvSource({
    "van-1,       raspberrypi, true",
    "van-2,       raspberrypi, false",
    "raspberrypi, raspberrypi, false"
  })
  void aChosenNodeNameIsNotReplacedWithoutConsent(String present, String host, boolean refused) {
    Throwable refusal =
        catchThrowable(() ->
            MembershipFile.requireMatchingNode(
                new NodeId(present), new NodeId("van-2"), new NodeId(host)));
    assertThat(refusal != null).isEqualTo(refused);
  }
}
