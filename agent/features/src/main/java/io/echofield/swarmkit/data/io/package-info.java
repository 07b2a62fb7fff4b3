/** The disk as the data layer sees it: trees of files, checked records and hashes of content. */
package io.echofield.swarmkit.data.io;
