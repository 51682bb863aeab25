#!/usr/bin/env bash
# PowerShell hands an option with a dot in its name to a program as two arguments.
#
# Version: PowerShell 7.6.6 on Linux x64, from conda-forge.
# Behaviour: `mvn test -Dsurefire.skip=true` calls mvn with the three arguments test, -Dsurefire and .skip=true. A word that begins with a
#   minus is read as a parameter of PowerShell, whose name ends at a dot. In quotes it stays whole.
# Who meets it: everybody who copies a command with system properties from a page or a report. Maven takes the second half for a phase,
#   and a program that ignores words it does not know runs with another setting.
# Output seen:
#   plain:  <test><-Dsurefire><.skip=true>
#   quoted: <test><-Dsurefire.skip=true>
#
# Exits with 0 while that is so. Needs bash and micromamba.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"
export HOME=$dir POWERSHELL_TELEMETRY_OPTOUT=1

micromamba create -y -q -p "$dir/env" -c conda-forge powershell=7.6.6 > /dev/null

printf '#!/bin/sh\nprintf "<%%s>" "$@"\n' > show
chmod +x show
cat > commands.ps1 <<'PS'
$plain = ./show test -Dsurefire.skip=true
$quoted = ./show test "-Dsurefire.skip=true"
"plain:  $plain"
"quoted: $quoted"
PS
"$dir/env/bin/pwsh" -NoProfile -File commands.ps1 | tee output

grep -qx 'plain:  <test><-Dsurefire><.skip=true>' output
grep -qx 'quoted: <test><-Dsurefire.skip=true>' output
