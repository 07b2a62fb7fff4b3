package io.echofield.swarmkit.tools.it.links;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A small HTTP proxy on loopback, as networks have them: it reads the first request of a
 * connection, goes where that wants to, on this machine alone, and passes on what follows.
 */
final class ForwardProxy implements AutoCloseable {
  private static final int HEAD_BYTES_MAX = 8_192;

  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final AtomicInteger requests = new AtomicInteger();
  private volatile boolean open = true;

  ForwardProxy() throws IOException {
    start(this::accept);
  }

  String address() {
    return "http://127.0.0.1:" + listener.getLocalPort();
  }

  /** Connections that it made for somebody. */
  int connections() {
    return requests.get();
  }

  /** Breaks off every call that is under way, and lets nobody through until {@link #heal}. */
  void cut() {
    open = false;
    sockets.forEach(ForwardProxy::closeQuietly);
    sockets.clear();
  }

  void heal() {
    open = true;
  }

  @Override
  public void close() throws IOException {
    listener.close();
    cut();
  }

  private void accept() {
    try {
      while (true) {
        Socket near = listener.accept();
        start(() -> serve(near));
      }
    } catch (IOException e) {
      // Closed: the test is over.
    }
  }

  private void serve(Socket near) {
    try {
      String head = head(near.getInputStream());
      String[] words = head.split(" ", 3);
      boolean tunnel = words[0].equals("CONNECT");
      URI target = URI.create(tunnel ? "http://" + words[1] : words[1]);
      Socket far = new Socket(InetAddress.getLoopbackAddress(), target.getPort());
      near.setTcpNoDelay(true);
      far.setTcpNoDelay(true);
      sockets.addAll(List.of(near, far));
      if (!open) {
        throw new IOException("cut");
      }
      requests.incrementAndGet();
      if (tunnel) {
        near.getOutputStream().write(ascii("HTTP/1.1 200 OK\r\n\r\n"));
      } else {
        far.getOutputStream().write(ascii(head));
      }
      start(() -> pump(far, near));
      pump(near, far);
    } catch (IOException e) {
      closeQuietly(near);
    }
  }

  private static String head(InputStream in) throws IOException {
    ByteArrayOutputStream head = new ByteArrayOutputStream();
    while (!head.toString(StandardCharsets.US_ASCII).endsWith("\r\n\r\n")) {
      int next = in.read();
      if (next < 0 || head.size() > HEAD_BYTES_MAX) {
        throw new EOFException("no request");
      }
      head.write(next);
    }
    return head.toString(StandardCharsets.US_ASCII);
  }

  private static void pump(Socket from, Socket to) {
    try {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException e) {
      // One end is gone; the other one hears of it now.
    } finally {
      closeQuietly(from);
      closeQuietly(to);
    }
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  private static void start(Runnable body) {
    Thread thread = new Thread(body, "proxy");
    thread.setDaemon(true);
    thread.start();
  }

  private static void closeQuietly(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // Closing is all that was wanted.
    }
  }
}
