package io.echofield.swarmkit.tools.it.transfers;

import static io.echofield.swarmkit.testing.Waits.await;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.BASE;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import java.io.ByteArrayOutputStream;
import java.io.FileInputStream;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command may wait days for a machine, and its own agent may restart meanwhile. */
@Needs.Time
class RestartDuringWaitIT {
  @TempDir Path folder;

  @Test
  void fileGetSavesItsFileAfterARestartOfItsAgent() throws Exception {
    Path logs = Files.createDirectory(folder.resolve("logs"));
    Path log = Files.writeString(logs.resolve("pump.log"), "pressure low\n");
    Path copy = folder.resolve("copy");
    Path err = folder.resolve("err");
    try (OrderedFleet fleet = new OrderedFleet(folder, 1, "");
        Lab lab = new Lab(Files.createDirectory(folder.resolve("lab")))) {
      fleet.join("van", "accept: {files: ['" + logs + "']}\n");
      String typed =
          "file get van %s --to %s --wait -c %s"
              .formatted(log, copy, fleet.file(BASE, "config.yaml"));
      Process get = lab.startCommand(folder.resolve("out"), err, typed.split(" "));
      await(TIMEOUT).until(() -> Files.readString(err), said -> said.contains("task output"));

      fleet.stop(BASE);
      fleet.start(BASE);
      fleet.start("van");

      await(TIMEOUT).until(() -> !get.isAlive());
      assertThat(get.exitValue()).as(Files.readString(err)).isEqualTo(Exit.OK);
      assertThat(copy).hasSameBinaryContentAs(log);
    }
  }

  @Test
  void fileGetContinuesToSaveItsFileAfterARestartOfItsAgent() throws Exception {
    Path videos = Files.createDirectory(folder.resolve("videos"));
    byte[] content = new byte[20 << 20];
    new Random(1).nextBytes(content);
    Path video = Files.write(videos.resolve("dawn.mp4"), content);
    Path err = folder.resolve("err");
    // The command cannot go on until the test reads this pipe.
    Path pipe = folder.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    try (OrderedFleet fleet = new OrderedFleet(folder, 1, "");
        Lab lab = new Lab(Files.createDirectory(folder.resolve("lab")))) {
      fleet.join("van", "accept: {files: ['" + videos + "']}\n");
      fleet.start("van");
      String typed =
          "file get van %s --to - --wait -c %s".formatted(video, fleet.file(BASE, "config.yaml"));
      FutureTask<Process> get =
          new FutureTask<>(() -> lab.startCommand(pipe, err, typed.split(" ")));
      Thread.startVirtualThread(get); // Opening one end of a pipe waits for the other.
      ByteArrayOutputStream saved = new ByteArrayOutputStream();
      try (InputStream in = new FileInputStream(pipe.toFile())) {
        saved.write(in.read());

        fleet.stop(BASE);
        FutureTask<Long> rest = new FutureTask<>(() -> in.transferTo(saved));
        Thread.startVirtualThread(rest);
        await(TIMEOUT).until(() -> Files.readString(err), said -> said.contains("waiting for it"));
        fleet.start(BASE);

        await(TIMEOUT).until(rest::isDone);
      }
      assertThat(get.get().waitFor()).as(Files.readString(err)).isEqualTo(Exit.OK);
      assertThat(Arrays.mismatch(saved.toByteArray(), content)).isEqualTo(-1);
    }
  }
}
