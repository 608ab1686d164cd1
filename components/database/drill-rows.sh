#!/bin/sh -eu
# Functions with which a drill compares the numbers of rows.
tolerated_percent=1
# Rows that may be missing from a small table, where a percentage would allow too few: those written since the backup. A restore
# brings back whole files, so it never loses a few rows of one small table. An empty table is a finding of its own.
tolerated_rows=100
all_restored=0
all_there=0
is_count() { case "$1" in "" | *[!0-9]*) false ;; esac; }
# lacks_rows <restored> <in use>
lacks_rows() {
  if ! is_count "$1" || ! is_count "$2"; then return 0; fi
  all_restored="$((all_restored + $1))"
  all_there="$((all_there + $2))"
  missing="$(($2 - $1))"
  [ "$missing" -gt "$tolerated_rows" ] && [ "$((missing * 100))" -gt "$(($2 * tolerated_percent))" ]
}
# After all tables: whether there were rows, but none was restored.
nothing_came_back() { [ "$all_there" -gt 0 ] && [ "$all_restored" = 0 ]; }
