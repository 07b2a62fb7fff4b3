package io.echofield.swarmkit.feature.shared;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RolloutStepTest {
  private static final SharedText OLD_ALL = text(1, "");
  private static final SharedText OLD_NORTH = text(2, "site=north");
  private static final SharedText VAN = text(3, "node=van");
  private static final SharedText NORTH = text(4, "site=north");
  private static final SharedText ALL = text(5, "");

  @Test
  void newTextsAreFirstTriedTogether() {
    List<SharedText> wanted = List.of(ALL, NORTH, VAN);

    assertThat(RolloutStep.next(List.of(OLD_ALL, VAN), wanted, text -> false))
        .isEqualTo(new RolloutStep(wanted, List.of(ALL, NORTH)));
  }

  @Test
  void afterAFailureEachIsTriedAloneAmongTheOldOnes() {
    List<SharedText> wanted = List.of(ALL, NORTH, VAN);

    RolloutStep first = RolloutStep.next(List.of(OLD_ALL, OLD_NORTH, VAN), wanted, text -> true);
    RolloutStep second = RolloutStep.next(first.texts(), wanted, text -> true);

    assertThat(first).isEqualTo(new RolloutStep(List.of(OLD_ALL, NORTH, VAN), List.of(NORTH)));
    assertThat(second).isEqualTo(new RolloutStep(wanted, List.of(ALL)));
  }

  @Test
  void whatArrivesOrEndsAfterAFailureWaitsForTheSuspect() {
    assertThat(RolloutStep.next(List.of(VAN), List.of(ALL, NORTH), ALL::equals))
        .isEqualTo(new RolloutStep(List.of(ALL, VAN), List.of(ALL)));
  }

  @Test
  void ifATextEndsTheOneBelowItIsTheSuspect() {
    assertThat(RolloutStep.next(List.of(ALL, NORTH, VAN), List.of(ALL, VAN), text -> false))
        .isEqualTo(new RolloutStep(List.of(ALL, VAN), List.of(ALL)));
    assertThat(RolloutStep.next(List.of(ALL), List.of(), text -> false))
        .isEqualTo(new RolloutStep(List.of(), List.of()));
  }

  private static SharedText text(int number, String label) {
    return new SharedText("id-" + number, number, label, "base", "health: {}", new TreeMap<>());
  }
}
