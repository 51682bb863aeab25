#!/bin/sh
# server.sh TEMPLATE DIRECTORY LIBRARY POSTGRES [OPTION...]
#
# Runs postgres on a copy of TEMPLATE in DIRECTORY, as its input says:
#   start SEED TIME  starts the server, after an immediate shutdown if it runs; prints its process ID
#   stop             shuts it down cleanly; prints its exit status
#   keep             exits without deleting DIRECTORY
# The input also ends if the JVM dies. The script then stops the server and deletes DIRECTORY.
template=$1 directory=$2 library=$3 server=
shift 3
trap '' PIPE

stop() {
    [ -n "$server" ] || return 0
    kill "-$1" "$server" 2>/dev/null
    wait "$server"
}

if cp -R "$template" "$directory" && cd "$directory"; then
    while read -r command seed started; do
        [ "$command" = keep ] && exit
        if [ "$command" = stop ]; then
            stop INT
            echo "$?"
            server=
            continue
        fi
        stop QUIT
        rm -f postmaster.pid log
        # With this path, the settings that clients can read do not name a temporary directory.
        LD_PRELOAD=$library LOCKSTEP_SEED=$seed LOCKSTEP_STARTED=$started \
            "$@" -D /proc/self/cwd -k /proc/self/cwd >log 2>&1 </dev/null &
        server=$!
        echo "$server"
    done
    stop QUIT
fi
cd / && rm -rf "$directory"
