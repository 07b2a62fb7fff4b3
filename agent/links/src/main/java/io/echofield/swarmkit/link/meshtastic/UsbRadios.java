package io.echofield.swarmkit.link.meshtastic;

import io.echofield.swarmkit.machine.KernelFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds radios among the serial ports on USB by vendor ID, without opening any: a modem or a GPS
 * receiver must not be disturbed.
 */
final class UsbRadios {
  /**
   * USB vendor IDs of board makers: Adafruit and RAK, Espressif, Seeed, Raspberry Pi and Nordic.
   */
  private static final Set<String> BOARD_VENDORS = Set.of("239a", "303a", "2886", "2e8a", "1915");

  /**
   * USB vendor IDs of Silicon Labs and WCH, whose serial converters are in older boards and in many
   * other devices.
   */
  private static final Set<String> CONVERTER_VENDORS = Set.of("10c4", "1a86");

  private UsbRadios() {}

  static Path findSingle() throws IOException {
    return findSingle(Path.of("/sys/class/tty"));
  }

  /** Returns the port of the only device that may be a radio. */
  static Path findSingle(Path terminals) throws IOException {
    List<Path> radios = new ArrayList<>();
    for (Path port : KernelFiles.list(terminals, "tty{ACM,USB}*")) {
      // The USB device is one folder above the interface of ttyACM, and two above ttyUSB.
      Stream.of("device/../idVendor", "device/../../idVendor")
          .flatMap(file -> KernelFiles.readText(port.resolve(file)).stream())
          .findFirst()
          .map(String::strip)
          .filter(vendor -> BOARD_VENDORS.contains(vendor) || CONVERTER_VENDORS.contains(vendor))
          .ifPresent(vendor -> radios.add(Path.of("/dev").resolve(port.getFileName())));
    }
    if (radios.isEmpty()) {
      throw RadioFault.absent(
          "no Meshtastic radio on USB",
          "plug it in with a data cable, or specify its port: meshtastic: /dev/ttyACM0");
    } else if (radios.size() > 1) {
      throw RadioFault.absent(
          radios.size() + " devices on USB may be radios",
          "name one: "
              + radios.stream()
                  .map(port -> "meshtastic: " + port)
                  .collect(Collectors.joining(" or ")));
    }
    return radios.getFirst();
  }
}
