package io.echofield.swarmkit.link;

import java.nio.file.Path;

/** Where a radio is connected. */
public sealed interface RadioAddress {
  /** Returns the address as the configuration has it. */
  String text();

  /** The only radio on USB. */
  record Usb() implements RadioAddress {
    @Override
    public String text() {
      return "usb";
    }
  }

  /** A serial port, by its absolute path. */
  record Device(Path path) implements RadioAddress {
    @Override
    public String text() {
      return path.toString();
    }
  }

  /** A radio with Wi-Fi or Ethernet, or its firmware as a program. */
  record Network(String host, int port) implements RadioAddress {
    public static final int PORT_DEFAULT = 4403;

    @Override
    public String text() {
      return (host.contains(":") ? "[" + host + "]" : host)
          + (port == PORT_DEFAULT ? "" : ":" + port);
    }
  }
}
