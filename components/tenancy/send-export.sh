#!/bin/sh -eu
# Sends the folder that read-rows.sh has filled.
# A change of any line but a comment repeats the export of each tenant that is leaving.
cd "$EXPORT"
target="s3://$BUCKET/$PREFIX"
aws s3 cp . "$target" --recursive --exclude SHA256SUMS --only-show-errors
aws s3 cp SHA256SUMS "${target}SHA256SUMS" --only-show-errors
# shellcheck disable=SC2012 # The files have the names of tables.
expected="$(ls | wc -l)"
found="$(aws s3 ls "$target" | wc -l)"
if [ "$found" -lt "$expected" ]; then echo "$target has $found of $expected objects" >&2; exit 1; fi
echo "$expected objects are in $target"
