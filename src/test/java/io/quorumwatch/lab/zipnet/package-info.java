/** A zipnet committee on real mosaik. */
package io.quorumwatch.lab.zipnet;
