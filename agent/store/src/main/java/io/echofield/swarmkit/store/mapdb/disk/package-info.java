/** The file system as the store uses it. */
package io.echofield.swarmkit.store.mapdb.disk;
