package io.echofield.swarmkit.tools.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.node.NodeStatus;
import io.echofield.swarmkit.api.task.TaskRow;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The demo's page is one complete file, and escapes text from nodes. */
class StoryPageTest {
  private static DemoSnapshot photo(String node, String link, String... tasks) {
    AnswerFields status =
        new AnswerFields(
            Map.of("state", "ok", "links", List.of(Map.of("name", "hub", "state", link))));
    List<TaskRow> known =
        List.of(tasks).stream()
            .map(id ->
                new AnswerFields(Map.of("id", id, "created", id, "action", "notify"))
                    .as(TaskRow.class))
            .toList();
    return new DemoSnapshot(node, status.as(NodeStatus.class), "5b9f7d02", known);
  }

  private static String page(DemoReport report) {
    return new StoryPage(Map.of(), false).html(report, "demo-b");
  }

  @Test
  void showsWhichNodesHaveEachTask() {
    DemoReport report = new DemoReport();
    report.startMillis = 1;
    report.update(List.of(photo("demo-a", "up", "1", "2"), photo("demo-b", "down", "1")), false, 9);
    assertThat(page(report))
        .contains("<title>demo-b is disconnected; the others continue.</title>")
        .containsOnlyOnce("class=\"some\"")
        .containsOnlyOnce("class=\"none\"")
        .doesNotContain("<script", "http");
  }

  @Test
  void escapesTextFromNodes() {
    DemoReport report = new DemoReport();
    report.story.add(new DemoReport.Sentence(5, "<img src=x onerror=alert(1)>", List.of("a&b")));
    assertThat(page(report))
        .contains("&lt;img src=x onerror=alert(1)&gt;", "<code>a&amp;b</code>")
        .doesNotContain("<img");
  }
}
