// Simulations among the tests.
plugins { id("dev.detsim") version "0.1.0-SNAPSHOT" }

java { toolchain { languageVersion = JavaLanguageVersion.of(25) } }

tasks.compileJava { options.release = 17 }

dependencies { implementation(project(":core")) }
