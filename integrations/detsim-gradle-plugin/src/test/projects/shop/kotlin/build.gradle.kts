plugins {
    kotlin("jvm") version "2.2.21"
    id("dev.detsim") version "0.1.0-SNAPSHOT"
}

kotlin { jvmToolchain(17) }

dependencies {
    implementation("org.jetbrains.kotlinx:kotlinx-coroutines-core:1.10.2")
    testImplementation(kotlin("test"))
}

tasks.test { useJUnitPlatform() }
