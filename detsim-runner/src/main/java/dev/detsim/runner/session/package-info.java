/**
 * Connects the stages: it takes each test through them, in the mode that the options select, and passes the results to {@code output}.
 * Logic that one stage can do alone belongs to that stage.
 *
 * <h2>Shares of the time budget</h2>
 *
 * <p>Every simulation first runs one seed on each worker. If time allows, a second seed shows its cost without class loading.
 * Plain classes run theirs in the {@link dev.detsim.runner.session.SuiteSurvey}.
 * The tests then divide the remaining time by these weights:
 *
 * <ul>
 * <li>100 if the runs reach new interleavings or faults, or include an exhaustive search;
 * <li>10 if they have several threads, but fewer than 1 seed in 100 had a new interleaving;
 * <li>10 if they have one thread, and use random values or generated arguments, or differ in a counter;
 * <li>1 if they have one thread, and look alike.
 * </ul>
 *
 * <p>The weight can change during a sweep, and the test's checks then divide the new share. Each check first reserves
 * an equal part, and can use all the time that later checks have not reserved. The race detector reserves at most 5 s,
 * and a schedule search at most its own limit.
 *
 * <p>The reports of one test get half of the time that is left, or all of it for the last test. If that time is short,
 * a plain class with a failure ends its sweep after half of its share, or as soon as all of its tests have failed,
 * unless {@code detsim.failures} asks for more.
 *
 * <p>A test that needs less than its share leaves the rest to the others, and the last test gets all of the remaining time. If time is not short, tests whose
 * runs look alike get all their seeds too, because their dates, hash orders and delays still differ. Time does not move between plain tests and simulations, or
 * back to an earlier Maven module.
 *
 * <p>A condition that is never true fails a test only after 50 seeds, and so does a fault kind without effect. Such a test gets up to 5 s beyond its share to
 * reach 50 seeds, even if the budget is used up. Each reported failure is replayed once, even then.
 *
 * <p>A failure of a first seed is printed at once, and saved at its test's turn. The test times of Surefire, Failsafe and Gradle include the first seeds; those
 * of other tools do not.
 */
@NullMarked
package dev.detsim.runner.session;

import org.jspecify.annotations.NullMarked;
