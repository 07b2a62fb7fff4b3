package io.echofield.swarmkit.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@Needs.Nothing
class RelayIT {
  private static final InetAddress HERE = InetAddress.getLoopbackAddress();
  private static final int BYTES = 5_000_000;

  /** The common pool may have fewer threads than this test has blocked writers. */
  private static final Executor OWN_THREAD = task -> new Thread(task).start();

  private ServerSocket server;
  private Relay relay;

  @BeforeEach
  void start() throws IOException {
    server = new ServerSocket(0, 50, HERE);
    relay =
        Relay.bind(
            new InetSocketAddress(HERE, 0), new InetSocketAddress(HERE, server.getLocalPort()));
    relay.start();
  }

  @AfterEach
  void end() throws IOException {
    relay.close();
    server.close();
  }

  private Socket call() throws IOException {
    return new Socket(HERE, relay.port());
  }

  @Test
  void aCallerFromAnotherAddressIsClosed() throws IOException {
    try (Socket caller =
        new Socket(HERE, relay.restrictTo(address -> !address.equals(HERE)).port())) {
      assertThat(caller.getInputStream().read()).isEqualTo(-1);
    }
  }

  @Test
  void everyByteArrivesInBothDirectionsWhileOthersReadNothing() throws Exception {
    byte[] bytes = new byte[BYTES];
    new Random(1).nextBytes(bytes);
    List<Socket> sluggish = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      sluggish.add(call());
      Socket accepted = server.accept();
      sluggish.add(accepted);
      var _ = CompletableFuture.runAsync(() -> write(accepted, bytes), OWN_THREAD);
    }
    try (Socket caller = call();
        Socket called = server.accept()) {
      CompletableFuture<Void> there =
          CompletableFuture.runAsync(() -> write(caller, bytes), OWN_THREAD);
      CompletableFuture<Void> back =
          CompletableFuture.runAsync(() -> write(called, bytes), OWN_THREAD);
      CompletableFuture<byte[]> read =
          CompletableFuture.supplyAsync(() -> read(called, BYTES), OWN_THREAD);
      assertThat(read(caller, BYTES)).isEqualTo(bytes);
      assertThat(read.get()).isEqualTo(bytes);
      there.get();
      back.get();
      caller.shutdownOutput();
      assertThat(called.getInputStream().read()).isEqualTo(-1);
      called.getOutputStream().write(7);
      called.shutdownOutput();
      assertThat(caller.getInputStream().readAllBytes()).containsExactly(7);
    }
    for (Socket socket : sluggish) {
      socket.close();
    }
  }

  @Test
  void aCallerLearnsThatTheServerIsGone() throws Exception {
    server.close();
    try (Socket caller = call()) {
      InputStream in = caller.getInputStream();
      assertThatThrownBy(() -> failAtEnd(in.read())).isInstanceOf(IOException.class);
    }
  }

  @Test
  void theLastBytesArriveAndTheAddressIsFreeAfterwards() throws Exception {
    int port = relay.port();
    try (Socket caller = call();
        Socket called = server.accept()) {
      called.getOutputStream().write(1);
      called.shutdownOutput();
      relay.close();
      assertThat(caller.getInputStream().readAllBytes()).containsExactly(1);
      Relay again =
          Relay.bind(
              new InetSocketAddress(HERE, port),
              new InetSocketAddress(HERE, server.getLocalPort()));
      again.start();
      again.close();
    }
  }

  private static void failAtEnd(int read) throws IOException {
    throw new IOException("ended with " + read);
  }

  private static byte[] read(Socket socket, int count) {
    try {
      return socket.getInputStream().readNBytes(count);
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void write(Socket socket, byte[] bytes) {
    try {
      socket.getOutputStream().write(bytes);
    } catch (IOException e) {
      // closed by the test
    }
  }
}
