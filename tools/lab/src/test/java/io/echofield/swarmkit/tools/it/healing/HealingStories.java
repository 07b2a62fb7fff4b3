package io.echofield.swarmkit.tools.it.healing;

import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs all stories of {@link HealingIT} at once, inside the machine that they break. */
final class HealingStories {
  /** What happens to a machine, and what its nodes must do. */
  interface Story {
    void tell(HealedMachine machine) throws Exception;
  }

  private static final Map<String, Story> ALL = new LinkedHashMap<>();

  static {
    // The longest first.
    ALL.put("a log that grows", DiskStories::growingLog);
    ALL.put("an interface that is down", NetworkStories::interfaceDown);
    ALL.put("services that die or hang", ServiceStories::dieOrHang);
    ALL.put("a server that all need", NetworkStories::brokenUpstream);
    ALL.put("services that no restart cures", ServiceStories::areBeyondHelp);
    ALL.put("an owner who wants to be asked", ServiceStories::needApproval);
    ALL.put("disks full of old files", DiskStories::oldFiles);
  }

  private HealingStories() {}

  static List<String> names() {
    return List.copyOf(ALL.keySet());
  }

  /** Arguments: a folder, and the names of stories; without any, all of them. */
  public static void main(String[] arguments) throws Exception {
    List<String> wanted = new ArrayList<>(List.of(arguments).subList(1, arguments.length));
    Lab lab = new Lab(Path.of(arguments[0]));
    HealedMachine.prepare(lab);
    ExecutorService threads = Executors.newCachedThreadPool();
    Map<String, Future<Void>> told = new LinkedHashMap<>();
    for (Map.Entry<String, Story> story : ALL.entrySet()) {
      if (wanted.isEmpty() || wanted.contains(story.getKey())) {
        Callable<Void> telling =
            () -> {
              try (HealedMachine machine = new HealedMachine(lab)) {
                story.getValue().tell(machine);
              }
              return null;
            };
        told.put(story.getKey(), threads.submit(telling));
      }
    }
    for (Map.Entry<String, Future<Void>> story : told.entrySet()) {
      System.out.println(story.getKey() + ": " + outcome(story.getValue()));
    }
    // With this process all others of the machine end.
    System.out.flush();
    Runtime.getRuntime().halt(0);
  }

  private static String outcome(Future<Void> story) throws InterruptedException {
    try {
      story.get();
      return "as it must be";
    } catch (ExecutionException e) {
      StringWriter text = new StringWriter();
      e.getCause().printStackTrace(new PrintWriter(text));
      return text.toString();
    }
  }
}
