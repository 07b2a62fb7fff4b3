package io.echofield.swarmkit.feature.transfer.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CarryAdviceTest {
  private static CarryAdvice advice(String via) {
    return new CarryAdvice("station", via, List.of("van-1"), List.of("van-2"));
  }

  @Test
  void aPutWithoutCarrierNamesTheConsentTheFirstVisitAndTheDrive() {
    assertThat(String.join("; ", advice("").notLoaded(true).nextSteps()))
        .contains("van-2: sudo echofield config accept carry", "--via van-1", "sync inbox");
    assertThat(advice("").awaited().nextSteps()).noneMatch(step -> step.contains("--via"));
  }

  @Test
  void aNamedVanNeedsItsConsentOrALink() {
    assertThat(advice("van-2").notLoaded(true).nextSteps().get(0))
        .contains("van-2", "accept carry");
    assertThat(advice("van-1").notLoaded(true).nextSteps().get(0)).startsWith("connect van-1");
  }
}
