package io.echofield.swarmkit.tools.it.dashboard;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Debian's nginx, which buffers, compresses and limits as usual. It ends with its lab. */
final class LabNginx {
  private LabNginx() {}

  /** Returns when it listens. {@code server}: the content of its only server block. */
  static void start(Lab lab, int port, String server) throws IOException {
    String config =
        Texts.format(
            """
            daemon off;
            master_process off;
            pid nginx.pid;
            error_log error.log;
            events {}
            http {
              access_log off;
              client_body_temp_path body;
              proxy_temp_path proxy;
              fastcgi_temp_path other;
              uwsgi_temp_path other;
              scgi_temp_path other;
              client_max_body_size 1m;
              gzip on;
              gzip_proxied any;
              gzip_types *;
              proxy_buffering on;
              proxy_request_buffering on;
              proxy_read_timeout 60s;
              server {
                %s
              }
            }
            """,
            server);
    Path folder = Files.createDirectories(lab.folder().resolve("nginx"));
    Path file = Files.writeString(folder.resolve("nginx.conf"), config);
    Path log = folder.resolve("nginx.log");
    Process process =
        lab.start(
            List.of("/usr/sbin/nginx", "-p", folder + "/", "-c", "" + file, "-e", "" + log),
            log,
            log);
    await("nginx listens", Lab.START_MAX)
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> {
          assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
          new Socket(InetAddress.getLoopbackAddress(), port).close();
          return true;
        });
  }
}
