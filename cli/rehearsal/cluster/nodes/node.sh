#!/bin/bash
# First process of a node, in network, mount and process namespaces of its own: whatever runs on the node ends with it.
# Parameters: the node's folder, its control group, and the folder of the unpacked Debian packages.
set -euo pipefail
folder=$1 group=$2 packages=$3
# Its number outside, because this is still the machine's /proc.
read -r pid _ < /proc/self/stat
mount -t proc proc /proc

mount -t tmpfs -o mode=755 node /run
mount --make-shared /run
mkdir -p /run/netns /run/lock /run/node
mount --bind "$folder" /run/node

# The node's own files stand where Kubernetes' programs and charts expect them. The machine's folders stay as they are.
for path in /etc /opt /var/lib /var/log; do
  mkdir -p "/run/changes$path" "/run/work$path"
  mount -t overlay -o "lowerdir=$path,upperdir=/run/changes$path,workdir=/run/work$path" node "$path"
done
for path in /etc/cni/net.d /opt/cni/bin /var/lib/cni /var/lib/kubelet /var/log/pods /var/log/containers; do
  mkdir -p "$path" "/run/node$path"
  mount --bind "/run/node$path" "$path"
  mount --make-shared "$path"
done
cp /run/node/network.conflist /etc/cni/net.d/10-node.conflist
cp -rsf "$packages/usr/lib/cni/." /opt/cni/bin
install -D "$(dirname "$0")/volume.sh" /run/volume-plugins/omega~folder/folder
# Debian gives programs these names only when it installs their package.
mkdir /run/bin
for name in ip{,6}tables{,-save,-restore}; do
  ln -s "$packages/usr/sbin/xtables-nft-multi" "/run/bin/$name"
done

above=$(dirname "$group")
root=/sys/fs/cgroup
if [ -e "$root/cgroup.controllers" ]; then
  # Version 2: the kubelet needs all controllers, and a group has only those that the groups above it pass on.
  mkdir -p "$root$group"
  for parent in "$root" "$root$above"; do
    for controller in $(<"$parent/cgroup.controllers"); do
      echo "+$controller" > "$parent/cgroup.subtree_control"
    done
  done
else
  for root in /sys/fs/cgroup/*; do
    [ -e "$root/cgroup.procs" ] || continue
    mkdir -p "$root$group"
    for path in "$above" "$group"; do
      # A group competes with each process of the machine. All pods together get as much CPU time as eight of those.
      [ ! -e "$root$path/cpu.shares" ] || echo 8192 > "$root$path/cpu.shares"
      # A new group has no processors.
      for setting in cpuset.cpus cpuset.mems; do
        [ ! -e "$root$path/$setting" ] || cat "$root/$setting" > "$root$path/$setting"
      done
    done
  done
fi

echo 1 > /proc/sys/net/ipv4/ip_forward
echo 1 > /proc/sys/net/ipv4/conf/all/route_localnet
echo "$pid" > /run/node/pid
exec "$packages/usr/bin/catatonit" -P
