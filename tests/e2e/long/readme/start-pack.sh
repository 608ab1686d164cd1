#!/bin/sh
# Starts each policy pack as Pulumi's own language host does. A rehearsal has a shortcut for the platform's pack.
runner=$(node --print 'require.resolve("@pulumi/pulumi/cmd/run-policy-pack")')
exec node "$runner" "$1" "$PWD"
