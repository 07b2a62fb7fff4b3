package io.echofield.swarmkit.tools.demo;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.machine.FolderListing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A small service for the demo. While it runs, it serves orders, each of them a file. One node
 * monitors and restarts it.
 */
final class DemoShop implements AutoCloseable {
  private static final long ORDER_INTERVAL_MILLIS = 100;

  private final Path folder;
  private final Path orderFolder;
  private final Path pidFile;
  private final ScheduledExecutorService orderTimer = Daemons.timer("customers");
  private int orderCount;

  private DemoShop(Path folder) {
    this.folder = folder;
    this.orderFolder = folder.resolve("orders");
    this.pidFile = folder.resolve("pid");
  }

  /** Starts the service in a new folder. From now on, customers place orders. */
  static DemoShop open(Path parent) throws IOException, InterruptedException {
    DemoShop shop = new DemoShop(parent.resolve("shop"));
    Files.createDirectories(shop.orderFolder);
    shop.writeScripts();
    new ProcessBuilder(shop.folder.resolve("start-shop").toString())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start()
        .waitFor();
    var _ =
        shop.orderTimer.scheduleWithFixedDelay(
            shop::placeOrder, 0, ORDER_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    return shop;
  }

  private void writeScripts() throws IOException {
    // The service ends when this process does, however that happens.
    writeScript(
        "shop",
        Texts.format(
            """
            echo $$ >'%s'
            while kill -0 %d 2>/dev/null; do rm -f '%s'/*; sleep 0.2; done
            """,
            pidFile, ProcessHandle.current().pid(), orderFolder));
    writeScript(
        "start-shop", "'%s' </dev/null >/dev/null 2>&1 &\n".formatted(folder.resolve("shop")));
    writeScript(
        "check-shop",
        """
        wait=$(ls '%s' | wc -l | tr -d ' ')
        if kill -0 "$(cat '%s')" 2>/dev/null; then echo "open, $wait orders wait|orders=$wait"; exit 0; fi
        echo "no process, $wait orders wait|orders=$wait"; exit 2
        """
            .formatted(orderFolder, pidFile));
  }

  private void writeScript(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.writeString(file, "#!/bin/sh\n" + text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  /** Returns the item of {@code health.checks} that monitors the service. */
  String check() {
    return "    plugin: {shop: \"'%s'\"}\n".formatted(folder.resolve("check-shop"));
  }

  /** Returns the setting {@code remediation}, with a rule that restarts the service. */
  String remediation() {
    return """
    remediation:
      mode: auto
      rules:
        - when: shop down for 2 cycles
          do: {command: "'%s'", daemon: true, disruptive: false}
    """
        .formatted(folder.resolve("start-shop"));
  }

  private void placeOrder() {
    try {
      Files.createFile(orderFolder.resolve("order-" + orderCount++));
    } catch (IOException e) {
      // The demo has ended and deleted the folder.
      orderTimer.shutdown();
    }
  }

  long pendingOrders() {
    try {
      return FolderListing.of(orderFolder).size();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot list the orders", e);
    }
  }

  /** Kills the process, to simulate a crash. */
  void kill() throws IOException {
    process().ifPresent(ProcessHandle::destroyForcibly);
  }

  private Optional<ProcessHandle> process() throws IOException {
    return Files.exists(pidFile)
        ? ProcessHandle.of(Long.parseLong(Files.readString(pidFile).strip()))
        : Optional.empty();
  }

  @Override
  public void close() {
    orderTimer.shutdown();
    try {
      kill();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot stop the demo's shop", e);
    }
  }
}
