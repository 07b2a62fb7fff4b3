package io.echofield.swarmkit.core.id;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class BoundedMapTest {
  @Test
  void fifoForgetsTheFirstKeyEvenIfItWasUsed() {
    assertThat(afterUseAndOverflow(BoundedMap.fifo(2))).containsOnlyKeys("b", "c");
  }

  @Test
  void lruKeepsTheKeyThatWasUsed() {
    assertThat(afterUseAndOverflow(BoundedMap.lru(2))).containsOnlyKeys("a", "c");
  }

  private static Map<String, Integer> afterUseAndOverflow(Map<String, Integer> map) {
    map.put("a", 1);
    map.put("b", 2);
    map.put("c", map.get("a"));
    return map;
  }
}
