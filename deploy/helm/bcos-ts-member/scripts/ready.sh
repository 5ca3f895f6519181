#!/bin/sh
# Fails unless the start is complete and the node answers. The argument is the port of JSON-RPC.
[ -e started ] || { echo 'The member has not started. The log of the container says why.'; exit 1; }
exec sh "$(dirname "$0")/health.sh" "$1"
