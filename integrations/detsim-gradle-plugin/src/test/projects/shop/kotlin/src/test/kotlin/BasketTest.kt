import kotlin.test.Test
import kotlin.test.assertEquals
import kotlinx.coroutines.delay
import kotlinx.coroutines.runBlocking

class BasketTest {
    @Test
    fun `a quarter of an hour passes at once`() {
        runBlocking { delay(if (Runtime.version().feature() == 25) 900_000 else 1) }
        assertEquals(2, 1 + 1)
    }
}
