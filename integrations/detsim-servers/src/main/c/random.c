/* The seeded generator (SplitMix64) behind the thread order and the program's random bytes. */
#include "tracer.h"

static uint64_t state;

void seed_random(uint64_t seed) {
    state = seed;
}

uint64_t next_random(void) {
    uint64_t z = state += 0x9e3779b97f4a7c15;
    z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9;
    z = (z ^ z >> 27) * 0x94d049bb133111eb;
    return z ^ z >> 31;
}

long put_random(Thread *t, long address, size_t length) {
    uint64_t words[512];
    for (size_t done = 0; done < length; done += sizeof words) {
        size_t part = MIN(length - done, sizeof words);
        for (size_t i = 0; i * sizeof *words < part; i++) words[i] = next_random();
        if (put(t, address + done, words, part)) return -EFAULT;
    }
    return length;
}
