package io.echofield.swarmkit.feature.carry.van;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CompanionsTest {
  private static final Author PEER = new Author(Bytes.ofHex("0000000000aa"));
  private static final Author STATION = new Author(Bytes.ofHex("0000000000bb"));
  private static final long MINUTE_MILLIS = 60_000;

  private final Companions companions = new Companions();

  @BeforeEach
  void hearBase() {
    companions.onBaseHeard(Set.of(PEER), -10 * MINUTE_MILLIS);
    companions.onBaseHeard(Set.of(PEER), 0);
  }

  @Test
  void membersThatLoseTheBaseTogetherAreNoStrangersForAnHour() {
    assertThat(companions.strangersAmong(Set.of(PEER, STATION), 59 * MINUTE_MILLIS))
        .containsExactly(STATION);
    assertThat(companions.strangersAmong(Set.of(PEER), 61 * MINUTE_MILLIS)).containsExactly(PEER);
  }

  @Test
  void onlyALongAbsenceMakesAStranger() {
    assertThat(companions.strangersAmong(Set.of(), MINUTE_MILLIS)).isEmpty();
    assertThat(companions.strangersAmong(Set.of(PEER), 2 * MINUTE_MILLIS)).isEmpty();
    assertThat(companions.strangersAmong(Set.of(), 3 * MINUTE_MILLIS)).isEmpty();
    assertThat(companions.strangersAmong(Set.of(PEER), 6 * MINUTE_MILLIS)).containsExactly(PEER);
  }

  @Test
  void aResidentHasSharedTheLinkOfTheBaseForTenMinutes() {
    companions.onBaseHeard(Set.of(PEER, STATION), 10 * MINUTE_MILLIS);
    assertThat(companions.residents()).containsExactly(PEER);
  }

  @Test
  void aMachineThatWasOnlyBrieflyAtTheBaseIsAStranger() {
    companions.onBaseHeard(Set.of(PEER, STATION), MINUTE_MILLIS);
    companions.onBaseHeard(Set.of(PEER, STATION), 10 * MINUTE_MILLIS);

    assertThat(companions.strangersAmong(Set.of(PEER, STATION), 11 * MINUTE_MILLIS))
        .containsExactly(STATION);
  }

  @Test
  void aPlaceNamesItsCompanionsOnlyAwayFromTheBase() {
    Map<Author, Long> near = Map.of(PEER, 1L, STATION, 1L);
    Set<Author> strangers = companions.strangersAmong(near.keySet(), MINUTE_MILLIS);
    assertThat(new VanPlace(new NearMembers(near, false), strangers, Set.of()).companions())
        .containsExactly(PEER);
    assertThat(new VanPlace(new NearMembers(near, true), Set.of(), Set.of()).companions())
        .isEmpty();
  }
}
