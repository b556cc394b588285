package io.quorumwatch.subscriber;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/** Error Prone knows it by its name. */
@Target(ElementType.METHOD)
@interface CanIgnoreReturnValue {}
