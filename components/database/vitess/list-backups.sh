#!/bin/sh -eu
# Writes what the bucket has of KEYSPACES to $HOME/backups, also of shards that a resharding has removed. Each line is JSON, and
# programs/backups.ts reads them. With text output the CLI prints each page at once, and needs no memory for all files.
list() {
  found="$(aws s3api list-objects-v2 --bucket "$BUCKET" --output text --prefix "$@")" || exit 1
  if [ -z "$found" ]; then
    echo "Error: the listing of $1 printed nothing" >&2
    exit 1
  fi
  printf '%s\n' "$found"
}
for keyspace in $KEYSPACES; do
  shards="$(list "$ROOT/$keyspace/" --delimiter / --query 'CommonPrefixes[].[Prefix]')"
  for shard in $shards; do
    if [ "$shard" = None ]; then continue; fi
    list "$shard" --delimiter / --query 'to_string({folders: CommonPrefixes[].Prefix})'
    list "$shard" --query "to_string({manifests: Contents[?ends_with(Key, '/MANIFEST')].Key})"
  done
done > "$HOME/backups"
echo '{"isLast": true}' >> "$HOME/backups"
