package io.echofield.swarmkit.link;

import java.nio.file.Path;

/** Where a radio is connected. */
public sealed interface RadioAddress {
  /** Returns the address as written in the configuration. */
  String text();

  /** The radio on USB, if exactly one is connected. */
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

  /** A radio reached over Wi-Fi or Ethernet, or its firmware running as a program. */
  record Network(String host, int port) implements RadioAddress {
    public static final int PORT_DEFAULT = 4403;

    @Override
    public String text() {
      return (host.contains(":") ? "[" + host + "]" : host)
          + (port == PORT_DEFAULT ? "" : ":" + port);
    }
  }
}
