package io.echofield.swarmkit.testkit;

import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Lets the product set its properties of the JDK's HTTP client before any test runs. The JDK reads
 * them once, and in a test JVM the first user of the client may be a test.
 */
public final class HttpClientProperties implements LauncherSessionListener {
  @Override
  public void launcherSessionOpened(LauncherSession session) {
    try {
      Class.forName("io.echofield.swarmkit.link.proxy.ClientProxies");
      Class.forName("io.echofield.swarmkit.link.http.HttpClientCalls");
    } catch (ClassNotFoundException renamed) {
      throw new IllegalStateException(renamed);
    }
  }
}
