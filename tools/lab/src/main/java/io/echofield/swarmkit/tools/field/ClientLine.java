package io.echofield.swarmkit.tools.field;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The connection of one client to a {@link WiredBroker}.
 *
 * @param name the name of the client and of its network interface
 * @param broker the broker's address on this connection; no other client uses it
 */
public record ClientLine(String name, String broker) {
  /** Size of the Ethernet header, which the kernel counts but other kinds of link do not have. */
  private static final int ETHERNET_HEADER_BYTES = 14;

  private static final Path COUNTERS = Path.of("/proc/net/dev");
  private static final int RECEIVED_BYTES = 0;
  private static final int RECEIVED_PACKETS = 1;
  private static final int SENT_BYTES = 8;
  private static final int SENT_PACKETS = 9;

  /**
   * Everything sent and received so far.
   *
   * @param bytes the number of bytes, including IP and TCP headers
   */
  public record Traffic(long bytes, long packets) {}

  public Traffic traffic() throws IOException {
    for (String row : Files.readAllLines(COUNTERS, StandardCharsets.UTF_8)) {
      String[] parts = row.strip().split(":", 2);
      if (parts[0].equals(name)) {
        String[] numbers = parts[1].strip().split("\\s+");
        long packets =
            Long.parseLong(numbers[RECEIVED_PACKETS]) + Long.parseLong(numbers[SENT_PACKETS]);
        long bytes = Long.parseLong(numbers[RECEIVED_BYTES]) + Long.parseLong(numbers[SENT_BYTES]);
        return new Traffic(bytes - packets * ETHERNET_HEADER_BYTES, packets);
      }
    }
    throw new IOException("no such network interface: " + name);
  }

  /**
   * Breaks the client's connection. Both ends notice it immediately, and the client may reconnect.
   *
   * @throws IOException if there is no connection, or the kernel cannot close it
   */
  public void disconnect() throws IOException, InterruptedException {
    List<String> command = List.of("ss", "--kill", "--tcp", "--no-header", "dst", broker);
    if (!NetworkNamespace.run(command, "").contains(broker)) {
      throw new IOException("cannot break the connection of " + name);
    }
  }
}
