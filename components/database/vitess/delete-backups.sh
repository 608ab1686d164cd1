#!/bin/sh -eu
# Deletes the backups that programs/pruning.ts has chosen.
while read -r backup; do
  case "$backup" in
    "$ROOT"/?*/?*/?*/) ;;
    *) echo "Error: '$backup' isn't the folder of a backup" >&2; exit 1 ;;
  esac
  aws s3 rm --recursive --only-show-errors "s3://$BUCKET/$backup" < /dev/null
  echo "deleted $backup"
done < "$HOME/expired"
