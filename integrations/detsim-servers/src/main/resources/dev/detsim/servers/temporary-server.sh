# temporary-server.sh SERVER CLIENT DATABASE FILE...
#
# Passes each file to the client of MySQL or MariaDB, on a server that has no TCP port. Then it stops the server, and deletes the files.
server=$1 client=$2 database=$3
shift 3
options=--defaults-file=$HOME/my.cnf

sql() {
    "$client" "$options" --protocol=socket --user=root --host=localhost --socket="$HOME/socket" ${WITH_COMMENTS:+--comments} "$@"
}

stop_with() {
    printf '%s\n' "$1"
    exit 1
}

{ "$server" "$options" --skip-networking --default-time-zone=SYSTEM >server.log 2>&1; echo $? >server.status; } &
until sql --execute='SELECT 1' >/dev/null 2>&1; do
    [ ! -e server.status ] || stop_with "$(cat server.log)"
    sleep 0.1
done
for file; do
    error=$(sql ${database:+"--database=$database"} <"$file" 2>&1 >/dev/null) || stop_with "init script [/$file] failed: $(echo "$error" | tail -c 600)"
done
kill "$(cat pid)"
wait
[ "$(cat server.status)" = 0 ] || stop_with "$(cat server.log)"
# auto.cnf has the UUID of a MySQL server, which a replica must not share with its source.
rm -f server.log server.status data/auto.cnf "$@"
