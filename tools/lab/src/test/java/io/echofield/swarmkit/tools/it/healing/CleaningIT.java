package io.echofield.swarmkit.tools.it.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Lets a node clean the wrong folders, as root, in a copy of this machine. */
@Needs.Root
@Needs.Tools
class CleaningIT extends InLab {
  private static final long IDLE_SECONDS_MAX = 120;

  private static final String COPY =
      "tools/lab/src/test/resources/package/in-a-copy-of-this-machine.sh";

  /** Needs the distribution as its argument. Everything is old enough to be deleted. */
  private static final String SCRIPT =
      """
      set -euo pipefail
      export LC_ALL=C.UTF-8 ECHOFIELD_JAVA_OPTS=-Dechofield.fixed-load=0
      needed() { find /var/lib/dpkg /var/cache/debconf -type f | sort; }
      echofield() { "$1/bin/echofield" "${@:2}" -c /srv/node.yaml; }
      cat >/srv/node.yaml <<'YAML'
      data_dir: /srv/node
      remediation:
        mode: auto
        actions:
          packages: {handler: clean-directory, path: /var/lib/dpkg, older_than: 0s, recursive: true, sure: true}
          cache: {handler: clean-directory, path: /var/cache, older_than: 0s, recursive: true}
          linked: {handler: clean-directory, path: /media/video, older_than: 0s}
      YAML
      # As on systems by OSTree.
      mkdir -p /var/media/video
      rmdir /media
      ln -s var/media /media
      touch /media/video/old
      mkdir /var/cache/rover
      touch /var/cache/rover/old
      needed >/srv/before
      echofield "$1" agent run >/srv/log 2>&1 &
      until echofield "$1" task add packages 2>/dev/null; do sleep 0.5; done
      echofield "$1" task add cache
      echofield "$1" task add linked
      until [[ $(grep -c 'action=.* done=' /srv/log) == 3 ]]; do sleep 0.5; done
      needed | diff /srv/before - && echo "$(wc -l </srv/before) files stayed"
      dpkg --audit
      ls /var/cache/rover
      cat /srv/log
      """;

  @Test
  void theFilesOfPackageManagersStay() throws Exception {
    String home = lab.home().toRealPath().toString();
    String copy = lab.home().resolve("../../..").resolve(COPY).normalize().toString();
    Lab.Result result =
        lab.runProgram(
            List.of("bash", copy, home, "-c", SCRIPT, "cleaning", home), IDLE_SECONDS_MAX);
    assertThat(result.exit()).as(result.toString()).isZero();
    assertThat(result.out())
        .containsPattern("[1-9][0-9]{2,} files stayed\n")
        .contains("refused to clean /var/lib/dpkg: it holds Debian's package database")
        .containsPattern("deleted [1-9][0-9]* files?, .*, in /var/cache; .*; left out [1-9]")
        .contains("deleted 1 file, 0 B, in /var/media/video; kept 0")
        .doesNotContain("\nold\n");
  }
}
