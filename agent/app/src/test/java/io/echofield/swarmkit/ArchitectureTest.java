package io.echofield.swarmkit;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.echofield.swarmkit.AgentClasses.ANNOTATIONS;
import static io.echofield.swarmkit.AgentClasses.CORE;
import static io.echofield.swarmkit.AgentClasses.MAIN;
import static io.echofield.swarmkit.AgentClasses.ROOT;
import static io.echofield.swarmkit.AgentClasses.check;
import static io.echofield.swarmkit.AgentClasses.collect;
import static io.echofield.swarmkit.AgentClasses.in;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.graph.GraphBuilder;
import com.google.common.graph.Graphs;
import com.google.common.graph.MutableGraph;
import com.google.inject.multibindings.ProvidesIntoSet;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureModule;
import io.echofield.swarmkit.testing.Checkout;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who may use whom. A deterministic core inside a thin shell: app, adapters, ports, core, JDK. */
@Needs.Time
@Gate
class ArchitectureTest implements DeterminismRules, InputOutputRules {
  private static final String WIRE = ROOT + ".wire";
  private static final String SCHEMA = ROOT + ".wire.v1..";

  private static final String[] PORTS =
      in(
          "link",
          "link.tls",
          "link.proxy",
          "store",
          "store.state",
          "check",
          "remedy",
          "notice",
          "broker",
          "machine..",
          "setting",
          "web");

  private static final List<String> ADAPTERS =
      List.of(
          "link.mqtt",
          "link.http",
          "link.drop",
          "link.meshtastic",
          "link.nearby",
          "store.mapdb",
          "check.host",
          "remedy.host",
          "notice.host",
          "security",
          "api");

  @ParameterizedTest(name = "only {0} sees {1}")
  @CsvSource({
    "wire link.meshtastic api.record data feature, com.google.protobuf..",
    "link.meshtastic, io.echofield.swarmkit.wire.meshtastic..",
    "wire, io.echofield.swarmkit.wire.v1..",
    "link.mqtt, org.eclipse.paho..",
    "link.nearby, javax.jmdns..",
    "store.mapdb, org.mapdb..",
    "notice.host, jakarta.mail..",
    "notice.host, org.eclipse.angus..",
    "app feature, com.google.inject..",
    "app feature, jakarta.inject..",
    "app machine, org.snakeyaml.."
  })
  void eachLibraryIsUsedByItsPackagesOnly(String rooms, String library) {
    check(
        noClasses()
            .that()
            .resideOutsideOfPackages(
                Stream.of(rooms.split(" "))
                    .map(room -> ROOT + "." + room + "..")
                    .toArray(String[]::new))
            .should()
            .dependOnClassesThat()
            .resideInAPackage(library));
  }

  @Test
  void onlyTheLaboratorySignsWithArithmeticThatRevealsTheKey() {
    check(
        noClasses()
            .that()
            .resideOutsideOfPackage(ROOT + ".lab..")
            .should()
            .accessClassesThat()
            .haveFullyQualifiedName(ROOT + ".security.BasePoint"));
  }

