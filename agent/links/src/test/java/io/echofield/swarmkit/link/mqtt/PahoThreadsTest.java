package io.echofield.swarmkit.link.mqtt;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.link.LineSpeed;
import io.echofield.swarmkit.link.Traffic;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PahoThreadsTest {
  private static final String SENDER = "MQTT Snd: node-a~swarm-mast";

  @Test
  void anOrphanedSenderThreadEnds() throws Exception {
    Waiting sender = Waiting.start(new ThreadGroup("link-a"), SENDER);

    endSendersIn(sender.thread.getThreadGroup());

    sender.thread.join();
    assertThat(sender.woken).isTrue();
  }

  @Test
  void callbacksAndTheSendersOfOtherLinksAreLeftAlone() throws Exception {
    ThreadGroup ours = new ThreadGroup("link-a");
    Waiting callback = Waiting.start(ours, "MQTT Call: node-a~swarm-mast");
    Waiting other = Waiting.start(new ThreadGroup("link-b"), SENDER);

    endSendersIn(ours);

    assertThat(callback.thread.isAlive()).isTrue();
    assertThat(other.thread.isAlive()).isTrue();
    callback.end();
    other.end();
    assertThat(callback.woken).isFalse();
    assertThat(other.woken).isFalse();
  }

  @Test
  void aSleepingConnectorThreadIsWoken() {
    Thread connector = new Thread(PahoThreadsTest::sleepLong, "MQTT Con: node-a~swarm-mast");
    connector.setDaemon(true);
    connector.start();

    await()
        .pollInSameThread()
        .untilAsserted(() -> {
          PahoThreads.hurryConnector(() -> !connector.isAlive());
          assertThat(connector.isAlive()).isFalse();
        });
  }

  @Test
  void aPacketThatArrivesWhileItsClientIsClosedIsNoFailure() throws Exception {
    assertThat(failuresOfALatePacket(ThreadGroup::new))
        .as("Paho still has this bug")
        .singleElement()
        .isInstanceOf(NullPointerException.class);
    assertThat(failuresOfALatePacket(PahoThreads::group)).isEmpty();
  }

  @Test
  void aFailureOfOurOwnCodeIsReportedAlsoOnPahosThreads() throws Exception {
    NullPointerException ours = new NullPointerException();

    List<Throwable> failures =
        failuresIn(
            PahoThreads::group,
            () -> {
              Thread.currentThread().setName("MQTT Rec: node-a");
              throw ours;
            });

    assertThat(failures).containsExactly(ours);
  }

  @ParameterizedTest(name = "MQTT {0}")
  @ValueSource(ints = {3, 5})
  void aClientIsNotGivenUpWhileItsThreadsStart(int version) throws Exception {
    BrokerConnection connection = version == 3 ? new Mqtt3Connection() : new Mqtt5Connection();
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        SlowStart socket = new SlowStart(silent.getLocalSocketAddress())) {
      assertThatThrownBy(() -> open(connection, socket, 1))
          .isInstanceOf(BrokerConnection.ConnectException.class);

      assertThat(socket.sent.size()).as("bytes of CONNECT").isPositive();
    } finally {
      connection.abandon();
    }
  }

  private static void open(BrokerConnection connection, Socket socket, long answerMillisMax)
      throws IOException, BrokerConnection.ConnectException {
    connection.open(
        DialledSocket.dial(
            socket,
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 1),
            1_000,
            1_000,
            new DialledSocket.Endpoint(null, Optional.empty(), Optional.empty(), Optional.empty()),
            new Traffic(),
            new LineSpeed()),
        new BrokerConnection.ConnectOptions(
            "node-a", Optional.empty(), Optional.empty(), 60, true, Optional.empty()),
        new Deaf(),
        answerMillisMax);
  }

  private static List<Throwable> failuresOfALatePacket(Function<String, ThreadGroup> groups)
      throws InterruptedException {
    return failuresIn(
        groups,
        () -> {
          SlowBroker broker = new SlowBroker();
          Mqtt3Connection connection = new Mqtt3Connection();
          try {
            open(connection, broker, BrokerConnection.ANSWER_MILLIS_MAX);
            Thread receiver = broker.reader.join();
            connection.abandon();
            broker.late.complete(null);
            receiver.join();
            PahoThreads.stopSenders();
          } catch (IOException | BrokerConnection.ConnectException | InterruptedException e) {
            throw new IllegalStateException(e);
          }
        });
  }

  /** Runs the work in such a group, and returns the failures that the group passes on. */
  private static List<Throwable> failuresIn(Function<String, ThreadGroup> groups, Runnable work)
      throws InterruptedException {
    List<Throwable> failures = new CopyOnWriteArrayList<>();
    ThreadGroup parent =
        new ThreadGroup("parent") {
          @Override
          public void uncaughtException(Thread thread, Throwable failure) {
            failures.add(failure);
          }
        };
    CompletableFuture<ThreadGroup> group = new CompletableFuture<>();
    new Thread(parent, () -> group.complete(groups.apply("link-a"))).start();
    Thread link = new Thread(group.join(), work);
    link.start();
    link.join();
    return failures;
  }

  /** Accepts the client, and delivers the next packet only when it is told to. */
  private static final class SlowBroker extends Socket {
    private static final int CONNACK_BYTES = 4;

    private final CompletableFuture<Thread> reader = new CompletableFuture<>();
    private final CompletableFuture<Void> late = new CompletableFuture<>();

    @Override
    public void connect(SocketAddress endpoint, int timeout) {}

    @Override
    public OutputStream getOutputStream() {
      return OutputStream.nullOutputStream();
    }

    @Override
    public InputStream getInputStream() {
      byte[] connackAndPingAnswer = {0x20, 2, 0, 0, (byte) 0xd0, 0};
      return new InputStream() {
        private int at;

        @Override
        public int read() {
          if (at == CONNACK_BYTES) {
            reader.complete(Thread.currentThread());
            late.join();
          }
          return at < connackAndPingAnswer.length ? connackAndPingAnswer[at++] & 0xff : -1;
        }

        @Override
        public int read(byte[] target, int offset, int length) {
          int next = read();
          target[offset] = (byte) next;
          return next < 0 ? -1 : 1;
        }
      };
    }
  }

  /** Holds Paho up for a second before it starts its threads, as an overloaded machine does. */
  private static final class SlowStart extends Socket {
    private final SocketAddress server;
    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();

    SlowStart(SocketAddress server) {
      this.server = server;
    }

    @Override
    public void connect(SocketAddress ignored, int timeout) throws IOException {
      super.connect(server, timeout);
    }

    @Override
    public synchronized void setSoTimeout(int timeout) {
      new CompletableFuture<Void>().completeOnTimeout(null, 1, TimeUnit.SECONDS).join();
    }

    @Override
    public OutputStream getOutputStream() {
      return sent;
    }
  }

  private static final class Deaf implements BrokerConnection.Listener {
    @Override
    public void onMessage(String topic, byte[] payload, boolean retained) {}

    @Override
    public void onPublishAck(long itemId, int reasonCode) {}

    @Override
    public void onConnectionLost(int reasonCode, String why) {}
  }

  private static void sleepLong() {
    try {
      TimeUnit.HOURS.sleep(1);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void endSendersIn(ThreadGroup group) throws InterruptedException {
    Thread link =
        new Thread(
            group,
            () -> {
              try {
                PahoThreads.stopSenders();
              } catch (InterruptedException e) {
                throw new IllegalStateException("nobody interrupts the link", e);
              }
            });
    link.start();
    link.join();
  }

  /** Waits until it is ended or interrupted, as Paho's sender does. */
  private static final class Waiting implements Runnable {
    private final CountDownLatch runs = new CountDownLatch(1);
    private final CountDownLatch end = new CountDownLatch(1);
    private Thread thread;
    private volatile boolean woken;

    static Waiting start(ThreadGroup group, String name) throws InterruptedException {
      Waiting waiting = new Waiting();
      waiting.thread = new Thread(group, waiting, name);
      waiting.thread.setDaemon(true);
      waiting.thread.start();
      waiting.runs.await();
      return waiting;
    }

    void end() throws InterruptedException {
      end.countDown();
      thread.join();
    }

    @Override
    public void run() {
      runs.countDown();
      try {
        end.await();
      } catch (InterruptedException e) {
        woken = true;
      }
    }
  }
}
