package dev.detsim.gradle;

import java.io.File;
import java.util.Set;
import org.gradle.api.file.FileCollection;
import org.gradle.api.file.FileTreeElement;
import org.gradle.api.specs.Spec;
import org.gradle.api.tasks.testing.Test;
import org.gradle.api.tasks.testing.junit.JUnitOptions;
import org.gradle.api.tasks.testing.junitplatform.JUnitPlatformOptions;
import org.jspecify.annotations.Nullable;

/** Makes {@code detsimTest} select the tests that {@code test} selects. Its own patterns, filters and tags add to those. */
final class TestSelection {
    private TestSelection() {
    }

    static void copy(Test from, Test to) {
        to.useJUnitPlatform(options -> {
            if (from.getOptions() instanceof JUnitPlatformOptions own) {
                options.includeTags(array(own.getIncludeTags())).excludeTags(array(own.getExcludeTags()));
                options.includeEngines(array(own.getIncludeEngines())).excludeEngines(array(own.getExcludeEngines()));
            } else if (from.getOptions() instanceof JUnitOptions own) {
                // The Vintage engine presents a category as a tag.
                options.includeTags(array(own.getIncludeCategories())).excludeTags(array(own.getExcludeCategories()));
            }
        });
        to.setTestClassesDirs(from.getTestClassesDirs());
        to.include(from.getIncludes());
        to.exclude(from.getExcludes());
        copyClosures(from, to);
        from.getFilter().getIncludePatterns().forEach(to.getFilter()::includeTestsMatching);
        from.getFilter().getExcludePatterns().forEach(to.getFilter()::excludeTestsMatching);
    }

    private static String[] array(Set<String> names) {
        return names.toArray(String[]::new);
    }

    /** Gradle does not show a task's closures. Their effect is the difference between its files and those that its patterns match. */
    private static void copyClosures(Test from, Test to) {
        FileCollection matched = from.getTestClassesDirs().getAsFileTree()
                .matching(files -> files.include(from.getIncludes()).exclude(from.getExcludes()));
        to.exclude(new IsAmong(matched.minus(from.getCandidateClassFiles()), false));
        if (!from.getIncludes().isEmpty()) {
            to.include(new IsAmong(from.getCandidateClassFiles().minus(matched), true));
        }
    }

    /** It is no lambda or record, because Gradle's configuration cache has to store it. */
    private static final class IsAmong implements Spec<FileTreeElement> {
        private final FileCollection files;
        private final boolean acceptsDirectories;
        private transient @Nullable Set<File> listed;

        IsAmong(FileCollection files, boolean acceptsDirectories) {
            this.files = files;
            this.acceptsDirectories = acceptsDirectories;
        }

        @Override
        public boolean isSatisfiedBy(FileTreeElement element) {
            if (element.isDirectory()) {
                return acceptsDirectories;
            }
            if (listed == null) {
                listed = files.getFiles();
            }
            return listed.contains(element.getFile());
        }
    }
}
