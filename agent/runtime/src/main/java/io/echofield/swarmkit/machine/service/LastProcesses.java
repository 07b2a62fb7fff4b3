package io.echofield.swarmkit.machine.service;

import io.echofield.swarmkit.machine.KernelFiles;
import io.echofield.swarmkit.machine.process.ProcessTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Remembers the last known process of each service. Starting a second instance or changing the
 * clock can invalidate the pid file of a running service.
 *
 * <p>Stored in files below /run, so that they survive a restart of the agent but not of the
 * machine. Safe for use by multiple threads and processes.
 */
final class LastProcesses {
  private final Path folder;
  private final Map<String, String> entryByService = new ConcurrentHashMap<>();

  /** Creates a store in the given subfolder of /run. Each kind of record needs its own folder. */
  LastProcesses(Path root, String folder) {
    this.folder = root.resolve("run").resolve(folder);
  }

  /**
   * Records a service's main process. {@code program} is empty if it is unknown, or if the process
   * may still exec another one.
   */
  void put(String name, ProcessTable.Stat process, Optional<String> program) {
    String entry = process.pid() + " " + process.startTicks() + "\n" + program.orElse("") + "\n";
    if (entry.equals(entryByService.put(name, entry)) || entry.equals(readStored(name))) {
      return;
    }
    try {
      Files.createDirectories(folder);
      Files.writeString(folder.resolve(name), entry, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      // Only root may write to /run. For other users, the record is kept only in memory.
      return;
    }
  }

  /** Returns the process if it still runs; empty if it has ended or was never seen. */
  Optional<ProcessTable.Stat> findAlive(String name) {
    return entries(name)
        .flatMap(entry -> entry.lines().limit(1))
        .flatMap(line -> ProcessTable.findByIdentity(line).stream())
        .findFirst();
  }

  /** Returns the program that the service last ran; empty if that is unknown. */
  Optional<String> program(String name) {
    return entries(name)
        .flatMap(entry -> entry.lines().skip(1))
        .filter(program -> !program.isEmpty())
        .findFirst();
  }

  /**
   * Returns the in-memory and the stored record. Another process, such as the one that restarts
   * services, may have stored a newer one.
   */
  private Stream<String> entries(String name) {
    return Stream.of(entryByService.getOrDefault(name, ""), readStored(name));
  }

  private String readStored(String name) {
    return KernelFiles.readAll(folder.resolve(name));
  }
}
