package dev.detsim.tests.engines

import java.util.concurrent.CountDownLatch
import org.spockframework.runtime.extension.IGlobalExtension
import spock.lang.Ignore
import spock.lang.Specification

class SpockFeatures extends Specification {
    def "passes"() {
        given:
        def task = Mock(Runnable)

        when:
        Samples.pass()
        task.run()

        then:
        1 * task.run()
    }

    def "is odd"() {
        expect:
        number % 2 == 1

        where:
        number << [1, 2]
    }

    @Ignore("on purpose")
    def "is skipped"() {
        expect: false
    }
}

class SpockSeat extends Specification {
    def "runs a process, so that the others are selected by name"() {
        expect: Samples.runProcess(true)
    }

    def "sells a seat once, to 1 buyer"() {
        expect: Samples.sellOneSeat()
    }
}

class SpockProcess extends Specification {
    def "runs a process"() {
        expect: Samples.runProcess(true)
    }
}

class SpockHang extends Specification {
    def "hangs"() {
        expect: new CountDownLatch(1).await()
    }

    def "fails"() {
        expect: "after the hang" == ""
    }
}

class SpockLeak extends Specification {
    def "leaks"() {
        expect: Samples.leak(1)
    }
}

class SpockOtherLeak extends SpockLeak {
}

class SpockBigLeak extends Specification {
    def "leaks"() {
        expect: Samples.leak(2)
    }
}

class SpockLeakCheck implements IGlobalExtension {
    @Override
    void stop() {
        Samples.checkLeaks()
    }
}
