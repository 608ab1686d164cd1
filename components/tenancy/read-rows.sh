#!/bin/sh -eu
# Runs the files of exportFiles. The function run is defined before this text.
# A change of any line but a comment repeats the export of each tenant that is leaving.
for statement in "$CONTENT"/*.sql; do
  step="${statement%.sql}"
  file="$(cat "$step.file").csv"
  run "$statement" "$(cat "$step.database")" > "$EXPORT/$file"
  echo "$file: $(wc -c < "$EXPORT/$file") bytes"
done
cd "$EXPORT"
sha256sum -- *.csv > SHA256SUMS
