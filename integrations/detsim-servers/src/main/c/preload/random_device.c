/* std::random_device::_M_getval of libstdc++. The original uses rdseed, which only some processors can hide from a program. */
#include <stdlib.h>
#include <sys/random.h>

unsigned _ZNSt13random_device9_M_getvalEv(void) {
    unsigned value;
    if (getrandom(&value, sizeof value, 0) != sizeof value) abort();
    return value;
}
