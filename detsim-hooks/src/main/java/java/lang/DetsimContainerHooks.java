package java.lang;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;

/** The hooks of Testcontainers. They leave the work to {@code detsim-testcontainers}, which is compiled against that library. */
public final class DetsimContainerHooks {
    private static final String BRIDGE = "dev.detsim.testcontainers.bridge.Bridge";
    private static final String NODE_INFO = "dev.detsim.testcontainers.bridge.NodeInfo";
    private static final String WAIT_STRATEGIES = "org.testcontainers.containers.wait.strategy.";

    private DetsimContainerHooks() {
    }

    /** Starts a node in place of a container, or refuses the container. */
    public static void start(Object container) throws Throwable {
        Class<?> bridge;
        try {
            bridge = bridge(container);
        } catch (ClassNotFoundException e) {
            throw DetsimWorld.current().refuse("the container [" + call(container, "getDockerImageName")
                    + "] without detsim-postgres, detsim-kafka or detsim-servers");
        }
        invoke(bridge.getMethod("start", Object.class), bridge, container);
    }

    /** Returns whether the caller is in a simulation, and a node stands for this container. */
    public static boolean isNode(Object container) throws Throwable {
        if (!DetsimMode.inWorld()) {
            return false;
        }
        Object info = info(container);
        return info != null && info.getClass().getName().equals(NODE_INFO);
    }

    /** Works like {@link #isNode}, but also returns true between the creation of the container and the start of its node. */
    public static boolean isCreated(Object container) throws Throwable {
        return isNode(container)
                || (DetsimMode.inWorld() && info(container) == null && call(container, "getContainerId") != null);
    }

    /** Returns true for a node and a wait strategy that Testcontainers provides, because the node already accepts clients. */
    public static boolean skipsWait(Object strategy, Object target) throws Throwable {
        return strategy.getClass().getName().startsWith(WAIT_STRATEGIES) && isNode(target);
    }

    /** Returns true for a node, whose broker needs no script that sets its listeners and starts it. */
    public static boolean skipsStartScript(Object container, Object info) throws Throwable {
        return isNode(container);
    }

    /** Kills the container's node. */
    public static void stop(Object container) throws Throwable {
        Class<?> bridge = bridge(container);
        invoke(bridge.getMethod("stop", Object.class), bridge, container);
    }

    /** Returns the name of the container's node, which is also the container's ID. */
    public static String host(Object container) throws Throwable {
        return (String) call(container, "getContainerId");
    }

    /** Returns the description of a container. That of a node is always current. */
    public static Object info(Object container) throws Throwable {
        return call(container, "getContainerInfo");
    }

    /** Returns the name of an image without pulling it. */
    public static String imageName(Object image) throws Throwable {
        return (String) call(invoke(image.getClass().getDeclaredMethod("getImageName"), image),
                "asCanonicalNameString");
    }

    /** Returns a Docker client that refuses every command. Testcontainers concludes from its existence that Docker is available. */
    public static Object client(Object factory) throws ClassNotFoundException {
        ClassLoader loader = factory.getClass().getClassLoader();
        Class<?> type = Class.forName("com.github.dockerjava.api.DockerClient", false, loader);
        return Proxy.newProxyInstance(loader, new Class<?>[] {type}, new NoDocker());
    }

    /** Refuses the search for a Docker daemon. */
    @SuppressWarnings("DoNotCallSuggester") // only rewritten code calls it
    public static Object daemon(Object factory) {
        throw DetsimWorld.current().refuse("the Docker daemon");
    }

    private static final class NoDocker implements InvocationHandler {
        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            if (method.getDeclaringClass() == Object.class) {
                return method.invoke(this, arguments);
            }
            if (method.getName().equals("authConfig")) { // every start of a container calls it, and ignores the result
                return method.getReturnType().getConstructor().newInstance();
            }
            throw DetsimWorld.current().refuse("the Docker command [" + method.getName() + "]");
        }
    }

    private static Class<?> bridge(Object container) throws ClassNotFoundException {
        return Class.forName(BRIDGE, true, container.getClass().getClassLoader());
    }

    private static Object call(Object receiver, String name) throws Throwable {
        return invoke(receiver.getClass().getMethod(name), receiver);
    }

    private static Object invoke(Method method, Object receiver, Object... arguments) throws Throwable {
        try {
            return DetsimModules.open(method).invoke(receiver, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
