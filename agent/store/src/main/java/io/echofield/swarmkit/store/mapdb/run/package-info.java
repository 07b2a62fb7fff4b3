/** Sorted runs: writing, reading, compaction and scrubbing. */
package io.echofield.swarmkit.store.mapdb.run;
