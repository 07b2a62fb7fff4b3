package io.echofield.swarmkit.machine.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TcpProxyTest {
  private static final int READ_MILLIS_MAX = (int) Waits.ampleTimeout().toMillis();
  private static final int SILENCE_MILLIS = 200;

  private ServerSocket echo;
  private TcpProxy cable;

  @BeforeEach
  void layCable() throws IOException {
    echo = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    Thread server = new Thread(this::echoForEver);
    server.setDaemon(true);
    server.start();
    cable = TcpProxy.to(echo.getLocalPort());
  }

  @AfterEach
  void removeCable() throws IOException {
    cable.close();
    echo.close();
  }

  @Test
  void forwardsBytesInBothDirections() throws IOException {
    try (Socket socket = connect()) {
      assertThat(said(socket, "hello")).isEqualTo("hello");
    }
  }

  @Test
  void countsBytesInEachDirection() throws IOException {
    try (Socket socket = connect()) {
      assertThat(said(socket, "hello")).isEqualTo("hello");
      assertThat(cable.bytesToTarget()).isEqualTo(5);
      assertThat(cable.bytesFromTarget()).isEqualTo(5);
    }
  }

  @Test
  void cutClosesConnectionsAndRefusesNewOnes() throws IOException {
    try (Socket socket = connect()) {
      assertThat(said(socket, "x")).isEqualTo("x");
      cable.cut();
      assertThat(endsOf(socket)).isTrue();
    }
    assertThatThrownBy(this::connect).isInstanceOf(ConnectException.class);
  }

  @Test
  void healKeepsThePort() throws IOException {
    int port = cable.port();
    try (Socket socket = connect()) {
      assertThat(said(socket, "x")).isEqualTo("x");
      cable.cut();
    }
    cable.cut();
    cable.heal();
    cable.heal();
    assertThat(cable.port()).isEqualTo(port);
    try (Socket socket = connect()) {
      assertThat(said(socket, "again")).isEqualTo("again");
    }
  }

  @Test
  void swallowClosesNeitherEnd() throws IOException {
    try (Socket socket = connect()) {
      assertThat(said(socket, "x")).isEqualTo("x");
      cable.blackhole();
      socket.setSoTimeout(SILENCE_MILLIS);
      assertThatThrownBy(() -> said(socket, "lost")).isInstanceOf(SocketTimeoutException.class);
      assertThat(cable.bytesToTarget()).isEqualTo(1);
      cable.heal();
      socket.setSoTimeout(READ_MILLIS_MAX);
      assertThat(endsOf(socket)).isTrue();
    }
    try (Socket socket = connect()) {
      assertThat(said(socket, "again")).isEqualTo("again");
    }
  }

  @Test
  void aFilterDropsData() throws IOException {
    TcpProxy.Faults losesX = (caller, target) -> (data, count) -> count == 0 || data[0] != 'x';
    try (TcpProxy lossy = TcpProxy.to(echo.getLocalPort(), losesX);
        Socket socket = connect(lossy)) {
      assertThat(said(socket, "y")).isEqualTo("y");
      socket.setSoTimeout(SILENCE_MILLIS);
      assertThatThrownBy(() -> said(socket, "x")).isInstanceOf(SocketTimeoutException.class);
      assertThat(lossy.bytesToTarget()).isEqualTo(1);
    }
  }

  @Test
  void aTimeoutThatAFaultSetsClosesTheConnection() throws IOException {
    TcpProxy.Faults impatient =
        (caller, target) -> {
          target.setSoTimeout(1);
          return (data, count) -> true;
        };
    try (TcpProxy proxy = TcpProxy.to(echo.getLocalPort(), impatient);
        Socket socket = connect(proxy)) {
      assertThat(endsOf(socket)).isTrue();
    }
  }

  @Test
  void anUnreachableTargetClosesTheConnection() throws IOException {
    ServerSocket gone = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    int port = gone.getLocalPort();
    // No thread waits in accept, so the port is closed when this returns.
    gone.close();
    try (TcpProxy nowhere = TcpProxy.to(port);
        Socket socket = connect(nowhere)) {
      assertThat(endsOf(socket)).isTrue();
    }
  }

  private Socket connect() throws IOException {
    return connect(cable);
  }

  /** Sets a timeout for reads, because an interrupt does not end them. */
  private static Socket connect(TcpProxy to) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), to.port());
    socket.setSoTimeout(READ_MILLIS_MAX);
    return socket;
  }

  private static String said(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(UTF_8));
    byte[] back = socket.getInputStream().readNBytes(text.length());
    return new String(back, UTF_8);
  }

  private static boolean endsOf(Socket socket) throws IOException {
    try {
      return socket.getInputStream().read() < 0;
    } catch (SocketException e) {
      return e.getMessage().contains("reset");
    }
  }

  private void echoForEver() {
    while (!echo.isClosed()) {
      try {
        Socket socket = echo.accept();
        CompletableFuture<Void> done = CompletableFuture.runAsync(() -> echo(socket));
        done.exceptionally(thrown -> null);
      } catch (IOException e) {
        return;
      }
    }
  }

  private static void echo(Socket socket) {
    try (socket;
        InputStream in = socket.getInputStream()) {
      in.transferTo(socket.getOutputStream());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
