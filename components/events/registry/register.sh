#!/bin/sh -eu
# Sends the bodies of registrations.ts to Apicurio's REST API.

api="$REGISTRY_URL/apis/registry/v3"
send() {
  answered="$(curl --silent --show-error --retry 30 --retry-delay 2 --retry-connrefused --max-time 10 \
    --output /tmp/answer --write-out '%{http_code}' --header 'Content-Type: application/json' --data "@$2" "$api$1")"
  case " $3 " in *" $answered "*) return ;; esac
  echo "$2 is refused with $answered:" >&2
  cat /tmp/answer >&2
  if [ "$answered" = 409 ]; then echo "A version that is published never changes: add the next one." >&2; fi
  exit 1
}
send /groups /content/0000-group.json "200 409"
send /groups/omega/rules /content/0000-rule.json "204 409"
for body in /content/*.artifact.json; do
  send "/groups/omega/artifacts?ifExists=FIND_OR_CREATE_VERSION" "$body" 200
done
