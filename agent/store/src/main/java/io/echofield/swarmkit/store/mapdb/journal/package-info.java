/** The write-ahead journal and its segments. */
package io.echofield.swarmkit.store.mapdb.journal;
