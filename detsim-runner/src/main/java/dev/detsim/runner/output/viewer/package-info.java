/** The trace viewer: a self-contained HTML page with all events of a run. The core finds its file format by name. */
@NullMarked
package dev.detsim.runner.output.viewer;

import org.jspecify.annotations.NullMarked;
