/**
 * The searches. A search proposes plans, and states its coverage in its own words. It starts no JVM and judges no test:
 * {@link dev.detsim.runner.run.Runs}
 * executes each plan, and stores what it finds.
 *
 * <p>A search that derives its cases from earlier runs implements {@link dev.detsim.runner.search.CaseSearch}, and gets its workers, limits,
 * progress lines and shards from the {@link dev.detsim.runner.search.SearchLoop}.
 */
@NullMarked
package dev.detsim.runner.search;

import org.jspecify.annotations.NullMarked;
