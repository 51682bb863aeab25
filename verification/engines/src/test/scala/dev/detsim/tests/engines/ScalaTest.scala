package dev.detsim.tests.engines

import org.scalatest.funsuite.AnyFunSuite

class ScalaFeatures extends AnyFunSuite {
  test("passes") { Samples.pass() }
  for (number <- 1 to 2) test(s"$number is odd") { assert(number % 2 == 1) }
}

class ScalaSeat extends AnyFunSuite {
  test("sells a seat once") { Samples.sellOneSeat() }
}

class ScalaProcess extends AnyFunSuite {
  test("runs a process") { Samples.runProcess(true) }
}
