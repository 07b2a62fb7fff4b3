package io.echofield.swarmkit.tools.it.campaign;

import io.echofield.swarmkit.link.tls.Tls;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.machine.network.Sockets;
import io.echofield.swarmkit.security.BrokerCertificate;
import io.echofield.swarmkit.security.KeyException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A second address of the base, on loopback. It adds the TLS that a shared address needs. */
final class TlsProxy implements AutoCloseable {
  private final ServerSocket listener;
  private final String pin;
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();

  TlsProxy(Path keys, int targetPort) throws IOException, KeyException {
    BrokerCertificate key = BrokerCertificate.loadOrCreate(keys);
    pin = key.pin().base64Url();
    listener =
        Tls.server(key.keyStore(), key.password())
            .getServerSocketFactory()
            .createServerSocket(0, 0, InetAddress.getLoopbackAddress());
    Daemons.start("tls-accept", () -> accept(targetPort));
  }

  String url() {
    return url(listener.getLocalPort());
  }

  /** Returns its address with another port. */
  String url(int port) {
    return "https://127.0.0.1:" + port + "?pin=" + pin;
  }

  private void accept(int targetPort) {
    try {
      while (true) {
        Socket near = listener.accept();
        sockets.add(near);
        Socket far = new Socket(InetAddress.getLoopbackAddress(), targetPort);
        Daemons.start("tls-there", () -> forward(near, far));
        Daemons.start("tls-back", () -> forward(far, near));
      }
    } catch (IOException closed) {
      sockets.forEach(Sockets::close);
    }
  }

  private static void forward(Socket from, Socket to) {
    try (from;
        to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException e) {
      // One end has closed the connection.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
