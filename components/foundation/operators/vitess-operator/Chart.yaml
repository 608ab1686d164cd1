apiVersion: v2
name: vitess-operator
description: Installs the objects of the Vitess operator's release, which it gets as a value.
sources: [https://github.com/planetscale/vitess-operator]
version: 2.17.0
