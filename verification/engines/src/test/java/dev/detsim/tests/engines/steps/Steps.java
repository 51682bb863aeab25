package dev.detsim.tests.engines.steps;

import dev.detsim.tests.engines.Samples;
import io.cucumber.java.AfterAll;
import io.cucumber.java.en.Given;
import org.opentest4j.TestAbortedException;

/** The steps of Cucumber's samples. */
public class Steps {
    @Given("a step that passes")
    public void passes() {
        Samples.pass();
    }

    @Given("the odd number {int}")
    public void isOdd(int number) {
        if (number % 2 == 0) {
            throw new AssertionError("even");
        }
    }

    @Given("a step that aborts")
    public void aborts() {
        throw new TestAbortedException("on purpose");
    }

    @Given("two buyers of one seat")
    public void sellOneSeat() throws InterruptedException {
        Samples.sellOneSeat();
    }

    @Given("a leak")
    public void leaks() {
        Samples.leak(1);
    }

    @AfterAll
    public static void checkLeaks() {
        Samples.checkLeaks();
    }
}
