/** Members on one network find each other while one of them is cut off. */
package io.echofield.swarmkit.app.nearby;
