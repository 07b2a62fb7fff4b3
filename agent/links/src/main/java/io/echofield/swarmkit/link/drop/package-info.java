/**
 * A shared folder as a {@link io.echofield.swarmkit.link.Link}: a disk, a synchronised folder or a
 * USB drive.
 */
package io.echofield.swarmkit.link.drop;
