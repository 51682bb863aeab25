/** What can be set from outside: names, forms, values. */
@NullMarked
package dev.detsim.runner.option;

import org.jspecify.annotations.NullMarked;
