package io.echofield.swarmkit.tools.demo;

import io.echofield.swarmkit.machine.FolderListing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the base has stored of the {@link DemoStation}.
 *
 * @param levels the rows of the sensor's CSV files, oldest first
 */
record CollectedData(List<Level> levels, int pictures) {
  static final CollectedData NONE = new CollectedData(List.of(), 0);

  /** The time, topic and value of a row. The header and a half-written row do not match. */
  private static final Pattern ROW = Pattern.compile("([0-9T:.-]+),[^,]*,([0-9]{1,3})\\.0,.*");

  /** The tank's level at the time when the station received it. */
  record Level(long wallMillis, int centimetres) {}

  /** Reads the station's folder on the base, which need not exist yet. */
  static CollectedData read(Path folder) throws IOException {
    List<Level> levels = new ArrayList<>();
    for (Path file : files(folder.resolve(DemoStation.SENSOR_SOURCE), "*.csv")) {
      for (String line : Files.readAllLines(file)) {
        Matcher row = ROW.matcher(line);
        if (row.matches()) {
          long millis = Instant.parse(row.group(1) + "Z").toEpochMilli();
          levels.add(new Level(millis, Integer.parseInt(row.group(2))));
        }
      }
    }
    return new CollectedData(
        levels, files(folder.resolve(DemoStation.CAMERA_SOURCE), "*.svg").size());
  }

  private static List<Path> files(Path folder, String glob) throws IOException {
    return Files.isDirectory(folder) ? FolderListing.of(folder, glob) : List.of();
  }

  DemoStation.Counts counts() {
    return new DemoStation.Counts(levels.size(), pictures);
  }
}
