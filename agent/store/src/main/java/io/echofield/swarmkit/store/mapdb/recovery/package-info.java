/** Opens a store: replays the journal, converts formats and salvages damaged files. */
package io.echofield.swarmkit.store.mapdb.recovery;
