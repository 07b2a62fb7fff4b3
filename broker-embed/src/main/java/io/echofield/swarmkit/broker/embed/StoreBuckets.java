package io.echofield.swarmkit.broker.embed;

import com.google.inject.Injector;
import com.hivemq.persistence.clientqueue.ClientQueueLocalPersistence;
import com.hivemq.persistence.local.ClientSessionLocalPersistence;
import com.hivemq.persistence.local.ClientSessionSubscriptionLocalPersistence;
import com.hivemq.persistence.local.xodus.XodusLocalPersistence;
import com.hivemq.persistence.payload.PublishPayloadLocalPersistence;
import com.hivemq.persistence.retained.RetainedMessageLocalPersistence;
import io.echofield.swarmkit.broker.BrokerException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;

/** The buckets of HiveMQ's stores. Uses reflection, because Xodus is only a runtime dependency. */
final class StoreBuckets {
  private StoreBuckets() {}

  static Object[] of(Injector parts, Class<?> store) throws ReflectiveOperationException {
    Field buckets = XodusLocalPersistence.class.getDeclaredField("buckets");
    buckets.setAccessible(true);
    return (Object[]) buckets.get(parts.getInstance(store));
  }

  static Object call(Object owner, String method) throws ReflectiveOperationException {
    return owner.getClass().getMethod(method).invoke(owner);
  }

  /**
   * Reads all keys and sessions. HiveMQ ignores errors while it loads a store, and would then fail
   * each client that needs the damaged part.
   */
  static void requireReadable(Injector parts) throws ReflectiveOperationException, BrokerException {
    try {
      for (Class<?> store :
          List.of(
              ClientSessionSubscriptionLocalPersistence.class,
              ClientQueueLocalPersistence.class,
              PublishPayloadLocalPersistence.class,
              RetainedMessageLocalPersistence.class)) {
        for (Object bucket : of(parts, store)) {
          readKeys(bucket);
        }
      }
      var sessions = parts.getInstance(ClientSessionLocalPersistence.class);
      for (int bucket = 0; bucket < BrokerTuning.STORE_BUCKETS; bucket++) {
        for (String client : sessions.getAllClients(bucket)) {
          var _ = sessions.getSession(client, /* expiry */ false, /* will */ false);
        }
      }
    } catch (InvocationTargetException | RuntimeException e) {
      throw new BrokerException(
          BrokerException.Reason.FAILED,
          "cannot read the broker's store: " + Objects.requireNonNullElse(e.getCause(), e),
          e);
    }
  }

  private static void readKeys(Object bucket) throws ReflectiveOperationException {
    Object transaction = call(call(bucket, "getEnvironment"), "beginReadonlyTransaction");
    try {
      // A store uses the transaction of the current thread.
      Object cursor = call(call(bucket, "getStore"), "openCursor");
      Method next = method("Cursor", "getNext");
      Method key = method("Cursor", "getKey");
      while ((Boolean) next.invoke(cursor)) {
        key.invoke(cursor);
      }
    } finally {
      method("Transaction", "abort").invoke(transaction);
    }
  }

  private static Method method(String type, String name) throws ReflectiveOperationException {
    return Class.forName("jetbrains.exodus.env." + type).getMethod(name);
  }
}
