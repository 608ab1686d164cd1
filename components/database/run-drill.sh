#!/bin/sh -eu
# Runs a drill's function work, and then its function finish with the exit code, even if the pod is stopped. A shell handles a signal
# only when its command has ended, which may be too late. So the work runs in the background, and the shell waits for it.
at_exit() {
  code="$?"
  kill "$worker" 2> /dev/null || true
  finish "$code"
}
work "$@" &
worker="$!"
trap at_exit EXIT
trap 'exit 143' TERM
wait "$worker"
