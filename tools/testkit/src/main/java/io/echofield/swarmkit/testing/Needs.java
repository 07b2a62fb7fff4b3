package io.echofield.swarmkit.testing;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Retention;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Tags that say what a test needs. Each class of integration tests has at least one; a method may
 * add more. A unit test may need only {@link Time}.
 *
 * <p>All but {@link Nothing} make the test a system test, which {@code tools/check --system} runs
 * after installing the packages that {@code tools/lib/check/needs.sh} lists for the tag.
 */
public final class Needs {
  private static final String SYSTEM = "system";

  private Needs() {}

  /**
   * Needs only a JDK, bash and the base tools of any Linux. Runs in {@code mvn verify}, as any
   * user.
   */
  @Target({TYPE, METHOD})
  @Retention(RUNTIME)
  @Tag("nothing")
  public @interface Nothing {}

  /** Needs no packages, but more time than {@code mvn verify} allows for one test. */
  @Target({TYPE, METHOD})
  @Retention(RUNTIME)
  @Tag("time")
  @Tag(SYSTEM)
  public @interface Time {}

  /**
   * Needs root, for mounts, namespaces, other users and system files. The check uses sudo for it.
   */
  @Target({TYPE, METHOD})
  @Retention(RUNTIME)
  @Tag("root")
  @Tag(SYSTEM)
  public @interface Root {}

  /** Needs IPv6 on loopback, which many containers lack. */
  @Target({TYPE, METHOD})
  @Retention(RUNTIME)
  @Tag("ipv6")
  @Tag(SYSTEM)
  public @interface Ipv6 {}

  /** Needs systemd and its tools. */
  @Target({TYPE, METHOD})
  @Retention(RUNTIME)
  @Tag("systemd")
  @Tag(SYSTEM)
  public @interface Systemd {}

  /** Needs Chromium and its driver. */
  @Target({TYPE, METHOD})
  @Retention(RUNTIME)
  @Tag("browser")
  @Tag(SYSTEM)
  public @interface Browser {}

  /** Needs a container engine for Testcontainers. */
  @Target({TYPE, METHOD})
  @Retention(RUNTIME)
  @Tag("containers")
  @Tag(SYSTEM)
  public @interface Containers {}

  /** Needs the Mosquitto broker and its clients. */
  @Target({TYPE, METHOD})
  @Retention(RUNTIME)
  @Tag("mosquitto")
  @Tag(SYSTEM)
  public @interface Mosquitto {}

  /** Needs the RabbitMQ broker. */
  @Target({TYPE, METHOD})
  @Retention(RUNTIME)
  @Tag("rabbitmq")
  @Tag(SYSTEM)
  public @interface RabbitMq {}

  /** Needs Node.js and npm. */
  @Target({TYPE, METHOD})
  @Retention(RUNTIME)
  @Tag("nodejs")
  @Tag(SYSTEM)
  public @interface NodeJs {}

  /** Needs Python 3, with aiosmtpd and Jinja2. */
  @Target({TYPE, METHOD})
  @Retention(RUNTIME)
  @Tag("python")
  @Tag(SYSTEM)
  public @interface Python {}

  /** Needs nginx, Prometheus, Tinyproxy and the Monitoring Plugins. */
  @Target({TYPE, METHOD})
  @Retention(RUNTIME)
  @Tag("servers")
  @Tag(SYSTEM)
  public @interface Servers {}

  /** Needs OpenSSH's client and server, and sudo. */
  @Target({TYPE, METHOD})
  @Retention(RUNTIME)
  @Tag("ssh")
  @Tag(SYSTEM)
  public @interface Ssh {}

  /** Needs programs that a small system lacks, such as git, curl, openssl, strace, man and mkfs. */
  @Target({TYPE, METHOD})
  @Retention(RUNTIME)
  @Tag("tools")
  @Tag(SYSTEM)
  public @interface Tools {}

  /** Needs Git's history, from which it builds an earlier release. */
  @Target({TYPE, METHOD})
  @Retention(RUNTIME)
  @Tag("releases")
  @Tag(SYSTEM)
  public @interface Releases {}
}
