package io.echofield.swarmkit.feature.carry.van;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.data.io.FileTrees;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VanMemoryTest {
  private static final Member BASE = member("base", 1, Capability.OPERATOR);
  private static final Member STATION = member("station", 2);
  private static final Member OTHER = member("other", 3);
  private static final NearMembers HOME = new NearMembers(Map.of(BASE.author(), 1L), true);

  @TempDir Path folder;
  private VanMemory memory;

  private static Member member(String name, int number, Capability... capabilities) {
    return new Member(
        new NodeId(name),
        new Author(Bytes.ofHex("00000000000" + number)),
        Bytes.EMPTY,
        List.of(capabilities));
  }

  @BeforeEach
  void restart() {
    memory = new VanMemory(FileTrees.REAL, folder.resolve("state"), "van");
  }

  private void meet(Member member) {
    memory.moveTo(
        new VanPlace(
            new NearMembers(Map.of(member.author(), 1L), false), Set.of(member.author()), Set.of()),
        0);
  }

  @Test
  void homewardsItCarriesForTheStrangerThatItIsMeeting() {
    meet(STATION);
    assertThat(memory.carries(STATION.author(), BASE, "")).isTrue();
    assertThat(memory.carries(OTHER.author(), BASE, "")).isFalse();
  }

  @Test
  void outwardsItCarriesToMembersThatItHasMetOrIfItIsNamed() {
    meet(STATION);
    restart();
    assertThat(memory.carries(BASE.author(), STATION, "")).isTrue();
    assertThat(memory.carries(BASE.author(), OTHER, "van-2")).isFalse();
    assertThat(memory.carries(BASE.author(), OTHER, "van")).isTrue();
  }

  @Test
  void itCarriesOutwardsToACompanionThatItHasLeftAtItsSite() {
    memory.moveTo(
        new VanPlace(new NearMembers(Map.of(STATION.author(), 1L), false), Set.of(), Set.of()), 0);
    assertThat(memory.carries(STATION.author(), BASE, "")).isFalse();

    memory.moveTo(new VanPlace(HOME, Set.of(), Set.of()), 0);
    assertThat(memory.carries(BASE.author(), STATION, "")).isTrue();
  }

  @Test
  void itForgetsAMemberThatHasMovedToTheBase() {
    meet(STATION);
    memory.moveTo(new VanPlace(HOME, Set.of(), Set.of(STATION.author())), 0);
    assertThat(memory.carries(BASE.author(), STATION, "")).isFalse();
  }

  @Test
  void itTakesNothingHomeForItsOwnCarrierUntilItHasBeenThere() {
    meet(OTHER);
    memory.onSupplied(Optional.of(OTHER.author()), 0);
    restart();
    meet(OTHER);
    assertThat(memory.carries(OTHER.author(), BASE, "")).isFalse();
    memory.moveTo(new VanPlace(HOME, Set.of(), Set.of()), 0);
    meet(OTHER);
    assertThat(memory.carries(OTHER.author(), BASE, "")).isTrue();
  }

  @Test
  void aSuppliedStationTakesNothingHomeForItsOwnSite() {
    meet(STATION);
    memory.onSupplied(Optional.empty(), 60_000);
    assertThat(memory.carries(STATION.author(), BASE, "")).isTrue();
    memory.onSupplied(Optional.empty(), 3_600_000);
    assertThat(memory.carries(STATION.author(), BASE, "")).isFalse();
  }
}
