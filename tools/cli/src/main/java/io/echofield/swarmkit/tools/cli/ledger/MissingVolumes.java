package io.echofield.swarmkit.tools.cli.ledger;

import io.echofield.swarmkit.feature.carry.bundle.BundleFiles;
import io.echofield.swarmkit.feature.carry.bundle.BundleImporter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds missing volumes of the exports in a folder. Not thread-safe. */
final class MissingVolumes {
  private static final Pattern NUMBERED_VOLUME = Pattern.compile("(.+)\\.([1-9][0-9]{0,8})");

  /**
   * The volumes found for each export, keyed by the path of its first volume, which may itself be
   * missing. An unusable file has an empty value.
   */
  private final Map<Path, SortedMap<Integer, Optional<BundleImporter.CheckedFile>>>
      volumesByExport = new TreeMap<>();

  /**
   * A range of consecutive missing volumes.
   *
   * @param export path of the first volume
   * @param from number of the first missing volume
   * @param to number of the last one that is known to be missing
   * @param author node that wrote the export
   */
  record Gap(Path export, int from, int to, String author) {
    Path file() {
      return BundleFiles.volume(export, from);
    }
  }

  /** Adds a file; {@code checked} is empty if the file is unusable. */
  void add(Path file, Optional<BundleImporter.CheckedFile> checked) {
    // Gaps are normal in an inbox: nodes delete their own files from the USB drive one by one.
    if (BundleFiles.isInboxFile(file)) {
      return;
    }
    String name = file.getFileName().toString();
    Matcher further = NUMBERED_VOLUME.matcher(name);
    int numberInName = further.matches() ? Integer.parseInt(further.group(2)) : 1;
    long volume = checked.map(MissingVolumes::volume).orElse((long) numberInName);
    if (volume == 1) {
      put(file, 1, checked);
    } else if (volume == numberInName) {
      put(file.resolveSibling(further.group(1)), numberInName, checked);
    } // A renamed volume is ignored: the names of the other volumes cannot be derived from it.
  }

  static long volume(BundleImporter.CheckedFile checked) {
    return Math.max(1, checked.head().manifest().volume());
  }

  private void put(Path export, int volume, Optional<BundleImporter.CheckedFile> checked) {
    volumesByExport.computeIfAbsent(export, any -> new TreeMap<>()).put(volume, checked);
  }

  List<Gap> gaps() {
    List<Gap> gaps = new ArrayList<>();
    volumesByExport.forEach((export, volumes) -> gaps.addAll(gaps(export, volumes)));
    return gaps;
  }

  private static List<Gap> gaps(
      Path export, SortedMap<Integer, Optional<BundleImporter.CheckedFile>> volumes) {
    List<Gap> gaps = new ArrayList<>();
    int last = 0;
    boolean ended = false;
    for (Map.Entry<Integer, Optional<BundleImporter.CheckedFile>> each : volumes.entrySet()) {
      int volume = each.getKey();
      Optional<BundleImporter.CheckedFile> checked = each.getValue();
      // Volumes after the end of an export are left over from an older, longer one that it
      // replaces.
      if (checked.isPresent() && volume > last + 1 && !ended) {
        gaps.add(new Gap(export, last + 1, volume - 1, checked.get().authorName()));
      }
      last = volume;
      ended =
          checked
              .filter(file -> file.extent().isIntact() && !file.extent().hasNextFile())
              .isPresent();
    }
    Optional<BundleImporter.CheckedFile> end = volumes.get(last);
    if (end.filter(file -> file.extent().hasNextFile()).isPresent()) {
      gaps.add(new Gap(export, last + 1, last + 1, end.get().authorName()));
    }
    return gaps;
  }
}
