package io.echofield.swarmkit.feature.carry.parcel;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.feature.carry.drive.SimulatedDrive;
import io.echofield.swarmkit.feature.carry.van.SimulatedVan;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cost of a stop, for the member and the carrier together, is linear in the parcels. */
@Needs.Time
@Gate
class CarrierStopTest {
  private static final int PARCELS = 150;

  @TempDir Path folder;
  private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private final List<Long> allocatedAtParcel = new ArrayList<>();

  @ParameterizedTest(name = "van {0}, a shipment for each parcel {1}")
  @CsvSource({"true,false", "true,true", "false,false", "false,true"})
  void aParcelCostsTheSameAmongFourTimesAsMany(boolean isVan, boolean separate) throws IOException {
    // The first journey also pays for loading and compiling classes.
    var _ = journey(isVan, separate, PARCELS);
    Map<String, Long> few = journey(isVan, separate, PARCELS);
    Map<String, Long> many = journey(isVan, separate, 4 * PARCELS);

    few.forEach(
        (name, cost) -> assertThat(many.get(name)).as(name).isLessThanOrEqualTo(cost * 21 / 20));
  }

  /** Returns the costs of one parcel. */
  private Map<String, Long> journey(boolean isVan, boolean separate, int parcels)
      throws IOException {
    Path parent = Files.createTempDirectory(folder, "journey");
    SimulatedMember base = new SimulatedMember(parent, "base");
    SimulatedMember station = new SimulatedMember(parent, "station");
    SimulatedMember.introduce(List.of(base, station));
    RecordingCargo atBase = new RecordingCargo(base);
    RecordingCargo atStation = new RecordingCargo(station);
    for (int number = separate ? parcels : 1; number > 0; number--) {
      atStation.send(
          base,
          "file-" + number,
          Collections.nCopies(separate ? 1 : parcels, RecordingCargo.text(number, 1_600)));
    }
    SimulatedCarrier carrier =
        isVan ? new SimulatedVan(parent, "van", () -> 0) : new SimulatedDrive(parent);
    carrier.tree = observed(carrier.disk);
    carrier.onFilesChanged();
    Map<String, Long> costs = new TreeMap<>();

    for (SimulatedMember member : List.of(station, base)) {
      carrier.disk.operations = 0;
      allocatedAtParcel.clear();
      carrier.visit(member);
      costs.put("bytes allocated at " + member.name(), medianAllocation());
      costs.put("disk operations at " + member.name(), carrier.disk.operations / parcels);
    }
    assertThat(atBase.received.size()).isEqualTo(parcels);
    return costs;
  }

  /** The median leaves out the tables that the verifier of signatures builds from time to time. */
  private long medianAllocation() {
    long[] steps =
        IntStream.range(1, allocatedAtParcel.size())
            .mapToLong(at -> allocatedAtParcel.get(at) - allocatedAtParcel.get(at - 1))
            .sorted()
            .toArray();
    return steps[steps.length / 2];
  }

  /** Notes the allocated bytes whenever a parcel is added or removed. */
  private FileTree observed(FileTree disk) {
    return (FileTree)
        Proxy.newProxyInstance(
            FileTree.class.getClassLoader(),
            new Class<?>[] {FileTree.class},
            (proxy, method, arguments) -> {
              if (Set.of("rename", "delete").contains(method.getName())
                  && arguments[arguments.length - 1].toString().endsWith(".parcel")) {
                allocatedAtParcel.add(threads.getCurrentThreadAllocatedBytes());
              }
              // A simulated sync copies all names of its folder, which would itself be quadratic.
              return method.getName().equals("syncFolder") ? null : method.invoke(disk, arguments);
            });
  }
}
