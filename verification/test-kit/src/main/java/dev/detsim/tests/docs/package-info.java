/** Access to the files of the repository. */
@NullMarked
package dev.detsim.tests.docs;

import org.jspecify.annotations.NullMarked;
