package io.echofield.swarmkit.broker.embed;

import com.google.inject.Injector;
import com.hivemq.persistence.clientqueue.ClientQueueLocalPersistence;
import com.hivemq.persistence.local.xodus.XodusLocalPersistence;
import com.hivemq.persistence.payload.PublishPayloadLocalPersistence;
import com.hivemq.persistence.retained.RetainedMessageLocalPersistence;
import java.lang.reflect.Field;
import java.util.List;

/**
 * Lets the broker sync its message stores less often. HiveMQ syncs each of their files once a
 * second while it changes, and has no setting for that. So one message a second at QoS 1 would wear
 * out an SD card.
 */
final class StoreSyncPeriod {
  /** The same delay as that of Linux, on which the last write to each file depends anyway. */
  private static final long MILLIS = 30_000;

  private StoreSyncPeriod() {}

  static void apply(Injector parts) throws ReflectiveOperationException {
    Field buckets = XodusLocalPersistence.class.getDeclaredField("buckets");
    buckets.setAccessible(true);
    for (Class<?> store :
        List.of(
            ClientQueueLocalPersistence.class,
            PublishPayloadLocalPersistence.class,
            RetainedMessageLocalPersistence.class)) {
      for (Object bucket : (Object[]) buckets.get(parts.getInstance(store))) {
        Object config = get(get(get(bucket, "getEnvironment"), "getLog"), "getConfig");
        config.getClass().getMethod("setSyncPeriod", long.class).invoke(config, MILLIS);
      }
    }
  }

  private static Object get(Object owner, String getter) throws ReflectiveOperationException {
    return owner.getClass().getMethod(getter).invoke(owner);
  }
}
