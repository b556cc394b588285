/**
 * The routes that a host application adds to an embedded agent.
 */
@NullMarked
package io.quorumwatch.face.web;

import org.jspecify.annotations.NullMarked;
