package io.echofield.swarmkit.remedy.host;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A kind of data whose files only its own program may delete, such as a database or a repository.
 *
 * <p>Source: each program's observed or documented directory layout.
 *
 * @param description a description for messages, such as "a git repository"
 * @param markers the file names that together identify it: {@code *.ibd} matches an extension,
 *     {@code MANIFEST-#} any number, and {@code a/b} a file in a subfolder
 * @param exemptFolders subfolders that are not protected; {@code .} means all of them
 */
record ProtectedData(String description, List<String> markers, List<Path> exemptFolders) {
  private static final String ALL_SUBFOLDERS = ".";

  private static final List<ProtectedData> ALL =
      List.of(
          of("Debian's package database", "info status updates"),
          of("Debian's package database", "*.list *.md5sums"),
          of("the records of apt", "extended_states", ALL_SUBFOLDERS),
          of("the records of debconf", "config.dat templates.dat", ALL_SUBFOLDERS),
          of("the package database of RPM", "rpmdb.sqlite"),
          of("the package database of RPM", "Basenames Packages"),
          of("the package database of RPM", "Packages.db"),
          of("the package database of opkg", "info lists status"),
          of("the package database of opkg", "*.control *.list"),
          of("the package database of apk", "installed triggers"),
          of("the package database of pacman", "local/ALPM_DB_VERSION"),
          of("the package database of pacman", "ALPM_DB_VERSION"),
          of("installed snaps", "assertions snaps state.json"),
          of("installed Flatpaks", ".changed repo"),
          of("a whole system", "bin etc usr var", CleanableFolder.TRANSIENT_FOLDER_NAMES),
          of("a PostgreSQL database", "PG_VERSION", "log pg_log"),
          of("a PostgreSQL database", "archive_status"),
          of("a tablespace of PostgreSQL", "PG_#_#"),
          of("a MySQL database", "ibdata1"),
          of("a MySQL database", "aria_log_control"),
          of("a MySQL database", "db.opt", ALL_SUBFOLDERS),
          of("a MySQL database", "*.ibd", ALL_SUBFOLDERS),
          of("a MySQL database", "*.MYI", ALL_SUBFOLDERS),
          of("the binary log of MySQL", "binlog.index", ALL_SUBFOLDERS),
          of("the binary log of MySQL", "mysql-bin.index", ALL_SUBFOLDERS),
          of("the binary log of MySQL", "mariadb-bin.index", ALL_SUBFOLDERS),
          of("a MongoDB database", "WiredTiger.wt"),
          of("a LevelDB or RocksDB database", "CURRENT MANIFEST-#"),
          of("a Berkeley DB database", "__db.#"),
          of("a Redis database", "appendonly.aof.manifest"),
          of("an InfluxDB database", "meta/meta.db"),
          of("an InfluxDB database", "engine influxd.bolt"),
          of("an InfluxDB database", "*.tsm", ALL_SUBFOLDERS),
          of("a Prometheus database", "chunks_head wal"),
          of("a Prometheus database", "chunks index meta.json tombstones"),
          of("a Graphite database", "*.wsp", ALL_SUBFOLDERS),
          of("a VictoriaMetrics database", "data/small flock.lock"),
          of("a VictoriaMetrics database", "parts.json", ALL_SUBFOLDERS),
          of("a VictoriaMetrics database", "metaindex.bin", ALL_SUBFOLDERS),
          of("the data of Elasticsearch or OpenSearch", "node.lock"),
          of("a Lucene index", "*.si", ALL_SUBFOLDERS),
          of("a CouchDB database", "_dbs.couch"),
          of("a CouchDB database", "*.couch", ALL_SUBFOLDERS),
          of("a ClickHouse database", "metadata metadata_dropped"),
          of("a ClickHouse database", "detached format_version.txt"),
          of("a ClickHouse database", "checksums.txt columns.txt", ALL_SUBFOLDERS),
          of("MinIO's storage", ".minio.sys"),
          of("MinIO's storage", "xl.meta"),
          of("an etcd database", "member/snap/db"),
          of("the write-ahead log of a database", "*.wal", ALL_SUBFOLDERS),
          of("Docker's storage", "containers image plugins volumes", "volumes"),
          of("Podman's storage", "overlay-images overlay-layers", "volumes"),
          of("containerd's storage", "io.containerd.metadata.v1.bolt"),
          // GitIndex determines which subfolders of a working tree are protected.
          of("a git working tree", ".git", ALL_SUBFOLDERS),
          of("a git repository", "HEAD objects refs"),
          of("a Mercurial repository", ".hg"),
          of("a Subversion working copy", ".svn"),
          of("a Subversion repository", "db/fs-type"),
          of("a restic repository", "config data index keys snapshots"),
          of("a Borg repository", "config data hints.#"),
          of("an OSTree repository", "config objects refs tmp"),
          of("a package repository", "dists pool"),
          of("a package repository", "repodata/repomd.xml"),
          of("the data of an EchoField node", "continuity store", "tmp"),
          of("the data of an EchoField node", "format journal runs"),
          of("SSH keys", "authorized_keys", ALL_SUBFOLDERS));

  /** The kinds of protected data, indexed by the first path element of each marker. */
  private static final Map<String, List<ProtectedData>> BY_NAME =
      ALL.stream()
          .flatMap(data -> data.markers.stream().map(mark -> Map.entry(firstElement(mark), data)))
          .collect(
              Collectors.groupingBy(
                  Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));

  /** File extensions of single-file databases. */
  private static final Set<String> DATABASE_EXTENSIONS =
      Set.of("db", "db3", "sqlite", "sqlite3", "mdb", "rdb", "aof", "rrd");

  /** Thumbnail caches of Windows, which are not protected despite their extension. */
  private static final Set<String> THUMBNAIL_CACHES = Set.of("thumbs.db", "ehthumbs.db");

  /** Matches a number in a file name, including one with a dot, as for PostgreSQL 9.6. */
  private static final Pattern NUMBER = Pattern.compile("[0-9]+(\\.[0-9]+)?");

  private static ProtectedData of(String description, String markers) {
    return new ProtectedData(description, List.of(markers.split(" ")), List.of());
  }

  private static ProtectedData of(String description, String markers, String exemptFolders) {
    return new ProtectedData(
        description,
        List.of(markers.split(" ")),
        Stream.of(exemptFolders.split(" ")).map(Path::of).toList());
  }

  private static String firstElement(String mark) {
    return mark.split("/", 2)[0];
  }

  /** Whether the subfolder is exempt from this data's protection. */
  boolean exempts(Path below) {
    return exemptFolders.contains(Path.of(ALL_SUBFOLDERS))
        || exemptFolders.stream().anyMatch(below::startsWith);
  }

  /** Whether a file is a database according to its name. */
  static boolean isDatabase(String name) {
    int dot = name.lastIndexOf('.');
    return dot >= 0
        && DATABASE_EXTENSIONS.contains(name.substring(dot + 1).toLowerCase(Locale.ROOT))
        && !THUMBNAIL_CACHES.contains(name.toLowerCase(Locale.ROOT));
  }

  /** Returns the names to look for in a folder that cannot be listed. */
  static Stream<String> literalNames() {
    return BY_NAME.keySet().stream().filter(name -> !name.startsWith("*") && !name.endsWith("#"));
  }

  /** Detects protected data from the file names in a folder. */
  static final class Detector {
    private final Path folder;
    private final Predicate<ProtectedData> filter;
    private final Set<String> seenMarkers = new HashSet<>();

    Detector(Path folder, Predicate<ProtectedData> filter) {
      this.folder = folder;
      this.filter = filter;
    }

    /** Adds a file name, and returns the kind of data whose markers it completes, if any. */
    Optional<ProtectedData> add(String name) {
      Optional<ProtectedData> known = addMarker(name);
      int dot = name.lastIndexOf('.');
      if (known.isEmpty() && dot >= 0) {
        known = addMarker("*" + name.substring(dot));
      }
      return known.isEmpty() ? addMarker(NUMBER.matcher(name).replaceAll("#")) : known;
    }

    private Optional<ProtectedData> addMarker(String mark) {
      List<ProtectedData> all = BY_NAME.get(mark);
      return all == null || !seenMarkers.add(mark)
          ? Optional.empty()
          : all.stream().filter(filter).filter(this::hasAllMarkers).findFirst();
    }

    private boolean hasAllMarkers(ProtectedData data) {
      return data.markers.stream()
          .allMatch(mark ->
              seenMarkers.contains(firstElement(mark))
                  && (!mark.contains("/")
                      || Files.exists(folder.resolve(mark), LinkOption.NOFOLLOW_LINKS)));
    }
  }
}
