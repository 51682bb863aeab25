package dev.detsim.libraries

import java.util.concurrent.TimeUnit
import kotlin.time.Duration.Companion.seconds
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.channels.Channel
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.buffer
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.flow.map
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.sync.Mutex
import kotlinx.coroutines.sync.withLock
import kotlinx.coroutines.withTimeoutOrNull
import kotlinx.coroutines.yield

/** Coroutines on the threads and timers of kotlinx.coroutines. */
object Coroutines {
    private const val DEPOSITS = 4

    private class Purse {
        var coins = 0

        /** Other coroutines may run between the look and the change. */
        suspend fun put() {
            val before = coins
            yield()
            coins = before + 1
        }
    }

    /** How many of four deposits count. */
    @JvmStatic
    fun deposits(locked: Boolean): Int = runBlocking(Dispatchers.Default) {
        val purse = Purse()
        val lock = Mutex()
        coroutineScope {
            repeat(DEPOSITS) {
                launch { if (locked) lock.withLock { purse.put() } else purse.put() }
            }
        }
        purse.coins
    }

    /** Numbers that come once a second, one that comes too late, and a flow that waits in between. */
    @JvmStatic
    fun wait(): String = runBlocking {
        val numbers = Channel<Int>(capacity = 2)
        launch(Dispatchers.IO) {
            for (number in 1..10) {
                delay(1.seconds)
                numbers.send(number)
            }
            numbers.close()
        }
        var sum = 0
        for (number in numbers) {
            sum += number
        }
        val late = withTimeoutOrNull(1.seconds) { delay(TimeUnit.HOURS.toMillis(1)) }
        val squares = flow { repeat(4) { delay(1.seconds); emit(it) } }.buffer().map { it * it }.toList()
        "$sum $late $squares"
    }
}
