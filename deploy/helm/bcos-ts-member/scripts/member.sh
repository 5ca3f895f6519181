#!/bin/sh
# Fills an empty volume, with the arguments as options: --host, --ports and further ones. Then runs the member.
# Its processes share a container, because the agent and the commands for recovery stop and start the node with its scripts.
# A failed start does not end the container, because "kubectl exec" needs it for the repair.
set -uf
config=alliance/node0/config.ini
# A release that was installed without member.passphraseSecret must not print generated words into the log.
passphrase_option=--passphrase-to=passphrase
[ -z "$PASSPHRASE_FILE" ] || passphrase_option=--passphrase-file=$PASSPHRASE_FILE
retry_seconds=30
job=
helpers=

stop() {
    [ -z "$job$helpers" ] || kill $job $helpers 2>/dev/null
    [ -z "$job" ] || wait "$job"
    [ ! -f alliance/stop_all.sh ] || sh alliance/stop_all.sh
}
trap stop EXIT
trap 'exit 0' TERM INT

# A shell handles no signal during a command in the foreground.
run() {
    "$@" &
    job=$!
    wait "$job"
    set -- $?
    job=
    return "$1"
}

# Status 3 means that the start takes longer.
start() {
    run sh alliance/start_all.sh || [ $? = 3 ]
}

is_in_maintenance() {
    [ "$MAINTENANCE" = true ] || [ -e maintenance ]
}

# The values cannot tell a new member from one that has lost its volume, so an operator must.
found() {
    if [ ! -d alliance ] && [ ! -e found ]; then
        echo "The volume is empty. To found a new alliance, run: kubectl exec $POD_NAME -- touch found"
        echo 'If this member has existed before, restore its volume, or set recover.secret.'
        until [ -d alliance ] || [ -e found ]; do run sleep 1; done
    fi
    ! is_in_maintenance || return
    [ -d alliance ] || run bcos-ts alliance create "$passphrase_option" "$@" -- "$MEMBER_NAME"
}

join() {
    [ ! -d alliance ] || [ -e joining ] || return 0
    invitation=$(sed 's/.*alliance join //' "$INVITATION_FILE") && touch joining || return
    [ ! -d alliance ] || start || return
    run bcos-ts alliance join "$passphrase_option" "$@" -- "$(printf %s "$invitation" | tr -d '[:space:]')" && rm joining
}

recover() {
    if [ -d alliance ]; then set --; else set -- "$1" "$2"; fi
    [ -z "$RECOVER_NODE_KEY" ] || set -- "$@" "--node-key=$RECOVER_NODE_KEY"
    [ -z "$RECOVER_FROM" ] || set -- "$@" "--from=$RECOVER_FROM"
    if [ "$RECOVER_WITH" = key ]; then
        case $RECOVER_OPTIONS in *--backup-to*) set -- "$passphrase_option" "$@" ;; esac
        set -- alliance recover "--key=$RECOVER_FOLDER/key" "$@" $RECOVER_OPTIONS
    else
        set -- recover "$RECOVER_FOLDER/file" "--passphrase-file=$RECOVER_FOLDER/passphrase" --folder=alliance "$@" $RECOVER_OPTIONS
    fi
    touch recovering || return
    run bcos-ts "$@" && rm -f recovering joining
}

fill_volume() {
    if [ -n "$RECOVER_WITH" ] && { [ ! -d alliance ] || [ -e recovering ]; }; then
        recover "$@"
    elif [ -n "$MEMBER_NAME" ]; then
        found "$@"
    else
        join "$@"
    fi
    set -- $?
    if [ -d alliance ]; then rm -f found; else rm -f joining recovering; fi
    return "$1"
}

# Services come from outside the pod, so the port opens, together with its rules. Lines of an operator stay.
configure() {
    wanted=$(awk '
        BEGIN {
            text = ENVIRON["RPC_SETTINGS"]
            tls = ENVIRON["TLS_FOLDER"]
            if (tls != "") text = text "\ntls_cert=" tls "/tls.crt\ntls_key=" tls "/tls.key"
            count = split(text, lines, "\n")
            for (i = 1; i <= count; i++) keys = keys " " substr(lines[i], 1, index(lines[i], "=") - 1)
        }
        /^    ; The chart sets:/ { former = $0; next }
        { key = $0; sub(/^[ \t]*/, "", key); sub(/[ \t]*=.*/, "", key) }
        /^[ \t]*[a-z][a-z0-9_.]*[ \t]*=/ && index(keys " " former " ", " " key " ") { next }
        { print }
        /^\[rpc\]/ {
            print "    ; The chart sets:" keys
            for (i = 1; i <= count; i++) print "    " lines[i]
        }' $config) || return
    [ "$wanted" != "$(cat $config)" ] || return 0
    stop >/dev/null
    printf '%s\n' "$wanted" >$config.new && sync $config.new && mv $config.new $config
}

# A node that repairs or converts its data may take long.
start_and_wait() {
    start || return
    until run sh "$(dirname "$0")/health.sh" "$RPC_PORT" >/dev/null; do
        run sleep 5
        ! is_in_maintenance && start >/dev/null || return
    done
}

# Only the present values decide on the web console, and its failure must not keep the node from being ready.
forget_console() {
    [ ! -d alliance/web ] || run bcos-ts web alliance --no-keep >/dev/null ||
        echo '{}' >alliance/web/settings.json
}

rm -f started
while :; do
    ! is_in_maintenance || echo 'Nothing starts while the value "maintenance" is true, or the file "maintenance" exists.'
    while is_in_maintenance; do run sleep 1; done
    fill_volume "$@" && forget_console && configure && start_and_wait && touch started && break
    echo "The start has failed, and is repeated in $retry_seconds s. Repair it with: kubectl exec $POD_NAME -- …"
    run sleep $retry_seconds
done
tail -n 5 -F alliance/node0/nohup.out alliance/agent/nohup.out ${WEB_OPTIONS:+alliance/web/nohup.out} 2>/dev/null &
helpers=$!
if [ -n "$WEB_OPTIONS" ]; then
    sh "$(dirname "$0")/web.sh" &
    helpers="$helpers $!"
fi
run bcos-ts run alliance
