#!/bin/sh
# Fails unless the node answers, whatever its groups lack. The argument is the port of JSON-RPC.
# It runs inside the pod, where the port also speaks plain HTTP when it has TLS.
exec node -e '
    http.get(process.argv[1], (answer) => process.exit(answer.statusCode === 200 ? 0 : 1)).on("error", () => {
        console.log("The node does not answer.")
        process.exit(1)
    })' "http://127.0.0.1:$1/health"
