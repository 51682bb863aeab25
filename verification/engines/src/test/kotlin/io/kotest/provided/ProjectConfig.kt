package io.kotest.provided

import dev.detsim.tests.engines.Samples
import io.kotest.core.config.AbstractProjectConfig

/** Kotest finds this class by its name. */
class ProjectConfig : AbstractProjectConfig() {
    override suspend fun afterProject() = Samples.checkLeaks()
}
