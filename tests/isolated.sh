#!/bin/sh
# Runs a command in a network that has only loopback. Names are looked up at 127.0.0.53, where a test may start a server. Needs root.
set -eu
if [ "$1" != --inside ]; then
  exec unshare --net --mount sh "$0" --inside "$@"
fi
shift
ip link set lo up
resolver=$(mktemp)
echo "nameserver 127.0.0.53" >"$resolver"
mount --bind "$resolver" /etc/resolv.conf
rm "$resolver"
OMEGA_TEST_ISOLATED=true exec "$@"
