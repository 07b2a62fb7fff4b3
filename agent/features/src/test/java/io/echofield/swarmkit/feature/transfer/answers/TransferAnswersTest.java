package io.echofield.swarmkit.feature.transfer.answers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.feature.transfer.storage.FolderContents;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Pins the names and the order of the JSON fields in answers about transfers. */
class TransferAnswersTest {
  private static void assertRoundTrip(Class<? extends Record> type, String json)
      throws IOException {
    Record answer = JsonRecords.read(type, JSON.std.mapFrom(json));
    assertThat(JSON.std.asString(JsonRecords.write(answer))).isEqualTo(json.replace("\n", ""));
  }

  @Test
  void taskOutputKeepsItsFields() throws IOException {
    assertRoundTrip(
        TaskOutput.class,
        """
        {"id":"a1","status":"running","node":"van","text":"","stored":false,"more_there":false,
        "has_file":true,"modified":"t","mode":"640","transfer":{"id":"a1","action":"file-get",
        "subject":"/a","file":"ff","node":"van","creator":"base","created":"t","status":"expired",
        "reason":"r","size":9,"bytes":3,"seconds_left":2,"waits":"budget","text":"x"}}
        """);
  }

  @Test
  void fileCheckKeepsItsFields() throws IOException {
    assertRoundTrip(
        FileCheck.class,
        """
        {"machines":[{"node":"a","version":"0.4.0","accepts_only":[],
        "way":"metered"},{"node":"b","way":"narrow"}],"leaves_out_self":"c","same":"a1","notice":"n"}
        """);
  }

  @Test
  void aFolderListingKeepsItsFields() throws IOException {
    assertRoundTrip(
        FolderContents.class,
        """
        {"entries":[{"name":"a","type":"file","size":0,"modified":"t"},{"name":"/b","type":"folder"}],
        "left_out":0,"odd_names":1,"skipped":2}
        """);
  }

  @Test
  void fileForgetHasNoFieldsOfItsOwn() {
    assertThat(Documents.of("file.forget", new FileForget()))
        .isEqualTo(Documents.of("file.forget"));
  }
}
