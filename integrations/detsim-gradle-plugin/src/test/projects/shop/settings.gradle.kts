pluginManagement {
    repositories {
        mavenLocal()
        mavenCentral()
    }
}

dependencyResolutionManagement {
    repositories {
        mavenLocal()
        mavenCentral()
    }
}

// A cache of its own, so that a second proof finds nothing that the first one has left.
buildCache { local { directory = file("build-cache") } }

rootProject.name = "shop"
include("core", "orders", "legacy", "kotlin")
