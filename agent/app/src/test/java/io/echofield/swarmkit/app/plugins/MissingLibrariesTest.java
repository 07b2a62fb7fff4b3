package io.echofield.swarmkit.app.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.eclipse.collections.impl.list.mutable.primitive.LongArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MissingLibrariesTest {
  @TempDir Path folder;

  /** Uses the library only when it runs. */
  static final class Sums {
    long sum() {
      return LongArrayList.newListWith(40_000, 2_500).sum();
    }
  }

  /** Uses the library through another class. */
  static final class Pump {
    LongSupplier flow() {
      return new Sums()::sum;
    }
  }

  @Test
  void aPluginNeedsWhatItsOwnLibrariesUse() throws IOException {
    Files.writeString(folder.resolve("cut.jar"), "PK");
    URL sums = jar("sums.jar", Sums.class, "no-plugin");
    assertThat(find(true, sums)).isEmpty();

    URL pump = jar("pump.jar", Pump.class, Plugins.PROVIDERS);
    assertThat(find(true, sums, pump))
        .singleElement()
        .asString()
        .contains("pump.jar", "Eclipse Collections", LongArrayList.class.getName());
    assertThat(find(false, sums, pump)).isEmpty();
  }

  private List<String> find(boolean lacksLibrary, URL... jars) throws IOException {
    try (URLClassLoader loader =
        new URLClassLoader(jars, getClass().getClassLoader()) {
          @Override
          public URL getResource(String name) {
            return lacksLibrary && name.startsWith("org/eclipse/") ? null : super.getResource(name);
          }
        }) {
      return MissingLibraries.find(folder, loader);
    }
  }

  private URL jar(String name, Class<?> type, String emptyEntry) throws IOException {
    String file = type.getName().replace('.', '/') + ".class";
    try (InputStream in = type.getResourceAsStream("/" + file);
        JarOutputStream jar = new JarOutputStream(Files.newOutputStream(folder.resolve(name)))) {
      jar.putNextEntry(new JarEntry(emptyEntry));
      jar.putNextEntry(new JarEntry(file));
      in.transferTo(jar);
    }
    return folder.resolve(name).toUri().toURL();
  }
}
