/** Checksums, and the correction of single flipped bits. */
package io.echofield.swarmkit.store.mapdb.checksum;
