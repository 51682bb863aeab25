package dev.detsim.servers.events;

import java.util.Set;
import java.util.stream.Stream;

/** Classifies the commands of Redis and Valkey. A test compares the classes with the flags that a real server has for its commands. */
enum RedisCommands {
    /** Reads, and the commands that manage a connection or a server. */
    NO_WRITE(
            """
                    BITCOUNT BITFIELD_RO BITPOS DBSIZE DIGEST DUMP EVALSHA_RO EVAL_RO EXISTS EXPIRETIME FCALL_RO GEODIST GEOHASH
                    GEOPOS GEORADIUSBYMEMBER_RO GEORADIUS_RO GEOSEARCH GET GETBIT GETRANGE HEXISTS HEXPIRETIME HGET HGETALL HKEYS
                    HLEN HMGET HPEXPIRETIME HPTTL HRANDFIELD HSCAN HSTRLEN HTTL HVALS KEYS LCS LINDEX LLEN LPOS LRANGE MGET OBJECT
                    PEXPIRETIME PFCOUNT PTTL RANDOMKEY SCAN SCARD SDIFF SINTER SINTERCARD SISMEMBER SMEMBERS SMISMEMBER SORT_RO
                    SRANDMEMBER SSCAN STRLEN SUBSTR SUNION TOUCH TTL TYPE XINFO XLEN XPENDING XRANGE XREAD XREVRANGE ZCARD ZCOUNT
                    ZDIFF ZINTER ZINTERCARD ZLEXCOUNT ZMSCORE ZRANDMEMBER ZRANGE ZRANGEBYLEX ZRANGEBYSCORE ZRANK ZREVRANGE
                    ZREVRANGEBYLEX ZREVRANGEBYSCORE ZREVRANK ZSCAN ZSCORE ZUNION
                    ASKING AUTH CLIENT CLUSTER COMMAND CONFIG DISCARD ECHO EXEC HELLO INFO LASTSAVE LATENCY MEMORY MULTI PING
                    PSUBSCRIBE PUBSUB PUNSUBSCRIBE QUIT READONLY READWRITE REPLCONF RESET ROLE SCRIPT SELECT SENTINEL SLOWLOG
                    SSUBSCRIBE SUBSCRIBE SUNSUBSCRIBE TIME UNSUBSCRIBE UNWATCH WAIT WAITAOF WATCH"""),
    /** They add a record to a list, a stream or a channel. */
    SEND("LINSERT LPUSH LPUSHX RPUSH RPUSHX XADD PUBLISH SPUBLISH"),
    /** They remove a record from their first key, and return it. */
    TAKE("LPOP RPOP SPOP ZPOPMAX ZPOPMIN"),
    /** They do the same for one of several keys, which their reply names. */
    TAKE_FROM_ANY("BLPOP BRPOP BZPOPMAX BZPOPMIN BLMPOP BZMPOP LMPOP ZMPOP"),
    /** A repeat changes the value again. */
    ADD("APPEND DECR DECRBY HINCRBY HINCRBYFLOAT INCR INCRBY INCRBYFLOAT ZINCRBY"),
    SET("GEOADD GETSET HMSET HSET HSETNX LSET MSET MSETNX PFADD SADD SET SETBIT SETNX SETRANGE SMOVE ZADD"),
    EXPIRE("EXPIRE EXPIREAT HEXPIRE HEXPIREAT HPEXPIRE HPEXPIREAT HSETEX PEXPIRE PEXPIREAT PSETEX SETEX"),
    DELETE("""
            DEL GETDEL HDEL HGETDEL LREM LTRIM SREM UNLINK XACK XDEL XTRIM ZREM ZREMRANGEBYLEX ZREMRANGEBYRANK
            ZREMRANGEBYSCORE"""),
    /** All others, such as scripts, the commands of modules, and those that move data between keys. */
    UNKNOWN("");

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
    private final Set<String> names;

    RedisCommands(String names) {
        this.names = Set.of(names.split("\\s+"));
    }

    /** Returns the class of a command's name in upper case. */
    static RedisCommands of(String name) {
        return Stream.of(values()).filter(each -> each.names.contains(name)).findFirst().orElse(UNKNOWN);
    }
}
