package io.echofield.swarmkit.tools.it.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Nodes of two users meet in a folder that an administrator made for them.
 *
 * <p>Only root can start processes as other users. Where somebody else runs these tests, both nodes
 * are his.
 */
@Needs.Root
class SharedFolderIT extends InLab {
  private static final int GROUP = 65_510;
  private static final int FIRST_USER = 65_501;
  private static final int SECOND_USER = 65_502;

  /** For the group, with the setgid bit and without; for everybody, with the sticky bit. */
  private static final List<String> MODES = List.of("2770", "0770", "1777");

  @Test
  void nodesOfTwoUsersReadEachOther() throws Exception {
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    List<Path> shared = new ArrayList<>();
    for (String mode : MODES) {
      Path one = Files.createDirectory(folder.resolve("mode-" + mode));
      if (ThisUser.isRoot()) {
        Files.setAttribute(one, "unix:gid", GROUP);
      }
      Files.setAttribute(one, "unix:mode", Integer.parseInt(mode, 8));
      shared.add(one);
    }
    Path program = lab.launcherForOthers();

    assertThat(received(program, "node-a", FIRST_USER, shared)).containsOnly(0L);
    assertThat(received(program, "node-b", SECOND_USER, shared)).allMatch(frames -> frames > 0);
    assertThat(received(program, "node-a", FIRST_USER, shared)).allMatch(frames -> frames > 0);
  }

  /**
   * Runs one round of a node whose files only its user may read by default.
   *
   * @return the frames that it received from each folder
   */
  private List<Long> received(Path program, String node, int user, List<Path> shared)
      throws Exception {
    Path home = Files.createDirectories(folder.resolve("home-" + node));
    List<String> command = new ArrayList<>();
    if (ThisUser.isRoot()) {
      Files.setAttribute(home, "unix:uid", user);
      String id = String.valueOf(user);
      command.addAll(List.of("setpriv", "--reuid", id, "--regid", id, "--groups", "" + GROUP));
    }
    command.addAll(List.of("env", "XDG_RUNTIME_DIR=", "HOME=" + home));
    command.add("ECHOFIELD_CLASS_ARCHIVE=use");
    command.add(
        "ECHOFIELD_JAVA_OPTS=-Duser.home="
            + home
            + " -Djava.io.tmpdir="
            + home
            + " "
            + Lab.JAVA_FLAGS);
    command.addAll(List.of("sh", "-c", "umask 077; exec \"$@\"", "sh", program.toString()));
    command.addAll(List.of("agent", "once", "-n", node, "--data-dir", home + "/data"));
    shared.forEach(one -> command.addAll(List.of("--link", "file:" + one)));
    command.addAll(List.of("-o", "json"));
    Lab.Result result = lab.runProgram(command);
    assertThat(result.exit()).as(result.toString()).isZero();
    List<AnswerFields> links = result.json().docs("links");
    assertThat(links)
        .as(result.toString())
        .hasSize(shared.size())
        .allMatch(link -> link.text("state").equals("up") && link.number("refused_frames") == 0);
    return links.stream().map(link -> link.number("received_frames")).toList();
  }
}
