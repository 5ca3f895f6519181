#!/bin/sh
# Sets the web console up, with the lines of WEB_OPTIONS as options. "bcos-ts run" then keeps it running.
set -uf
IFS='
'
set_up() {
    if [ -n "$PASSWORD_FILE" ]; then
        bcos-ts web --users web-users --add-user admin --role administrator --password-file "$PASSWORD_FILE" || return
    fi
    set -- web alliance $WEB_OPTIONS ${PASSWORD_FILE:+--users=web-users} ${OIDC_FILE:+--oidc=$OIDC_FILE}
    bcos-ts "$@" --keep
}

until set_up; do
    echo 'The web console has not started. That is tried again in 30 s.'
    sleep 30
done
