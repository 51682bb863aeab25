package dev.detsim.agent.start;

import dev.detsim.agent.classfile.ApiCalls;
import dev.detsim.agent.statics.StaticsTransformer;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Forgets what the agent knows of the project's classes when a build ends, and notes the classes of libraries that rule out a further build. */
final class ProjectClasses implements DetsimProject.Agent {
    private final StaticsTransformer statics;
    private final Predicate<String> isSharedOnRequest;
    private final Runnable stopWatching;
    private volatile Set<String> packages = Set.of();
    /** The binary names of the project's classes that the running build has loaded. */
    private final Set<String> loaded = ConcurrentHashMap.newKeySet();

    /** Creates the record of a JVM; {@code isSharedOnRequest} tests an internal name against {@code detsim.share}. */
    ProjectClasses(StaticsTransformer statics, Predicate<String> isSharedOnRequest, Runnable stopWatching) {
        this.statics = statics;
        this.isSharedOnRequest = isSharedOnRequest;
        this.stopWatching = stopWatching;
    }

    /** Some of detsim's modules are rewritten like an application, and look like the project's own in a build that has detsim as a module. */
    @Override
    public boolean canReload(String packageName) {
        return !Exclusions.contains(packageName.replace('.', '/') + "/Any")
                && !packageName.matches("dev\\.detsim\\.(check|kafka|testcontainers)(\\..*)?")
                && DetsimClasses.early.stream().noneMatch(name -> packageOf(name).equals(packageName));
    }

    @Override
    public void begin(Set<String> own) {
        packages = Set.copyOf(own);
    }

    /** Takes the internal name of each class outside the JDK, and its calls of detsim's API. */
    void loading(String name, ApiCalls calls) {
        if (packages.isEmpty()) {
            return;
        }
        if (isOfProject(name)) {
            loaded.add(name.replace('/', '.'));
        } else if (isSharedOnRequest.test(name)) {
            DetsimProject.retire("detsim.share named the library class ".concat(name.replace('/', '.')));
        } else if (!calls.buggify().isEmpty() || !calls.assertions().isEmpty()) {
            DetsimProject.retire("a library class called detsim's API: ".concat(name.replace('/', '.')));
        }
    }

    private boolean isOfProject(String name) {
        return packages.contains(packageOf(name));
    }

    private static String packageOf(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('/'))).replace('/', '.');
    }

    @Override
    public void end() {
        stopWatching.run();
        if (!statics.forget(this::isOfProject)) {
            DetsimProject.retire("a library referred to a class of the project");
        }
        DetsimClasses.buggifyPlaces.clear();
        DetsimClasses.assertions.clear();
        DetsimClasses.gaps.removeIf(note -> startsWithLoadedClass(note.substring(note.indexOf('\n') + 1)));
        DetsimClasses.siteNames.removeIf(this::startsWithLoadedClass);
        loaded.clear();
    }

    private boolean startsWithLoadedClass(String text) {
        for (int end = 0; end < text.length(); end++) {
            char next = text.charAt(end);
            if ((next == '.' || next == '$' || !Character.isJavaIdentifierPart(next))
                    && loaded.contains(text.substring(0, end))) {
                return true;
            } else if (next != '.' && !Character.isJavaIdentifierPart(next)) {
                return false;
            }
        }
        return loaded.contains(text);
    }
}
