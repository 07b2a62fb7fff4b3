package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.lab.CoreLikeWrites.Turn;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * SQLite in the mode that keeps acknowledged data through a power cut: write-ahead log, {@code
 * synchronous=FULL}. All other settings are the defaults. A group is one transaction.
 *
 * <p>It stores the same entries and indexes as our store, with keys of the same lengths: by
 * arrival, by ID, in the order of logs, by task, and the live list of each task. It does not have
 * to store the rest: states of logs, digest, counters, checksums.
 */
final class SqliteLog implements DurableLog {
  /** System property with the folder in which the driver unpacks its native library. */
  private static final String UNPACK_PROPERTY = "org.sqlite.tmpdir";

  private static final List<String> TABLES =
      List.of(
          "CREATE TABLE entry (arrival INTEGER PRIMARY KEY, id BLOB NOT NULL, log BLOB NOT NULL,"
              + " seq INTEGER NOT NULL, task BLOB NOT NULL, proven INTEGER NOT NULL,"
              + " canonical BLOB NOT NULL)",
          "CREATE UNIQUE INDEX entry_id ON entry (id)",
          "CREATE INDEX entry_log ON entry (log, seq)",
          "CREATE INDEX entry_history ON entry (task)",
          "CREATE TABLE live (task BLOB PRIMARY KEY, entries BLOB NOT NULL) WITHOUT ROWID");

  private final Connection connection;
  private final PreparedStatement insertEntry;
  private final PreparedStatement replaceLive;

  private SqliteLog(Connection connection) throws SQLException {
    this.connection = connection;
    this.insertEntry =
        connection.prepareStatement("INSERT INTO entry VALUES (?, ?, ?, ?, ?, ?, ?)");
    this.replaceLive = connection.prepareStatement("INSERT OR REPLACE INTO live VALUES (?, ?)");
  }

  /** Loads the driver. */
  static void unpackInto(Path folder) throws IOException, SQLException {
    System.setProperty(UNPACK_PROPERTY, folder.toString());
    try (Connection connection = connect(":memory:")) {
      connection.getMetaData();
    }
  }

  /** Returns the SQLite version, such as {@code 3.50.1 (driver 3.50.1.0)}. */
  static String version() throws SQLException {
    try (Connection connection = connect(":memory:")) {
      return "%s (driver %s)"
          .formatted(
              connection.getMetaData().getDatabaseProductVersion(),
              connection.getMetaData().getDriverVersion());
    }
  }

  static SqliteLog open(Path folder) throws SQLException {
    Connection connection = connect(folder.resolve("sqlite").toString());
    try (Statement statement = connection.createStatement()) {
      requirePragma(statement, "journal_mode = WAL", "wal");
      statement.execute("PRAGMA synchronous = FULL");
      requirePragma(statement, "synchronous", "2");
      for (String table : TABLES) {
        statement.execute(table);
      }
    }
    connection.setAutoCommit(false);
    return new SqliteLog(connection);
  }

  private static Connection connect(String database) throws SQLException {
    try {
      return DriverManager.getConnection("jdbc:sqlite:" + database);
    } catch (SQLException e) {
      throw new SQLException(
          "SQLite cannot be used (its driver is in lib/lab of the distribution): " + e.getMessage(),
          e);
    }
  }

  /**
   * Runs a PRAGMA and checks its result, because a different mode would invalidate the comparison.
   */
  private static void requirePragma(Statement statement, String pragma, String expected)
      throws SQLException {
    try (ResultSet answer = statement.executeQuery("PRAGMA " + pragma)) {
      String value = answer.next() ? answer.getString(1) : "";
      if (!value.equals(expected)) {
        throw new SQLException("SQLite answers PRAGMA " + pragma + " with \"" + value + "\"");
      }
    }
  }

  @Override
  public void append(List<Turn> group) throws SQLException {
    for (Turn turn : group) {
      insert(turn.stored());
      for (Write write : turn.writes()) {
        if (write instanceof Write.Live liveWrite) {
          replace(liveWrite);
        }
      }
    }
    connection.commit();
  }

  private void insert(StoredEntry stored) throws SQLException {
    Entry entry = stored.entry();
    insertEntry.setLong(1, stored.arrival());
    insertEntry.setBytes(2, prefix(entry.id()));
    insertEntry.setBytes(3, entry.log().author().bytes().concat(epoch(entry)).toArray());
    insertEntry.setLong(4, entry.seq());
    insertEntry.setBytes(5, entry.key().orElseThrow().bytes().toArray());
    insertEntry.setBoolean(6, stored.signatureValid());
    insertEntry.setBytes(7, entry.canonical().toArray());
    insertEntry.executeUpdate();
  }

  private void replace(Write.Live liveWrite) throws SQLException {
    ByteBuffer entries = ByteBuffer.allocate(liveWrite.entries().size() * EntryId.PREFIX_BYTES);
    liveWrite.entries().forEach(id -> entries.put(prefix(id)));
    replaceLive.setBytes(1, liveWrite.task().bytes().toArray());
    replaceLive.setBytes(2, entries.array());
    replaceLive.executeUpdate();
  }

  private static byte[] prefix(EntryId id) {
    return id.bytes().slice(0, EntryId.PREFIX_BYTES).toArray();
  }

  private static Bytes epoch(Entry entry) {
    return Bytes.copyOf(ByteBuffer.allocate(Integer.BYTES).putInt(entry.log().epoch()).array());
  }

  @Override
  public void close() throws SQLException {
    insertEntry.close();
    replaceLive.close();
    connection.close();
  }
}
