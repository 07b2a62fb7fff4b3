package io.echofield.swarmkit.app.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.settings.shared.SharedText;
import java.util.List;
import org.junit.jupiter.api.Test;

class TrialTest {
  private static final SharedText OLD_ALL = text(1, "");
  private static final SharedText OLD_NORTH = text(2, "site=north");
  private static final SharedText VAN = text(3, "node=van");
  private static final SharedText NORTH = text(4, "site=north");
  private static final SharedText ALL = text(5, "");

  @Test
  void newTextsAreFirstTriedTogether() {
    List<SharedText> wanted = List.of(ALL, NORTH, VAN);

    assertThat(Trial.next(List.of(OLD_ALL, VAN), wanted, text -> false))
        .isEqualTo(new Trial(wanted, List.of(ALL, NORTH)));
  }

  @Test
  void afterAFailureEachIsTriedAloneAmongTheOldOnes() {
    List<SharedText> wanted = List.of(ALL, NORTH, VAN);

    Trial first = Trial.next(List.of(OLD_ALL, OLD_NORTH, VAN), wanted, text -> true);
    Trial second = Trial.next(first.texts(), wanted, text -> true);

    assertThat(first).isEqualTo(new Trial(List.of(OLD_ALL, NORTH, VAN), List.of(NORTH)));
    assertThat(second).isEqualTo(new Trial(wanted, List.of(ALL)));
  }

  @Test
  void whatArrivesOrEndsAfterAFailureWaitsForTheSuspect() {
    assertThat(Trial.next(List.of(VAN), List.of(ALL, NORTH), ALL::equals))
        .isEqualTo(new Trial(List.of(ALL, VAN), List.of(ALL)));
  }

  @Test
  void ifATextEndsTheOneBelowItIsTheSuspect() {
    assertThat(Trial.next(List.of(ALL, NORTH, VAN), List.of(ALL, VAN), text -> false))
        .isEqualTo(new Trial(List.of(ALL, VAN), List.of(ALL)));
    assertThat(Trial.next(List.of(ALL), List.of(), text -> false))
        .isEqualTo(new Trial(List.of(), List.of()));
  }

  private static SharedText text(int number, String label) {
    return new SharedText("id-" + number, number, label, "base", "health: {}");
  }
}
