package io.echofield.swarmkit.app.folder;

import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.machine.KernelFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Identifies a machine by hashes of its serial numbers and IDs. The raw values are never stored.
 *
 * <p>Some identifiers are readable only by root, and a container may have none, so each is compared
 * only if both sides have it. Hardware identifiers take precedence: a reinstalled system on the
 * same board is the same machine, and a cloned SD card keeps its system ID. Network cards can be
 * swapped, so they can only show that two machines are the same.
 */
public record MachineIdentity(SortedMap<String, String> hashes) {
  /** The key for the hash of the operating system's machine ID, which a cloned disk shares. */
  static final String SYSTEM_ID_KEY = "system";

  private static final String NETWORK_CARD_PREFIX = "card-";
  private static final Path NETWORK_CARDS_PATH = Path.of("sys/class/net");

  private static final int SOURCE_BYTES_MAX = 256;
  private static final int HASH_BYTES = 8;
  private static final String HASH_DOMAIN = "echofield machine v1";

  private static final Map<String, String> SOURCE_PATH_BY_NAME =
      Map.of(
          "board",
          "proc/device-tree/serial-number",
          "product",
          "sys/class/dmi/id/product_uuid",
          "mainboard",
          "sys/class/dmi/id/board_serial",
          SYSTEM_ID_KEY,
          "etc/machine-id");

  public static MachineIdentity ofThisMachine() {
    return read(Path.of("/"));
  }

  /** Reads the identifiers of the machine whose file system is mounted at {@code root}. */
  static MachineIdentity read(Path root) {
    SortedMap<String, String> hashes = new TreeMap<>();
    SOURCE_PATH_BY_NAME.forEach((name, source) -> {
      String text = readIdentifier(root.resolve(source));
      if (!text.isEmpty()) {
        hashes.put(name, hash(name, text));
      }
    });
    readMacAddresses(root.resolve(NETWORK_CARDS_PATH))
        .forEach((name, address) ->
            hashes.put(NETWORK_CARD_PREFIX + name, hash(NETWORK_CARD_PREFIX, address)));
    return new MachineIdentity(hashes);
  }

  /** Returns the permanent addresses of network cards, which every user may read. */
  private static Map<String, String> readMacAddresses(Path folder) {
    Map<String, String> addresses = new TreeMap<>();
    for (Path card : KernelFiles.list(folder, "*")) {
      boolean isPermanent = readIdentifier(card.resolve("addr_assign_type")).equals("0");
      if (isPermanent && Files.exists(card.resolve("device"))) {
        addresses.put(card.getFileName().toString(), readIdentifier(card.resolve("address")));
      }
    }

    return addresses;
  }

  /** Returns whether the identities share a hardware identifier and do not conflict. */
  public boolean isSameHardware(MachineIdentity other) {
    return !differsFrom(other)
        && hashes.entrySet().stream()
            .filter(identifier -> !identifier.getKey().equals(SYSTEM_ID_KEY))
            .anyMatch(identifier -> other.hashes.containsValue(identifier.getValue()));
  }

  /** Returns whether these are two different machines; false if nothing can be compared. */
  public boolean differsFrom(MachineIdentity other) {
    boolean hardware = false;
    for (Map.Entry<String, String> identifier : hashes.entrySet()) {
      String theirs = other.hashes.get(identifier.getKey());
      if (theirs != null
          && !identifier.getKey().equals(SYSTEM_ID_KEY)
          && !identifier.getKey().startsWith(NETWORK_CARD_PREFIX)) {
        hardware = true;
        if (!theirs.equals(identifier.getValue())) {
          return true;
        }
      }
    }
    String ownSystemId = hashes.get(SYSTEM_ID_KEY);
    String otherSystemId = other.hashes.get(SYSTEM_ID_KEY);
    return !hardware
        && ownSystemId != null
        && otherSystemId != null
        && !ownSystemId.equals(otherSystemId);
  }

  /**
   * Reads an identifier without NUL bytes or surrounding whitespace; empty if it cannot be read.
   */
  private static String readIdentifier(Path source) {
    try (InputStream stream = Files.newInputStream(source)) {
      byte[] bytes = stream.readNBytes(SOURCE_BYTES_MAX);
      return new String(bytes, StandardCharsets.ISO_8859_1).replace("\0", "").strip();
    } catch (IOException e) {
      return ""; // The file is missing, or this user may not read it.
    }
  }

  private static String hash(String name, String text) {
    byte[] input = (HASH_DOMAIN + "\0" + name + "\0" + text).getBytes(StandardCharsets.ISO_8859_1);
    return HexFormat.of().formatHex(SwarmHash.sha256().digest(input), 0, HASH_BYTES);
  }
}
