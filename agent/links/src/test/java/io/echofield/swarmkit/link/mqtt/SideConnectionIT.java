package io.echofield.swarmkit.link.mqtt;

import static io.echofield.swarmkit.link.mqtt.ChangedSettings.withTimes;
import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.fixtures.LimitingProxy;
import io.echofield.swarmkit.fixtures.Mosquitto;
import io.echofield.swarmkit.link.mqtt.SideConnection.Retained;
import io.echofield.swarmkit.testing.Needs;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the connection with a real Mosquitto. */
@Needs.Mosquitto
class SideConnectionIT {
  private static final Duration SOON = Duration.ofSeconds(20);
  private static final String TOPIC = "homeassistant/device/a/config";

  @TempDir Path folder;
  private SideConnection side;

  /** Publishes the given messages and records the received ones. */
  private static class Talk implements SideConnection.Handler {
    final Queue<String> heard = new ConcurrentLinkedQueue<>();
    final Queue<Retained> next = new ConcurrentLinkedQueue<>();

    @Override
    public List<String> filters() {
      return List.of("homeassistant/#");
    }

    @Override
    public void onConnected() {
      heard.add("connected");
    }

    @Override
    public void onMessage(String topic, Bytes payload) {
      heard.add(topic + " " + new String(payload.toArray(), StandardCharsets.UTF_8));
    }

    @Override
    public List<Retained> pollOutgoing() {
      Retained one = next.poll();
      return one == null ? List.of() : List.of(one);
    }

    void say(String text) {
      next.add(new Retained(TOPIC, Bytes.copyOf(text.getBytes(StandardCharsets.UTF_8))));
    }
  }

  @AfterEach
  void close() {
    side.close();
  }

  private void start(int port, Talk talk) {
    MqttLinkSettings link =
        withTimes(
            MqttLinkSettings.of(new LinkName("mast"), "127.0.0.1", port, "swarm"),
            10_000,
            100,
            500);
    side = SideConnection.start(link, "van-home", talk, new Random(7));
  }

  @Test
  void retainedMessagesArriveAgainAfterEachConnection() {
    Talk talk = new Talk();
    String kept = folder + "/";
    try (Mosquitto broker =
        Mosquitto.start(
            folder, "allow_anonymous true", "persistence true", "persistence_location " + kept)) {
      start(broker.port(), talk);
      talk.say("one");
      await(SOON).until(() -> talk.heard.contains(TOPIC + " one"));
      broker.stop();
      talk.heard.clear();
      broker.restart();
      await(SOON).until(() -> talk.heard.contains(TOPIC + " one"));
      assertThat(talk.heard.peek()).isEqualTo("connected");
      talk.say("");
      await(SOON).until(() -> talk.heard.contains(TOPIC + " "));
    }
  }

  @Test
  void aDeniedTopicDoesNotEndTheConnection() throws Exception {
    Talk talk = new Talk();
    Path rights = Files.writeString(folder.resolve("rights"), "topic read homeassistant/#\n");
    try (Mosquitto broker = Mosquitto.start(folder, "allow_anonymous true", "acl_file " + rights)) {
      start(broker.port(), talk);
      talk.say("one");
      await(SOON).until(() -> broker.log().contains("Denied PUBLISH from van-home"));
      talk.say("two");
      await(SOON).until(talk.next::isEmpty);
      assertThat(talk.heard).containsExactly("connected");
    }
  }

  @Test
  void aMessageThatExceedsARateLimitIsSentAgain() throws Exception {
    Talk talk = new Talk();
    try (Mosquitto broker = Mosquitto.start(folder);
        LimitingProxy proxy = new LimitingProxy(broker.port())) {
      proxy.onPublish(topic -> proxy.refusedTopics().isEmpty() ? LimitingProxy.QUOTA_EXCEEDED : 0);
      start(proxy.port(), talk);
      talk.say("one");
      await(SOON).until(() -> talk.heard.contains(TOPIC + " one"));
      assertThat(talk.heard).containsExactly("connected", TOPIC + " one");
    }
  }

  @Test
  void aBurstWaitsAtTheBrokerWhileTheHandlerIsBusy() {
    CompletableFuture<Void> resume = new CompletableFuture<>();
    Talk busy =
        new Talk() {
          @Override
          public void onMessage(String topic, Bytes payload) {
            resume.join();
            heard.add(topic);
          }
        };
    Talk sensor =
        new Talk() {
          @Override
          public List<String> filters() {
            return List.of("other");
          }

          @Override
          public List<Retained> pollOutgoing() {
            return resume.isDone()
                ? List.of()
                : Collections.nCopies(10, new Retained(TOPIC, Bytes.copyOf(new byte[30_000])));
          }
        };
    try (Mosquitto broker =
        Mosquitto.start(folder, "allow_anonymous true", "max_queued_messages 5")) {
      start(broker.port(), busy);
      SideConnection sender =
          SideConnection.start(
              MqttLinkSettings.of(new LinkName("sensor"), "127.0.0.1", broker.port(), "swarm"),
              "sensor",
              sensor,
              new Random(7));
      try {
        await(SOON).until(() -> broker.log().contains("being dropped for client van-home"));
      } finally {
        resume.complete(null);
        sender.close();
      }
      await(SOON).until(() -> busy.heard.size() > 20);
      assertThat(busy.heard).containsOnlyOnce("connected");
    }
  }
}
