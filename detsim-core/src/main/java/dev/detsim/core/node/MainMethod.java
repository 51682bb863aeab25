package dev.detsim.core.node;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;

/**
 * The {@code main(String[])} of a class.
 *
 * @param method the method, accessible
 */
record MainMethod(Method method) {
    /** That of a class; an error that names the class if it has none. */
    static MainMethod of(Class<?> mainClass) {
        try {
            // Like the launcher, this loads no class that only private methods name.
            Method m = mainClass.getMethod("main", String[].class);
            if (Modifier.isStatic(m.getModifiers())) {
                m.setAccessible(true);
                return new MainMethod(m);
            }
        } catch (NoSuchMethodException e) {
            // the message below says what is expected
        }
        throw new IllegalArgumentException("main class [" + mainClass.getName()
                + "]: expected a method public static void main(String[])");
    }

    void run(String[] args) throws Exception {
        try {
            method.invoke(null, (Object) args);
        } catch (InvocationTargetException e) {
            switch (e.getCause()) {
                case Exception x -> throw x;
                case Error x -> throw x;
                default -> throw e;
            }
        }
    }
}
