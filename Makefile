# Every command prepares what it needs. What must be installed before: docs/guides/rehearsal.md, "Needed programs".
STACK ?= dev
ARGS ?= get pods -A
# Only one that is given to make: a cluster that the shell has exported must not be reached by accident.
ifeq ($(origin KUBECONFIG),command line)
export OMEGA_KUBECONFIG := $(abspath $(KUBECONFIG))
endif
# Which regions' stacks a command is for besides one that they share: all, none, or names with commas between them.
ifeq ($(origin REGIONS),command line)
export OMEGA_REGIONS := $(REGIONS)
endif
# Whether pods run in containers: real, kind or simulated. Default: real for small stacks, as root on Linux.
ifeq ($(origin NODES),command line)
export OMEGA_NODES := $(NODES)
endif
# What becomes of Helm releases in the cluster of KUBECONFIG: installed or recorded. Default: recorded.
ifeq ($(origin CHARTS),command line)
export OMEGA_CHARTS := $(CHARTS)
endif
# Where build pushes the images whose names have no registry, e.g. ghcr.io/acme.
ifeq ($(origin REGISTRY),command line)
export OMEGA_REGISTRY := $(REGISTRY)
endif
OMEGA := node bin/omega-platform.js

.PHONY: node build promote bench-change shop shop-release shop-down pictures assess improve evacuate readmit up preview refresh down plan doctor setup stop reset kubectl env generate check test test-slow test-engines test-long test-parts bench-breaker bench-edge bench-plan bench-bulkhead bench-capacity bench-hang bench-runtime bench-teams bench-failures

# MANIFESTS=<folder> also writes the Kubernetes objects there.
plan: node_modules
	@$(OMEGA) $@ --stack $(STACK) $(if $(MANIFESTS),--manifests "$(MANIFESTS)")

# This machine. With a stack, the command would read the cluster that the shell has exported.
doctor: node_modules
	@$(OMEGA) $@

build promote: node_modules
	@$(OMEGA) $@ --stack $(STACK) $(if $(FROM),--from "$(FROM)")

up preview refresh down setup stop reset: node_modules
	@$(OMEGA) rehearse $@ --stack $(STACK)

# The sample's services on real engines, with a page to order from. shop-down ends them.
shop: node_modules
	@$(OMEGA) rehearse shop --stack $(STACK)

shop-release: node_modules
	@$(OMEGA) rehearse shop --stack $(STACK) release

shop-down: node_modules
	@$(OMEGA) rehearse shop --stack $(STACK) down

# The manual's screenshots. Needs chromium on PATH and a running shop: that of `make shop`, or SHOP=<address>.
pictures: node_modules
	@node --require tsx/cjs scripts/pictures.ts $(SHOP)

# What a stack costs, and what its failures take down; STATE=<file> instead of a stack: an exported state of any program.
assess: node_modules
	@$(OMEGA) assess --stack "$(STACK)" $(if $(STATE),--state "$(STATE)") $(if $(LOAD),--load "$(LOAD)") \
		$(if $(PRICES),--prices "$(PRICES)") $(if $(COMPARE),--compare "$(COMPARE)") $(if $(OUT),--out "$(OUT)")

# What the metrics of a stack's services say about its settings, as a patch of its file.
improve: node_modules
	@$(OMEGA) improve --stack "$(STACK)" $(if $(PROMETHEUS),--prometheus "$(PROMETHEUS)") \
		$(if $(DAYS),--days "$(DAYS)") $(if $(OUT),--out "$(OUT)")

# These two default to the shared stack prod, because it has the edge.
evacuate readmit: node_modules
	@$(OMEGA) rehearse $@ --stack $(if $(filter file,$(origin STACK)),prod,$(STACK)) --region "$(REGION)"

kubectl env: node_modules
	@$(OMEGA) rehearse $@ --stack $(STACK) $(if $(filter kubectl,$@),-- $(ARGS))

# All files that are made from others: schemas, pages and lists of URNs.
generate: node_modules
	npm run --silent generate

# The source's types, lint, format and unit tests.
test check: node_modules
	npm run --silent check

# Unit tests that plan many whole samples, or start processes. Also the types of tests and examples, and lint with types.
test-slow: node_modules
	@node tests/run.js slow

# The end-to-end tests of CI, on the real engines.
test-engines: node_modules
	@node tests/run.js engines,hello

# The other end-to-end tests, in parts of less than an hour: PART=<names of tests/parts.ts, with commas between them>,
# or a level: PART=weekly. Default: release, which is all.
test-long: node_modules
	@node tests/run.js "$(or $(PART),long)"

# Names the long parts that cover your changes since SINCE=<commit>. Default: main.
test-parts: node_modules
	@node --require tsx/cjs tests/touched-parts.ts "$(or $(SINCE),main)"

bench-breaker: node_modules
	@node --require tsx/cjs tests/bench/breaker.ts

bench-edge: node_modules
	@node --require tsx/cjs tests/bench/edge.ts

bench-plan: node_modules
	@node --require tsx/cjs tests/bench/plan.ts

bench-bulkhead: node_modules
	@node --require tsx/cjs tests/bench/bulkhead.ts

# Needs Linux. ONLY=<sections of tests/bench/runtime/main.ts, with commas between them>. Default: all.
bench-runtime: node_modules
	@node --require tsx/cjs tests/bench/runtime/main.ts $(ONLY)

# Needs Linux. ONLY=<contenders and measures of tests/bench/capacity/main.ts>. Default: all.
bench-capacity: node_modules
	@node --require tsx/cjs tests/bench/capacity/main.ts $(ONLY)

# Needs Linux.
bench-hang: node_modules
	@node --require tsx/cjs tests/bench/capacity/hang.ts

bench-teams: node_modules
	@node --require tsx/cjs tests/bench/teams.ts

# Needs root on Linux.
bench-failures: node_modules
	@node --require tsx/cjs tests/bench/failures/failures.ts

# Needs root on Linux.
bench-change: node_modules
	@node --require tsx/cjs tests/bench/change.ts

node:
	@command -v node >/dev/null || { echo "Node is missing. Install Node 24: https://nodejs.org/en/download" >&2; exit 1; }
	@node bin/node-version.js

node_modules: package-lock.json | node
	@node bin/install.js
	@touch node_modules
