package io.echofield.swarmkit.tools.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.node.NodeStatus;
import io.echofield.swarmkit.api.task.TaskRow;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.Colours;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DemoTableTest {
  private static final Colours PLAIN = new Colours(false);

  @Test
  void showsDifferentTaskLists() {
    List<DemoSnapshot> cut =
        List.of(
            photo("demo-a", "6a4ace3b9", 0, "up", List.of("demo-b"), 1, 2, 3, 4, 5),
            photo("demo-b", "6a4ace3b9", 0, "up", List.of("demo-a"), 1, 2, 3, 4, 5),
            photo("demo-c", "b32d38789", 5, "down", List.of(), 1, 2, 3, 6, 7));
    assertThat(DemoTable.of(cut, PLAIN).lines(79))
        .containsExactly(
            "NODE    STATE  TASKS    DONE  PENDING  LINK  PEERS   LEDGER",
            "demo-a  ok     12345..     0        0  up    1 of 2  6a4ace3b",
            "demo-b  ok     12345..     0        0  up    1 of 2  6a4ace3b",
            "demo-c  ok     123..67     0        5  down  0 of 2  b32d3878");
    assertThat(DemoTable.of(cut, PLAIN).lines(39))
        .containsExactly(
            "NODE    STATE  TASKS    PENDING  LINK",
            "demo-a  ok     12345..        0  up",
            "demo-b  ok     12345..        0  up",
            "demo-c  ok     123..67        5  down");
  }

  @Test
  void showsManyTasksAsANumber() {
    List<String> all = IntStream.range(0, 21).mapToObj(Integer::toString).toList();
    assertThat(DemoTable.drawTasks(all, all.subList(0, 12))).isEqualTo("12");
    assertThat(DemoTable.drawTasks(all.subList(0, 11), all)).isEqualTo("12345678901");
    assertThat(DemoTable.drawTasks(List.of(), List.of())).isEqualTo("-");
  }

  private static DemoSnapshot photo(
      String node, String ledger, int owed, String link, List<String> hears, int... tasks) {
    List<TaskRow> known = new ArrayList<>();
    for (int task : tasks) {
      known.add(
          doc("id", "t" + task, "created", "2026-12-20T10:00:0" + task + "Z").as(TaskRow.class));
    }
    List<Map<String, Object>> peers =
        hears.stream().map(peer -> doc("node", peer, "state", "ok").fields()).toList();
    Map<String, Object> own = Map.of("name", "mast", "state", link);
    AnswerFields status = doc("state", "ok", "outbox", owed, "peers", peers, "links", List.of(own));
    return new DemoSnapshot(node, status.as(NodeStatus.class), ledger, known);
  }

  private static AnswerFields doc(Object... fields) {
    Map<String, Object> map = new HashMap<>();
    for (int i = 0; i < fields.length; i += 2) {
      map.put((String) fields[i], fields[i + 1]);
    }
    return new AnswerFields(map);
  }
}
