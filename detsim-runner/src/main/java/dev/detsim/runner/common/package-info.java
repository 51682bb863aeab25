/**
 * The types that several stages need and that belong to none: the {@link dev.detsim.runner.common.Subject} under test, deadlines, file names,
 * and the formats of figures, events and user text. A class that only one stage uses belongs to that stage.
 */
@NullMarked
package dev.detsim.runner.common;

import org.jspecify.annotations.NullMarked;