  @Test
  void theAgentKnowsNothingOfTheEmbeddedBroker() {
    check(
        noClasses()
            .that()
            .resideInAPackage(ROOT + "..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("com.hivemq..", ROOT + ".broker.hivemq.."));
  }

  static List<String> adapters() {
    return ADAPTERS;
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("adapters")
  void adaptersNeverSeeEachOther(String adapter) {
    String[] others =
        ADAPTERS.stream()
            .filter(other -> !other.equals(adapter))
            .map(other -> ROOT + "." + other + "..")
            .toArray(String[]::new);
    check(
        noClasses()
            .that()
            .resideInAPackage(ROOT + "." + adapter + "..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(others));
  }

  /** Rooms below a port that are in no rule above would escape all of them. */
  @Test
  void everyPackageBelongsToAKnownLayer() {
    String[] known =
        Stream.of(
                Stream.of(PORTS),
                ADAPTERS.stream().map(name -> ROOT + "." + name + ".."),
                Stream.of(
                    in(
                        "core..",
                        "wire",
                        "driver",
                        "data..",
                        "feature..",
                        "app..",
                        "lab",
                        "lab.swarm")))
            .flatMap(names -> names)
            .toArray(String[]::new);
    check(classes().should().resideInAnyPackage(known));
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"link", "store", "check", "remedy", "notice", "broker", "machine.."})
  void portsDependOnTheCoreAlone(String port) {
    check(
        classes()
            .that()
            .resideInAPackage(ROOT + "." + port)
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                ROOT + "." + port,
                CORE,
                "java..",
                "javax.crypto..",
                ANNOTATIONS,
                "org.snakeyaml.engine.v2.api")); // for FileText; another rule keeps it in machine
  }

  @Test
  void codecsDependOnTheCoreAndTheSchemaAlone() {
    check(
        classes()
            .that()
            .resideInAPackage(WIRE)
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                WIRE,
                SCHEMA,
                CORE,
                "java..",
                "javax.crypto..",
                "com.google.protobuf..",
                "com.fasterxml.jackson.."));
  }

  /** Supported classes in {@code app} both name what the packages below it use, and start them. */
  private static final SliceAssignment PACKAGES_BUT_APP =
      new SliceAssignment() {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
          String name = type.getPackageName();
          return name.equals(ROOT + ".app") ? SliceIdentifier.ignore() : SliceIdentifier.of(name);
        }

        @Override
        public String getDescription() {
          return "all packages but app itself";
        }
      };

  @Test
  void thereAreNoCyclesOfPackages() {
    check(slices().assignedFrom(PACKAGES_BUT_APP).should().beFreeOfCycles());
  }

  /** Anything else in it could hide a cycle. */
  @Test
  void thePackageAppHasOnlySupportedClassesAndTheirParts() throws IOException {
    String supported =
        Files.readString(
            Checkout.ROOT.resolve("agent/app/src/test/resources/supported-classes.txt"));

    assertThat(MAIN.that(resideInAPackage(ROOT + ".app")))
        .extracting(type -> outermost(type).getSimpleName())
        .filteredOn(name -> !name.equals("package-info"))
        .contains("Agent")
        .filteredOn(
            name -> !name.endsWith("Setting") && !supported.contains("\napp." + name + ": "))
        .containsOnly("HostPort", "LogLevel", "ProcessMark", "RunningAgent");
  }

  /** Any other module would add a feature that is missing from the list {@code Features}. */
  @Test
  void onlyFeatureModulesBindFeatures() {
    check(
        methods()
            .that()
            .areAnnotatedWith(ProvidesIntoSet.class)
            .and()
            .haveRawReturnType(Feature.class)
            .should()
            .beDeclaredInClassesThat()
            .areAssignableTo(FeatureModule.class));
  }

  @Test
  void featuresNeverSeeEachOther() {
    check(slices().matching(ROOT + ".feature.(*)..").should().notDependOnEachOther());
  }

  @ParameterizedTest(name = "{0} never uses {1}")
  @CsvSource({
    "data.io data.clock, data.transport data.cargo data.delivery.. api..",
    "data.transport, data.cargo data.delivery.. core.order.. core.node.context api.task..",
    "data.cargo, data.transport data.delivery..",
    "data.delivery.station feature.collect..station, data.delivery.base feature.collect..base",
    "data.delivery.base feature.collect..base, data.delivery.station feature.collect..station",
    "feature.carry.parcel feature.carry.bundle, feature.carry.van feature.carry.drive",
    "feature.carry.van, feature.carry.drive feature.carry.bundle",
    "feature.carry.drive, feature.carry.van",
    "feature.collect.files.., feature.collect.messages.. feature.collect.status",
    "feature.collect.messages.., feature.collect.files.. feature.collect.status"
  })
  void thePartsOfTheDataPathStayApart(String users, String used) {
    for (String name : in((users + " " + used).split(" "))) {
      assertThat(MAIN.that(resideInAPackage(name))).as(name).isNotEmpty();
    }
    check(
        noClasses()
            .that()
            .resideInAnyPackage(in(users.split(" ")))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(in(used.split(" "))));
  }

  /** Packets have a field for a task's ID, which only {@code StreamId} reads and writes. */
  @Test
  void theTransportKnowsNoTasks() {
    check(
        noClasses()
            .that()
            .resideInAPackage(ROOT + ".data.transport")
            .and()
            .doNotHaveSimpleName("StreamId")
            .should()
            .dependOnClassesThat()
            .haveNameMatching(ROOT + ".*[.](Task.*|Ledger|TransferKind|Command)"));
  }

  @Test
  void thePackageFeatureHasOnlyWhatFeaturesImplementOrAreGiven() {
    check(
        classes()
            .that()
            .resideInAPackage(ROOT + ".feature")
            .and()
            .areTopLevelClasses()
            .should()
            .beInterfaces()
            .orShould()
            .haveNameMatching(".*[.](FeatureModule|HttpContext)"));
  }

  @Test
  void noTwoClassesShareAName() {
    List<Path> files = new ArrayList<>();
    for (String folder : List.of("agent", "broker-embed", "tools")) {
      collect(Checkout.ROOT.resolve(folder).toFile(), files);
    }
    Map<String, Long> counts =
        files.stream()
            .filter(file -> file.toString().matches(".*/src/(main|test)/java/.*/[A-Z][^/]*[.]java"))
            .collect(
                Collectors.groupingBy(
                    file -> file.getFileName().toString(), Collectors.counting()));

    assertThat(counts.entrySet()).isNotEmpty().filteredOn(name -> name.getValue() > 1).isEmpty();
  }

  /** Not even the cycles through the package {@code app} are cycles of classes. */
  @Test
  void noCycleOfClassesLeavesItsPackage() {
    MutableGraph<JavaClass> uses = GraphBuilder.directed().allowsSelfLoops(true).build();
    for (JavaClass type : MAIN.that(resideInAPackage(ROOT + ".app.."))) {
      type.getDirectDependenciesFromSelf()
          .forEach(use -> uses.putEdge(outermost(type), outermost(use.getTargetClass())));
    }

    assertThat(uses.edges())
        .filteredOn(use -> !use.source().getPackageName().equals(use.target().getPackageName()))
        .isNotEmpty()
        .filteredOn(use -> Graphs.reachableNodes(uses, use.target()).contains(use.source()))
        .isEmpty();
  }

  private static JavaClass outermost(JavaClass type) {
    return type.getEnclosingClass().map(ArchitectureTest::outermost).orElse(type);
  }

  @Test
  void theClassesToCheckWereImported() {
    assertThat(MAIN.size()).isGreaterThan(200);
  }

  @Test
  void allDependenciesPointInwards() {
    String[] adapters =
        ADAPTERS.stream().map(name -> ROOT + "." + name + "..").toArray(String[]::new);
    check(
        layeredArchitecture()
            .consideringOnlyDependenciesInAnyPackage(ROOT + "..")
            .layer("app")
            .definedBy(ROOT + ".app..")
            .layer("features")
            .definedBy(ROOT + ".feature..")
            .layer("data")
            .definedBy(ROOT + ".data..")
            .layer("api")
            .definedBy(ROOT + ".api..")
            .layer("driver")
            .definedBy(ROOT + ".driver")
            .layer("adapters")
            .definedBy(adapters)
            .layer("ports")
            .definedBy(PORTS)
            .layer("codecs")
            .definedBy(WIRE)
            .layer("core")
            .definedBy(CORE)
            .layer("lab")
            .definedBy(ROOT + ".lab..")
            .whereLayer("app")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("lab")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("features")
            .mayOnlyBeAccessedByLayers("app")
            .whereLayer("data")
            .mayOnlyBeAccessedByLayers("app", "features")
            .whereLayer("api")
            .mayOnlyBeAccessedByLayers("app", "features", "data", "adapters")
            .whereLayer("adapters")
            .mayOnlyBeAccessedByLayers("app", "features", "data", "api", "lab")
            .whereLayer("driver")
            .mayOnlyBeAccessedByLayers("app", "features", "data", "api", "adapters")
            .whereLayer("ports")
            .mayOnlyBeAccessedByLayers(
                "app", "features", "data", "api", "driver", "adapters", "lab")
            .whereLayer("codecs")
            .mayOnlyBeAccessedByLayers(
                "app", "features", "data", "api", "driver", "adapters", "lab")
            .whereLayer("core")
            .mayOnlyBeAccessedByLayers(
                "app", "features", "data", "api", "driver", "adapters", "ports", "codecs", "lab"));
  }

  /** Signatures in a laboratory are those of the agent; everything else outside is made up. */
  @Test
  void theSimulatorUsesNoAdapterExceptSecurity() {
    check(
        noClasses()
            .that()
            .resideInAPackage(ROOT + ".lab..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                ADAPTERS.stream()
                    .filter(name -> !name.equals("security"))
                    .map(name -> ROOT + "." + name + "..")
                    .toArray(String[]::new)));
  }

  @Test
  void noAdapterButTheApiDrivesTheNode() {
    check(
        noClasses()
            .that()
            .resideInAnyPackage(
                ADAPTERS.stream()
                    .filter(name -> !name.equals("api"))
                    .map(name -> ROOT + "." + name + "..")
                    .toArray(String[]::new))
            .should()
            .dependOnClassesThat()
            .resideInAPackage(ROOT + ".driver"));
  }
}
