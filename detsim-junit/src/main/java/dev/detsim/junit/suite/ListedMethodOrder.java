package dev.detsim.junit.suite;

import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.MethodOrdererContext;

/** Orders Jupiter's methods as a configuration parameter lists them. Methods that are not listed come last. */
final class ListedMethodOrder implements MethodOrderer {
    /** The parameter with one method name on each line. */
    static final String METHODS = "dev.detsim.order";

    @Override
    public void orderMethods(MethodOrdererContext context) {
        List<String> listed = context.getConfigurationParameter(METHODS).orElse("").lines().toList();
        context.getMethodDescriptors()
                .sort(Comparator.comparingInt(method -> position(listed, method.getMethod().getName())));
    }

    static int position(List<String> listed, String method) {
        return listed.contains(method) ? listed.indexOf(method) : listed.size();
    }
}
