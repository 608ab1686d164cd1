#!/bin/bash
# The kubelet's FlexVolume driver for the volumes of a rehearsal: each is a folder of its node. Unlike a hostPath, it gets the pod's
# fsGroup, as a cloud's disk does. Parameters: the operation, and where the pod has the volume.
set -euo pipefail
case $1 in
  init) ;;
  mount)
    folder=/run/node/volumes/$(basename "$2")
    mkdir -p "$folder" "$2"
    mount --bind "$folder" "$2"
    ;;
  unmount) umount "$2" ;;
  *)
    echo '{"status": "Not supported"}'
    exit 1
    ;;
esac
echo '{"status": "Success", "capabilities": {"attach": false}}'
