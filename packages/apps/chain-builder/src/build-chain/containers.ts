/**
 * Nodes in containers: a Compose file, and scripts that call Docker Compose. As with `build_chain.sh -d`, a container
 * uses the network of its host, so that all addresses in `config.ini` keep their meaning.
 * @module
 */
import { STILL_STARTING, waitForStart } from '../process-scripts.ts'
import { RUNNING } from './find-node.ts'

export const COMPOSE_FILE = 'compose.yaml'

/** The name of the Compose service if a node has a Compose file of its own. */
const ONLY_SERVICE = 'node'

/**
 * Returns a Compose file for the nodes in the subfolders `folders`, or for the single node in its own folder. The
 * project is named after a node id, because different chains have folders with the same names.
 */
export function composeText(nodeId: string, folders?: readonly string[]): string {
  const services = folders?.map(serviceText) ?? [serviceText(undefined)]
  // Run the containers as the current user, because only the owner can read the private keys.
  const owner = `${process.getuid?.() ?? 0}:${process.getgid?.() ?? 0}`
  return `# Start with "docker compose up -d" or with the scripts. Make the image in a clone of bcos-ts: docker build -t bcos-ts .
name: bcos-${nodeId.slice(0, 8)}

x-node: &node
  image: \${BCOS_TS_IMAGE:-bcos-ts}
  # The owner of the files. The scripts find it by themselves.
  user: "\${BCOS_TS_USER:-${owner}}"
  network_mode: host
  init: true
  restart: unless-stopped
  stop_grace_period: 30s

services:
${services.join('')}`
}

/** Returns one node's entry under `services`. That is the Compose file's last section, so an entry can be appended. */
export function serviceText(folder: string | undefined): string {
  return `  ${folder ?? ONLY_SERVICE}:
    <<: *node
    volumes:
      - ./${folder ?? ''}:/data
`
}

/**
 * Returns the first lines of a container node's scripts. Like `processPrelude`, they change to the node's folder and
 * define `is_running` and `is_starting`. They also define `compose`.
 */
export function containerPrelude(place = ''): string {
  return `cd "$(dirname "$0")${place}" || exit 1
name=$(basename "$(pwd -P)")
export BCOS_TS_USER="\${BCOS_TS_USER:-$(ls -dn conf/. | awk '{ print $3 ":" $4 }')}"
file=../${COMPOSE_FILE}
service=$name
if [ -f ${COMPOSE_FILE} ]; then
    file=${COMPOSE_FILE}
    service=${ONLY_SERVICE}
fi

compose() {
    docker compose -f "$file" "$@" "$service"
}

is_running() {
    pid=$(compose ps -q --status running) || exit 1
    pid=$(echo "$pid" | cut -c 1-12)
    [ -n "$pid" ]
}

is_starting() {
    compose logs | grep -aE 'Initializing\\.\\.\\.|${RUNNING}' | tail -n 1 | grep -qv '${RUNNING}'
}
`
}

export function startContainerScript(): string {
  return `#!/bin/sh
# Starts this node in a container; does nothing when it runs already.
${containerPrelude()}
${STILL_STARTING}
if is_running; then
    is_starting && still_starting
    echo " $name runs already pid=$pid"
    exit 0
fi
# The output of a new container is that of this start only.
compose up -d --force-recreate || exit 1
has_failed() {
    ! is_running || compose logs --no-log-prefix | grep -q '^error'
}
${waitForStart({ isAlive: '! has_failed', isReady: `compose logs | grep -q '${RUNNING}'`, seconds: 30 })}compose stop
echo " $name did not start; the end of its output:"
compose logs --no-log-prefix --tail 20
exit 1
`
}

export function stopContainerScript(): string {
  return `#!/bin/sh
# Stops the container of this node and waits until it has gone.
${containerPrelude()}
compose stop || exit 1
echo " $name stopped"
`
}
