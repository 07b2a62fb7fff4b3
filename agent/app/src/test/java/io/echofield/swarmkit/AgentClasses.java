package io.echofield.swarmkit;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import io.echofield.swarmkit.api.node.AgentApi;
import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.check.host.HostChecks;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.link.mqtt.MqttLink;
import io.echofield.swarmkit.store.mapdb.MapDbStore;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The classes and files that the rules of the architecture examine. */
final class AgentClasses {
  static final String ROOT = "io.echofield.swarmkit";

  static final String CORE = ROOT + ".core..";

  /** Only the compiler reads these. */
  static final String ANNOTATIONS = "com.google.errorprone.annotations..";

  /** The classes of the agent and of the virtual swarm; neither tests nor the generated schema. */
  static final JavaClasses MAIN =
      new ClassFileImporter()
          .importUrls(
              Stream.of(
                      SwarmNode.class,
                      NodeDriver.class,
                      VirtualSwarm.class,
                      MapDbStore.class,
                      MqttLink.class,
                      HostChecks.class,
                      AgentApi.class,
                      Feature.class,
                      Agent.class)
                  .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                  .toList());

  private AgentClasses() {}

  static String[] in(String... packages) {
    return Stream.of(packages).map(name -> ROOT + "." + name).toArray(String[]::new);
  }

  static void check(ArchRule rule) {
    rule.check(MAIN);
  }

  /** A method, a field or a method reference, on the type or on what inherits it. */
  static DescribedPredicate<JavaAccess<?>> target(String owner, String member) {
    return DescribedPredicate.describe(
        owner + "." + member,
        access ->
            access.getTarget().getName().equals(member)
                && access.getTarget().getOwner().isAssignableTo(owner));
  }

  /** Leaves out the output of builds, which other tests change meanwhile. */
  static void collect(File file, List<Path> files) {
    File[] children = file.getName().equals("target") ? new File[0] : file.listFiles();
    if (children == null) {
      files.add(file.toPath());
    } else {
      Stream.of(children).forEach(child -> collect(child, files));
    }
  }
}
