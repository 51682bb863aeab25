package dev.detsim.tests.parity;

import static dev.detsim.tests.junit.Observed.note;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestInstancePostProcessor;
import org.junit.jupiter.api.io.TempDirDeletionStrategy;
import org.junit.jupiter.api.io.TempDirFactory;

/** The extensions of the samples. They note what Jupiter calls. */
public final class Extensions {
    private Extensions() {
    }

    /** Is registered as a service. It fails or disables the classes with these names. */
    public static final class Detected implements AfterEachCallback, ExecutionCondition {
        @Override
        public void afterEach(ExtensionContext context) {
            note("detected");
            if (context.getRequiredTestClass().getSimpleName().equals("Leaks")) {
                throw new AssertionError("a connection has leaked");
            }
        }

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return context.getRequiredTestClass().getSimpleName().equals("Unwanted")
                    ? ConditionEvaluationResult.disabled("unwanted") : ConditionEvaluationResult.enabled("wanted");
        }
    }

    /** Notes the settings that only an extension can see. */
    static final class Inspector implements BeforeEachCallback, TestInstancePostProcessor {
        @Override
        public void postProcessTestInstance(Object instance, ExtensionContext context) {
            note("created for a method: " + context.getTestMethod().isPresent());
        }

        @Override
        public void beforeEach(ExtensionContext context) {
            note(context.getTestInstanceLifecycle() + " " + context.getConfigurationParameter("shop.region"));
            context.getStore(ExtensionContext.Namespace.GLOBAL).put("resource", (AutoCloseable) () -> note("closed"));
        }
    }

    static final class Interceptor implements InvocationInterceptor {
        @Override
        public void interceptTestMethod(Invocation<@Nullable Void> invocation,
                ReflectiveInvocationContext<Method> method,
                ExtensionContext context) throws Throwable {
            invocation.proceed();
            throw new AssertionError("intercepted");
        }
    }

    static final class Forgiving implements TestExecutionExceptionHandler {
        @Override
        public void handleTestExecutionException(ExtensionContext context, Throwable thrown) {
            note("forgave " + thrown.getMessage());
        }
    }

    static final class Never implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return ConditionEvaluationResult.disabled("never");
        }
    }

    /** Fails when the engine closes its root store. */
    static final class GlobalCheck implements BeforeEachCallback {
        @Override
        public void beforeEach(ExtensionContext context) {
            context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL).put("check", (AutoCloseable) () -> {
                throw new IllegalStateException("a server is still running");
            });
        }
    }

    public static final class Directories implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context) throws IOException {
            note("own directory");
            return Files.createTempDirectory("own");
        }
    }

    public static final class Deletion implements TempDirDeletionStrategy {
        @Override
        public DeletionResult delete(Path directory, AnnotatedElementContext element, ExtensionContext context)
                throws IOException {
            note("own deletion");
            return Standard.INSTANCE.delete(directory, element, context);
        }
    }
}
