package dev.detsim.runner.search;

import java.util.List;

/**
 * How the result of a test depends on other tests.
 *
 * @param before    the tests after which it fails; empty if it fails alone
 * @param isCertain whether the order alone decides, and not also the timing of threads
 */
public record Dependence(List<String> before, String explanation, boolean isCertain) {
}
