package io.echofield.swarmkit.broker.embed;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import org.junit.jupiter.api.Test;

class FinalFieldsTest {
  /** Every Java refuses to write the fields of a record, and throws what JEP 500 does. */
  private record Queue(String store) {}

  @Test
  void aRefusedWriteKeepsTheValueAndDoesNotThrow() throws NoSuchFieldException {
    Queue queue = new Queue("disk");
    Field store = Queue.class.getDeclaredField("store");
    store.setAccessible(true);
    FinalFields.trySet(store, queue, "RAM", "it stays on disk");
    assertThat(queue.store()).isEqualTo("disk");
  }
}
