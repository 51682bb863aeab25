package dev.detsim.tests.engines

import io.kotest.core.spec.style.FunSpec
import kotlinx.coroutines.delay

class KotestFeatures : FunSpec({
    test("passes") {
        delay(1)
        Samples.pass()
    }
    context("is odd") {
        listOf(1, 2).forEach { number -> test("number $number") { check(number % 2 == 1) } }
    }
    xtest("is skipped") {}
})

class KotestSeat : FunSpec({ context("a seat") { test("is sold once") { Samples.sellOneSeat() } } })

class KotestProcess : FunSpec({ test("runs a process") { Samples.runProcess(true) } })

class KotestQuiet : FunSpec({ test("does nothing") {} })

class KotestLeak : FunSpec({ test("leaks") { Samples.leak(1) } })

class KotestOtherLeak : FunSpec({ test("leaks") { Samples.leak(1) } })

class KotestBigLeak : FunSpec({ test("leaks") { Samples.leak(2) } })
