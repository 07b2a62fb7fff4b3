package io.echofield.swarmkit.machine;

import java.lang.reflect.Proxy;

/** Handles Unix signals. Only for the program that owns the process, never for an embedded node. */
public final class Signals {
  /**
   * The environment variable that sets the signal with which the JVM suspends threads, instead of
   * USR2.
   */
  public static final String SUSPEND_VARIABLE = "_JAVA_SR_SIGNUM";

  private Signals() {}

  /**
   * Runs an action on a new thread each time a signal such as {@code HUP} arrives. Java leaves HUP,
   * INT and TERM ignored if they were ignored when the process started.
   *
   * @return false if this JVM cannot handle the signal
   */
  public static boolean handle(String name, Runnable action) {
    try {
      // By reflection: the compiler warns about these classes, and no annotation suppresses that.
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      Object run =
          Proxy.newProxyInstance(
              Signals.class.getClassLoader(),
              new Class<?>[] {handler},
              (proxy, method, arguments) -> {
                action.run();
                return null;
              });
      signal
          .getMethod("handle", signal, handler)
          .invoke(null, signal.getConstructor(String.class).newInstance(name), run);
      return true;
    } catch (ReflectiveOperationException e) {
      return false;
    }
  }

  /** Makes signals have no effect on this process. Programs that it starts do not inherit that. */
  public static void ignore(String... names) {
    for (String name : names) {
      if (!name.equals("USR2") || System.getenv(SUSPEND_VARIABLE) != null) {
        handle(name, () -> {});
      }
    }
  }
}
