package io.echofield.swarmkit.link.meshtastic;

import io.echofield.swarmkit.link.RadioAddress;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.UnknownHostException;

/** An open connection to a radio. */
final class RadioPort {
  private static final int CONNECT_MILLIS = 5_000;

  private final String name;
  private final String cliOption;
  private final InputStream in;
  private final OutputStream out;
  private final Closeable closer;

  /**
   * Creates an instance.
   *
   * @param name the device path or network address
   * @param cliOption the option that selects this radio in the {@code meshtastic} command
   * @param closer closes the connection, which also aborts a blocked read or write
   */
  RadioPort(String name, String cliOption, InputStream in, OutputStream out, Closeable closer) {
    this.name = name;
    this.cliOption = cliOption;
    this.in = in;
    this.out = out;
    this.closer = closer;
  }

  String name() {
    return name;
  }

  String cliOption() {
    return cliOption;
  }

  InputStream in() {
    return in;
  }

  OutputStream out() {
    return out;
  }

  Closeable closer() {
    return closer;
  }

  static RadioPort open(RadioAddress address) throws IOException, InterruptedException {
    return switch (address) {
      case RadioAddress.Network network -> connect(network);
      case RadioAddress.Device(var path) -> SerialPort.open(path);
      case RadioAddress.Usb _ -> SerialPort.open(UsbRadios.findSingle());
    };
  }

  private static RadioPort connect(RadioAddress.Network radio) throws IOException {
    Socket socket = new Socket(Proxy.NO_PROXY);
    try {
      socket.connect(new InetSocketAddress(radio.host(), radio.port()), CONNECT_MILLIS);
      socket.setTcpNoDelay(true);
      String name = radio.text();
      return new RadioPort(
          name, "--host " + name, socket.getInputStream(), socket.getOutputStream(), socket);
    } catch (IOException e) {
      socket.close();
      throw e instanceof UnknownHostException
          ? new RadioFault("no address is known for " + radio.host(), "check the radio's name")
          : new RadioFault(
              "no radio answers at " + radio.text(),
              "check the address, and that the radio and its Wi-Fi are on");
    }
  }
}
