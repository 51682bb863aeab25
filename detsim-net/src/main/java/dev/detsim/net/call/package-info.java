/** Holds, drops and fails single calls: the test's script, and the proxies that apply it to TCP connections. */
@NullMarked
package dev.detsim.net.call;

import org.jspecify.annotations.NullMarked;
