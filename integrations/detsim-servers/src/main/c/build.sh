#!/bin/sh
# build.sh COMPILER OUTPUT WORK: compiles the tracer and its library into OUTPUT. Generated sources go into WORK.
set -eu
cc=$1 output=$2 work=$3
case $("$cc" -dumpmachine) in
    x86_64-*) ;;
    *) echo "detsim-servers needs x86-64, so this build of it cannot start servers"; exit ;;
esac
[ ! -e "$output/tracer" ] || [ -n "$(find . -newer "$output/tracer")" ] || exit 0
mkdir -p "$output" "$work"
echo '#include <sys/syscall.h>' | "$cc" -dM -E - | sed -n 's/^#define __NR_\([a-z0-9_]*\) \([0-9]*\)$/[\2] = "\1",/p' | sort >"$work/call_names.h"
set -- -std=gnu23 -D_GNU_SOURCE -O2 -Wall -Wextra -Werror -s
"$cc" "$@" -shared -fPIC -o "$output/random-device.so" preload/random_device.c
"$cc" "$@" -I"$work" -o "$output/tracer" ./*.c clock.S -ldl
