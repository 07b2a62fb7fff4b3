package io.echofield.swarmkit.feature.collect.messages.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shortened;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.testing.Sizes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Messages under random crashes, power cuts, restores, full disks, bad links and late carriers. */
@Campaign
@Shortened
@Needs.Time
@Gate
class MessageCrashTest {
  static LongStream seeds() {
    return Sizes.seeds("message.seeds", Sizes.shortened(50, 200), 1_000);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Shows({"Y-17", "Y-28"})
  void syncedMessagesArriveInOrderAndRepeatOnlyIfTheBaseFails(long seed) {
    MessageSimulation world = new MessageSimulation(seed, 100_000_000);
    boolean baseFails = seed % 2 == 0;
    boolean hasLink = seed % 3 != 0;
    world.linkUp = hasLink;
    world.oldStation = seed % 5 < 2;
    List<MessageSimulation.Courier> couriers =
        List.of(world.new Courier(), world.new Courier(), world.new Courier());
    disturb(world, couriers, baseFails);

    world.lossy = false;
    world.collected.full = false;
    world.brokerUp = true;
    world.linkUp = hasLink;
    for (MessageSimulation.Host host : List.of(world.station, world.base)) {
      host.crashAfter(-1, false);
      host.disk.full = false;
    }
    world.run(1_000_000);
    for (int trip = 0; trip < 3 && !hasLink; trip++) {
      couriers.get(0).visitStation(10_000);
      couriers.get(0).visitBase(10_000);
    }

    assertThat(
            world.published.stream().distinct().filter(one -> world.owed.containsKey(one)).toList())
        .isEqualTo(List.copyOf(world.owed.keySet()));
    if (!baseFails) {
      assertThat(new HashSet<>(world.published)).hasSameSizeAs(world.published);
    }
    assertThat(world.rows()).doesNotHaveDuplicates().containsAll(world.owed.keySet());
    assertThat(world.known().getRows().getLossesList()).isEmpty();
    assertThat(world.spool.oldest()).isEqualTo(world.spool.end());
    assertThat(world.spool.state().getDropped()).isZero();
    assertThat(world.station.disk.files().size()).isLessThanOrEqualTo(2);
  }

  private static void disturb(
      MessageSimulation world, List<MessageSimulation.Courier> couriers, boolean baseFails) {
    SplittableRandom random = world.random;
    boolean hasLink = world.linkUp;
    Map<MessageSimulation.Host, Runnable> backups = new HashMap<>();
    for (int step = 0; step < 150; step++) {
      MessageSimulation.Host host = baseFails && random.nextBoolean() ? world.base : world.station;
      MessageSimulation.Courier courier = couriers.get(random.nextInt(couriers.size()));
      switch (random.nextInt(21)) {
        case 0 -> host.stop(random.nextBoolean());
        case 1, 2 ->
            host.crashAfter(
                random.nextInt(host.equals(world.base) ? 40 : 12), random.nextBoolean());
        case 3 -> host.disk.full = random.nextInt(3) == 0;
        case 4 -> world.linkUp = hasLink && random.nextBoolean();
        case 5 -> world.lossy = random.nextBoolean();
        case 6 -> world.brokerUp = random.nextInt(3) > 0;
        case 7, 8 -> courier.visitStation(random.nextInt(8));
        case 9, 10 -> courier.visitBase(random.nextInt(8));
        case 11 -> courier.parcels.keySet().removeIf(parcel -> random.nextInt(4) == 0);
        case 12 -> backups.put(host, backUp(world, host));
        case 13 -> Optional.ofNullable(backups.remove(host)).ifPresent(Runnable::run);
        case 14 -> world.produce(random.nextInt(8), 1 << random.nextInt(10, 16));
        case 15 -> world.collected.full = random.nextInt(3) == 0;
        default -> world.produce(random.nextInt(10), 20);
      }
      world.run(random.nextInt(1 << random.nextInt(17)));
    }
  }

  /** Returns the action that restores a backup. A station thereby loses its newer messages. */
  private static Runnable backUp(MessageSimulation world, MessageSimulation.Host host) {
    Runnable disk = host.disk.backUp();
    Set<Integer> saved = Set.copyOf(world.owed.keySet());
    return () -> {
      host.stop(false);
      disk.run();
      if (host.equals(world.station)) {
        world.owed.keySet().retainAll(saved);
      }
    };
  }
}
