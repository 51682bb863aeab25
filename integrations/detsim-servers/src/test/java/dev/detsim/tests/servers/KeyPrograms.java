package dev.detsim.tests.servers;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.SetParams;

/** The main code of {@link KeyEffectsTest}. The broken methods have their bugs on purpose. */
@SuppressWarnings("CatchAndPrintStackTrace")
record KeyPrograms(Jedis redis) {
    void reserves() {
        redis.set("order:7", "new");
        redis.decr("stock");
    }

    void caches() {
        redis.set("order:7", "new");
        redis.set("latest", "7", SetParams.setParams().ex(60));
    }

    void counts() {
        redis.set("order:7", "new");
        try {
            redis.incr("placed");
        } catch (JedisException e) {
            e.printStackTrace();
        }
    }

    /** A queue is not best effort. */
    void dropsAJob() {
        try {
            redis.rpush("jobs", "7");
            redis.set("order:7", "queued");
        } catch (JedisException e) {
            e.printStackTrace();
        }
    }

    void losesAJob() {
        redis.set("done:" + redis.lpop("jobs"), "yes");
    }

    /** It returns the job with the same command that has queued it. */
    void putsAJobBack(Jedis other, String queue) {
        try {
            losesAJob();
        } catch (JedisException e) {
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(3));
            if (other.llen("jobs") == 0) {
                other.rpush(queue, "7");
            }
            throw e;
        }
    }

    void countsItsFailure(Jedis other) {
        try {
            redis.set("order:7", "new");
            redis.rpush("jobs", "7");
        } catch (JedisException e) {
            other.incr("failures");
            throw e;
        }
    }
}
