#!/bin/sh
# Fails when node or agent has gone after a successful start. The argument is the port of JSON-RPC.
# Before that, a new container would not help, and an operator needs this one.
set -eu
[ -e started ] && [ ! -e maintenance ] || exit 0
grep -qF settings.json "/proc/$(cat alliance/agent/agent.pid)/cmdline"
exec sh "$(dirname "$0")/health.sh" "$1"
