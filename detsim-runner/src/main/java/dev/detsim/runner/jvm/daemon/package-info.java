/**
 * The daemon: a child JVM that serves one local build after another, so that the code of the JDK, of detsim and of libraries stays loaded and
 * compiled. {@code runner.jvm.launch} has the side of the build.
 *
 * <p>Three rules keep a build from seeing an earlier one:
 *
 * <ol>
 * <li>A daemon serves only builds with its {@link dev.detsim.runner.jvm.launch.DaemonKey} and its {@link ClassPathState}. They differ in nothing
 * but the project's class files and resources, the runner's options and the umask. The {@link RememberedFiles} and the
 * {@link RememberedProperties} must not change either.
 * <li>After a build, it drops the project's classes, and resets detsim's own state and the static fields of shared libraries such as JUnit.
 * The static fields of other libraries belong to simulated processes anyway.
 * <li>It ends if a build has left anything else. {@link dev.detsim.core.run.ProjectScope} knows the usual causes, such as escapes and native
 * libraries, and the garbage collector shows whether anything still refers to the project.
 * </ol>
 *
 * <p>Only the results of passing seeds outlive a build, in the {@link SeedMemory}.
 */
@NullMarked
package dev.detsim.runner.jvm.daemon;

import org.jspecify.annotations.NullMarked;
