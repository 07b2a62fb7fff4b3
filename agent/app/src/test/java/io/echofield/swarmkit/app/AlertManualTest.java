package io.echofield.swarmkit.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.fixtures.FakeWebServer;
import io.echofield.swarmkit.fixtures.FakeWebServer.Request;
import io.echofield.swarmkit.link.proxy.Proxies;
import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.Destination;
import io.echofield.swarmkit.notice.host.HostSenders;
import io.echofield.swarmkit.testing.Checkout;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The templates in docs/alerts.md, as they stand there, against what the documentation of each
 * service demands.
 */
class AlertManualTest {
  private static final Path PAGE = Checkout.ROOT.resolve("docs/alerts.md");

  private static final Pattern YAML = Pattern.compile("(?ms)^```yaml\n(.*?)^```$");

  /** A file and, in the comment behind it, its content. */
  private static final Pattern FILE = Pattern.compile("file:/etc/echofield/(\\w+) +# (\\S.*)");

  /** Has what each of the services could take for markup. */
  private static final Alert NOTICE =
      new Alert(
          "base",
          "*mast_4* is \"silent\" & 3 < 5 > 2 <!channel> @everyone [x](http://h)",
          "a1",
          Instant.parse("2026-12-21T02:10:00Z"),
          true);

  private static final String TEXT =
      "*mast_4* is \"silent\" & 3 < 5 > 2 \u2039!channel> everyone [x](http://h)";

  @TempDir static Path folder;
  private static final Map<String, Request> REQUESTS = new LinkedHashMap<>();

  @BeforeAll
  static void sendToAll() throws Exception {
    SettingsFixture machine = new SettingsFixture(folder);
    try (FakeWebServer server = FakeWebServer.start()) {
      String yaml = example();
      Matcher file = FILE.matcher(yaml);
      while (file.find()) {
        String content = file.group(2).replaceFirst("https://[^/]+", "http://" + server.hostPort());
        SettingsFixture.write(folder.resolve(file.group(1)), content);
      }
      Settings settings = machine.settings(yaml.replace("/etc/echofield", folder.toString()));
      HostSenders ways = new HostSenders((topic, json, deadline) -> {}, Proxies.NONE);
      for (Destination to : settings.notices().to()) {
        long deadline = Waits.ampleDeadlineNanos();
        assertThat(ways.senderFor(to).send(NOTICE, deadline)).startsWith("answered 200");
        REQUESTS.put(Path.of(to.address()).getFileName().toString(), server.takeOnlyRequest());
      }
    }
  }

  private static String example() throws IOException {
    return YAML.matcher(Files.readString(PAGE))
        .results()
        .map(block -> block.group(1))
        .filter(block -> block.contains("template: "))
        .findFirst()
        .orElseThrow();
  }

  @AfterAll
  static void everyTemplateIsTried() {
    assertThat(REQUESTS).containsOnlyKeys("gotify", "matrix", "slack", "discord", "teams");
  }

  /** Source: gotify/website, docs/pushmsg.md. */
  @Test
  void gotifyWantsAMessage() throws IOException {
    Request request = REQUESTS.get("gotify");
    assertThat(request.line()).isEqualTo("POST /message?token=TOKEN");
    assertThat(request.header("Content-Type")).isEqualTo("application/json");
    assertThat(request.json()).isEqualTo(Map.of("title", "base", "message", TEXT, "priority", 8));
  }

  /** Source: matrix-org/matrix-spec, data/api/client-server/room_send.yaml. */
  @Test
  @Needs.Time
  @Gate
  void matrixGetsANewTransactionIdForEachMessage() throws IOException {
    Request request = REQUESTS.get("matrix");
    assertThat(request.line())
        .matches("PUT /_matrix/client/v3/rooms/!ROOM:example.org/send/m.room.message/[0-9a-f]{32}");
    assertThat(request.header("Authorization")).isEqualTo("Bearer TOKEN");
    assertThat(request.json()).isEqualTo(Map.of("msgtype", "m.text", "body", TEXT));
  }

  /** Source: api.slack.com/docs/attachments, on characters that must be escaped. */
  @Test
  void slackWantsEntitiesForItsControlCharacters() throws IOException {
    Request request = REQUESTS.get("slack");
    Map<String, Object> json = request.json();
    assertThat(json).containsOnlyKeys("text", "mrkdwn").containsEntry("mrkdwn", false);
    String text = (String) json.get("text");
    assertThat(text).doesNotContain("<", ">").doesNotContainPattern("&(?!amp;|lt;|gt;)");
    assertThat(text.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&"))
        .isEqualTo(TEXT);
  }

  /** Source: discord/discord-api-docs, docs/resources/Webhook.md. */
  @Test
  void discordMentionsNobodyAndShowsNoMarkup() throws IOException {
    Request request = REQUESTS.get("discord");
    assertThat(request.line()).isEqualTo("POST /api/webhooks/1234/KEY?wait=true");
    Map<String, Object> json = request.json();
    assertThat(json).containsEntry("allowed_mentions", Map.of("parse", List.of()));
    String content = (String) json.get("content");
    assertThat(content).hasSizeLessThanOrEqualTo(2_000);
    assertThat(content).doesNotContainPattern("(?<!\\\\)[*_~`|<>\\[\\]]");
    assertThat(content.replaceAll("\\\\(\\p{Punct})", "$1")).isEqualTo(TEXT);
  }

  /** Source: MicrosoftDocs/msteams-docs, connectors-using.md. A TextRun has no Markdown. */
  @Test
  void teamsWantsAnAdaptiveCard() throws IOException {
    Request request = REQUESTS.get("teams");
    assertThat(request.line()).endsWith("/invoke?sp=%2Ftriggers&sig=KEY");
    Map<String, Object> json = request.json();
    assertThat(json).containsEntry("type", "message");
    Map<?, ?> profile = (Map<?, ?>) ((List<?>) json.get("attachments")).get(0);
    assertThat(profile.get("contentType")).isEqualTo("application/vnd.microsoft.card.adaptive");
    Map<?, ?> content = (Map<?, ?>) profile.get("content");
    assertThat(content.get("type")).isEqualTo("AdaptiveCard");
    assertThat(content.get("version")).isEqualTo("1.2");
    assertThat(content.get("body"))
        .isEqualTo(
            List.of(
                Map.of(
                    "type",
                    "RichTextBlock",
                    "inlines",
                    List.of(Map.of("type", "TextRun", "text", TEXT)))));
  }
}
