#!/bin/sh -eu
# Applies the files of stepFiles. The function run is defined before this text.
for statement in "$CONTENT"/*.sql; do
  step="${statement%.sql}"
  database="$ADMIN_DATABASE"
  if [ -f "$step.database" ]; then database="$(cat "$step.database")"; fi
  if [ -f "$step.unless" ] && [ -n "$(run "$step.unless" "$database")" ]; then continue; fi
  echo "$(basename "$statement") in $database"
  run "$statement" "$database"
done
