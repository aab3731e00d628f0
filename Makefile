# Steading. `make help` lists the commands.
SHELL := bash
.SHELLFLAGS := -eu -o pipefail -c
.DELETE_ON_ERROR:
.DEFAULT_GOAL := help

GO ?= go
# Compiler flags for all packages but OPTIMIZED. The default turns off debug information and inlining, which shortens
# compilation. An empty value selects Go's default flags, which releases always use.
export STEADING_GCFLAGS ?= -dwarf=false -l
bench install: export STEADING_GCFLAGS =
# The packages that always get Go's default flags. local/toolchain/flags.go has the same list, and the reasons.
OPTIMIZED := std $(addprefix github.com/klauspost/compress/,flate fse huff0 internal/le zstd...) $(addprefix golang.org/x/crypto/,chacha20... internal/poly1305)
# With -trimpath, other clones and the binaries of a local platform share Go's build cache.
USER_GOFLAGS := $(shell $(GO) env GOFLAGS)
export GOFLAGS = $(strip $(USER_GOFLAGS) -trimpath '-gcflags=all=$(STEADING_GCFLAGS)' $(OPTIMIZED:%=-gcflags=%=))
# The compiler is faster if it collects garbage less often. test/run sets the same for the tests.
generate lint: export GOFLAGS += '-toolexec=env GOGC=400 GOMEMLIMIT=2GiB'
# No package needs cgo. With cgo, Go links with gcc whenever a library imports the package plugin, which takes twice as long.
export CGO_ENABLED := 0
# The newest Argo CD and Crossplane need a newer Go, which the go command downloads for their modules only.
test-long test-node-versions test-previews: export GOTOOLCHAIN := auto
# Arguments for go test, such as TESTFLAGS='-run Escape -v'.
TESTFLAGS ?=
# Arguments for the benchmarks, such as BENCHFLAGS=--large.
BENCHFLAGS ?=
# The linter runs for minutes, so it is compiled with Go's default flags.
LINTER := -modfile=.ci/lint.mod -gcflags=all= github.com/golangci/golangci-lint/v2/cmd/golangci-lint run
LINT := $(GO) run $(LINTER)
# Directory for intermediate generated files.
BUILD := .local
# The providers. Each has its kinds in apis and a Crossplane package.
PROVIDERS := runtime forgejo engine backup
# How make up runs pods: containerd (on this machine), docker (in one container) or kwok (simulated). auto selects the first that works.
NODE ?= auto
# The registry and path that packages are built for, and their version.
REGISTRY ?= ghcr.io/steading-dev
VERSION ?= v0.11.0
# true puts everything directly below REGISTRY, for a registry that allows no further level. Docker Hub implies it.
FLAT ?= false
# Base image of the default runtime, which provides its shell and tools. A digest makes the build reproducible. Empty means no base image.
BASE ?= docker.io/library/buildpack-deps:bookworm-scm
# The node architectures that packages are built for.
PLATFORMS ?= linux/amd64,linux/arm64

.PHONY: help
help: ## List the commands.
	@awk -F ':.*## ' '/^[a-z-]+:.*## / {printf "  make %-14s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

CHECKING = @echo 'Checking the required binaries. The first run downloads and compiles them, which takes several minutes.'
# Downloads or builds the control plane binaries, and shows progress. GOGC makes the compiler faster.
PREPARE = $(CHECKING); GOGC=400 $(GO) run ./local/cmd/prepare

# Finds or chooses where the local platform runs, and runs local/cmd/steading-local there.
LOCAL = @GOGC=400 $(GO) run -exec 'env -u GOGC' ./local/cmd/launch

.PHONY: up
up: ## Start the platform on this machine, apply the examples and wait until they are ready.
	$(CHECKING)
	$(LOCAL) up '$(NODE)'

.PHONY: down
down: ## Stop the platform and remove its files.
	$(LOCAL) down

.PHONY: status
status: ## Show the running platform and its claims.
	$(LOCAL) status

.PHONY: load
load: ## Copy IMAGE, an archive from docker save or an image reference, into the platform's registry.
	$(LOCAL) load "$${IMAGE:-}"

.PHONY: forge
forge: ## Add Gitea and a runner pool to the running platform, and run a first workflow. Needs real containers, and micromamba.
	$(LOCAL) forge

.PHONY: build
build: ## Compile everything.
	$(GO) build ./...

# The GetItems methods in these files import all types of Kubernetes, so package/build leaves them out of the plugin.
NOT_IN_PLUGIN := $(foreach p,runtime backup,$(addprefix apis/$(p)/v1alpha1/zz_generated.,managedlist.go pculist.go))

.PHONY: generate
generate: ## Generate deep copies, CRDs, XRDs, the chart's minimum resources, the admission policies of contexts and the tables in the documentation.
	rm -rf $(BUILD)/crds && mkdir -p $(BUILD)/crds $(PROVIDERS:%=package/provider-%/crds)
	$(GO) tool -modfile=apis/generators.mod controller-gen object paths=./apis/...
	for p in $(PROVIDERS); do $(GO) tool -modfile=apis/generators.mod angryjet generate-methodsets ./apis/$$p/...; done
	for f in $(NOT_IN_PLUGIN); do { printf '//go:build !steading_plugin\n\n'; cat $$f; } >$(BUILD)/tagged && cp $(BUILD)/tagged $$f; done
	$(GO) tool -modfile=apis/generators.mod controller-gen crd paths=./apis/v1alpha1 output:crd:dir=$(BUILD)/crds
	rm -f $(PROVIDERS:%=package/provider-%/crds/*.yaml)
	for p in $(PROVIDERS); do $(GO) tool -modfile=apis/generators.mod controller-gen crd paths=./apis/$$p/v1alpha1 output:crd:dir=package/provider-$$p/crds; done
	$(GO) run ./xrds/generate -crds $(BUILD)/crds -out xrds
	$(GO) run ./apis/definitions/generate -out apis/definitions $(PROVIDERS:%=package/provider-%/crds) xrds
	$(GO) run ./package/cmd/floor -out apis/runtime/v1alpha1/zz_generated_floor.go
	$(GO) run ./cluster/install/cmd/guard -out providers/runtime/cluster/zz_generated_guard.yaml
	$(GO) run ./test/scenarios/docs/tables

.PHONY: generate-check
generate-check: generate ## Fail if a generated file is out of date.
	@drift=$$(git status --porcelain -- README.md apis xrds package compositions providers docs contributing internal cluster/argocd); \
	if [ -n "$$drift" ]; then echo "generated files have drifted; run make generate and commit:"; echo "$$drift"; git diff -- apis xrds package providers docs contributing | head -50; exit 1; fi

.PHONY: lint
lint: ## Run the linters of .golangci.yaml, with the build tags long and node, then without them on packages with files that those tags exclude.
	$(GO) run ./test/style c1b0d615
	$(LINT) --build-tags=long,node ./...
	{ grep -rlE --include='*.go' '^//go:build .*!(long|node)' . || true; } | xargs -r dirname | sort -u | xargs -r $(LINT)
	$(GO) run -exec 'env -C package/images/store' $(LINTER)

.PHONY: tools
tools: ## Download or build the control plane binaries, unless they are in the user's cache.
	$(PREPARE) tests

# The quick tests need neither Crossplane's CLI nor an S3 server.
.PHONY: platform-tools
platform-tools:
	$(PREPARE) platform

# Argo CD needs its own version of Kubernetes' libraries, which takes minutes to compile. For that reason, make test does not build it.
.PHONY: argocd-tools
argocd-tools:
	$(PREPARE) argocd

# Which tests to run, as a regular expression that matches the directories of packages and end-to-end tests, such as ONLY=forgejo.
ONLY ?=
# RECORD names a file for the results of a run. A later run with that file as AFTER repeats only the skipped tests, and summarizes both runs.
RECORD :=
AFTER :=
# Runs a test group that is defined in test/run/groups.go.
RUN_TESTS = $(GO) run ./test/run -go '$(GO)' -only '$(ONLY)' -record '$(RECORD)' -after '$(AFTER)'

.PHONY: unit
unit: $(if $(ONLY),tools) ## Run the quick unit tests, which use golden files and fakes. With ONLY, also the slow ones.
	@$(RUN_TESTS) unit $(TESTFLAGS)

.PHONY: suites
suites: tools ## Run the end-to-end tests on all platforms with simulated nodes.
	@$(RUN_TESTS) suites $(TESTFLAGS)

.PHONY: test
test: $(if $(ONLY),tools,platform-tools) ## Run the quick unit tests, and an end-to-end test for each claim. ONLY selects directories, with their slow tests. Does not need root.
	@$(RUN_TESTS) test $(TESTFLAGS)

.PHONY: test-node
test-node: ## Run the tests on a real node with containers. Needs root on Debian 12.
	@$(RUN_TESTS) node -v $(TESTFLAGS)

.PHONY: test-process
test-process: ## Test the process engine on an emulated machine with systemd. Needs root on Debian 12.
	@$(RUN_TESTS) process -v $(TESTFLAGS)

.PHONY: test-engine
test-engine: tools ## Test provider-engine on a dedicated Docker daemon. Needs root on Debian 12.
	@$(RUN_TESTS) engine -v $(TESTFLAGS)

.PHONY: test-recipes
test-recipes: ## Back up and restore real databases. Needs root on Debian 12.
	@$(RUN_TESTS) recipes -v $(TESTFLAGS)

.PHONY: test-git
test-git: ## Clone from a real sshd, and reach the agent with OpenSSH's clients. Needs root on Debian 12.
	@$(RUN_TESTS) git -v $(TESTFLAGS)

.PHONY: test-forge
test-forge: ## Test runner pools with Gitea and its runner, on a real node and in an emulated guest. Needs root on Debian 12, and micromamba.
	$(GO) test -count=1 -timeout 30m -tags long,node $(TESTFLAGS) ./test/suites/forge
	$(GO) test -count=1 -timeout 60m -tags long,node -run Forge $(TESTFLAGS) ./test/suites/node

.PHONY: test-argocd
test-argocd: argocd-tools ## Run the health checks of cluster/argocd in Argo CD's own code.
	@$(RUN_TESTS) argocd $(TESTFLAGS)

.PHONY: test-page
test-page: tools ## Test the web UI of kubectl steading ui in Chromium. Needs root on Debian 12.
	@$(RUN_TESTS) page -v $(TESTFLAGS)

.PHONY: test-upgrade
test-upgrade: ## Upgrade from the last release on a real node, and uninstall. Needs root on Debian 12.
	@$(RUN_TESTS) upgrade -v $(TESTFLAGS)

.PHONY: test-ci
test-ci: tools ## Run all unit tests, suites, test-node, test-engine, test-recipes, test-git, test-page, test-upgrade and the short tests of test-forge in parallel.
	@$(RUN_TESTS) ci $(TESTFLAGS)

# The oldest Kubernetes that Steading supports, in a version that conda-forge provides. local/tools/kubernetes-newest pins the newest.
OLDEST := 1.32.3
CONTROL_PLANE := kube-apiserver kube-controller-manager kube-scheduler kubectl
# Builds the commands $(3) of the module local/tools/$(1) into $(BUILD)/$(2).
BUILD_KUBERNETES = cd local/tools/$(1) && version=$$($(GO) list -m -f '{{.Version}}' k8s.io/kubernetes) && \
	GOGC=400 $(GO) build -o '$(CURDIR)/$(BUILD)/$(2)/' -ldflags="-s -X k8s.io/component-base/version.gitVersion=$$version" $(addprefix k8s.io/kubernetes/cmd/,$(3))

.PHONY: test-versions
test-versions: ## Run the acceptance tests on the oldest and the newest Kubernetes, test-node-newest and test-node-versions. Needs root, and micromamba.
	micromamba create --yes --quiet --no-deps --override-channels --channel conda-forge --prefix '$(CURDIR)/$(BUILD)/$(OLDEST)' \
		$(foreach part,server node client,kubernetes-$(part)=$(OLDEST))
	STEADING_KUBERNETES='$(CURDIR)/$(BUILD)/$(OLDEST)/bin' $(MAKE) suites ONLY=test/scenarios/acceptance
	$(MAKE) test-node-newest
	STEADING_KUBERNETES='$(CURDIR)/$(BUILD)/newest' $(MAKE) suites ONLY=test/scenarios/acceptance
	$(MAKE) test-node-versions

.PHONY: test-node-newest
test-node-newest: ## Run test-node with the newest Kubernetes and containerd. Needs root on Debian 12.
	$(call BUILD_KUBERNETES,kubernetes-newest,newest,$(CONTROL_PLANE) kubelet kube-proxy)
	cd local/tools/containerd-newest && module=github.com/containerd/containerd/v2 && GOGC=400 $(GO) build -o '$(CURDIR)/$(BUILD)/newest/' \
		-ldflags="-s -X $$module/version.Version=$$($(GO) list -m -f '{{.Version}}' $$module)" $$module/cmd/containerd{,-shim-runc-v2}
	STEADING_KUBERNETES='$(CURDIR)/$(BUILD)/newest' $(MAKE) test-node

.PHONY: test-node-versions
test-node-versions: ## Run test-node with the Kubernetes version of make up, and the Crossplane version of install. Needs root on Debian 12.
	$(call BUILD_KUBERNETES,kubernetes,default,$(CONTROL_PLANE))
	$(call BUILD_KUBERNETES,node,default,kubelet kube-proxy)
	STEADING_CROSSPLANE=newest STEADING_KUBERNETES='$(CURDIR)/$(BUILD)/default' $(MAKE) test-node

.PHONY: test-previews
test-previews: ## Test environments for pull requests with Argo CD, Gitea and a real node. Needs root on Debian 12, and micromamba.
	$(GO) test -count=1 -timeout 60m -tags long,node -run TestEachPullRequest $(TESTFLAGS) ./test/suites/argocd

# Which part of the long tests to run, such as PART=backups. Empty runs all.
PART ?=

.PHONY: test-long
test-long: tools ## Run the tests that CI leaves out, or one PART of them. Needs root on Debian 12, and micromamba.
	@$(RUN_TESTS) -part '$(PART)' long $(TESTFLAGS)

.PHONY: long-parts
long-parts: ## List the parts of test-long.
	@$(RUN_TESTS) parts

# Which mutants to test, as a regular expression.
MUTANTS ?=

.PHONY: mutants
mutants: ## Apply each patch in test/mutants, and check that every test it names fails.
	$(GO) run ./test/mutants/cmd -run '$(MUTANTS)'

.PHONY: mutants-node
mutants-node: ## Do the same for the patches in test/mutants/node. Needs root on Debian 12.
	$(GO) run ./test/mutants/cmd -tag node -run '$(MUTANTS)'

# Decision logic without I/O, as directories or single files of a package.
DECIDERS ?= $(addprefix functions/,compose context environment runnerpool tenant) \
	$(addprefix providers/runtime/,admission minresources release/state.go release/decision.go) \
	$(addprefix providers/forgejo/,pool/decide.go instance/result.go)

.PHONY: gremlins
gremlins: ## Mutate the operators in DECIDERS one by one, and list the changes that no test detects.
	GO='$(GO)' .ci/gremlins $(DECIDERS)

.PHONY: packages
packages: ## Build packages, charts and image for REGISTRY, VERSION and PLATFORMS into dist.
	rm -rf dist
	$(GO) run ./package/cmd/build --registry '$(REGISTRY)' --flat='$(FLAT)' --version '$(VERSION)' --base='$(BASE)' --platform '$(PLATFORMS)' save dist

.PHONY: publish
publish: ## Build packages, charts and image, and push them to REGISTRY.
	$(GO) run ./package/cmd/build --registry '$(REGISTRY)' --flat='$(FLAT)' --version '$(VERSION)' --base='$(BASE)' --platform '$(PLATFORMS)' push

# Flags of kubectl steading install, such as INSTALLFLAGS='--zone dev.example.com --tenant acme'.
INSTALLFLAGS ?=

.PHONY: install
install: publish ## Publish to REGISTRY, go install the plugin, and install the platform on the cluster of your kubeconfig.
	$(GO) install -tags steading_plugin -ldflags='-X main.version=$(VERSION)' ./kubectl/cmd/kubectl-steading
	bin=$$($(GO) env GOBIN); "$${bin:-$$($(GO) env GOPATH)/bin}/kubectl-steading" install --registry '$(REGISTRY)' --version '$(VERSION)' \
		$(if $(filter true,$(FLAT)),--chart 'oci://$(REGISTRY)/steading-chart') $(INSTALLFLAGS)
	@bin=$$($(GO) env GOBIN); bin=$${bin:-$$($(GO) env GOPATH)/bin}; test "$$(command -v kubectl-steading)" -ef "$$bin/kubectl-steading" || \
		printf 'To use kubectl steading, put the plugin on your PATH:\n  export PATH=%q:"$$PATH"\n' "$$bin"

.PHONY: settings
settings: ## Print the ClusterProviderConfig that refers to the artifacts that make publish pushes to REGISTRY.
	@$(GO) run ./package/cmd/build --registry '$(REGISTRY)' --flat='$(FLAT)' --version '$(VERSION)' settings

PLUGIN_PLATFORMS ?= linux/amd64,linux/arm64,darwin/amd64,darwin/arm64,windows/amd64

.PHONY: plugin
plugin: ## Build archives and the krew manifest of kubectl steading for VERSION, into dist/plugin.
	rm -rf dist/plugin
	$(GO) run ./package/cmd/build --version '$(VERSION)' --platform '$(PLUGIN_PLATFORMS)' plugin dist/plugin

# The output directory for a release's files, and the URL that they will be downloaded from.
RELEASE_DIR ?= dist/release
RELEASE_URL ?= https://github.com/steading-dev/steading/releases/download

.PHONY: release
release: ## Write all files of VERSION to dist/release: packages, charts, the plugin, checksums and a bill of materials.
	rm -rf dist/release
	$(GO) run ./package/cmd/build --registry '$(REGISTRY)' --flat='$(FLAT)' --version '$(VERSION)' --base='$(BASE)' --platform '$(PLATFORMS)' \
		release --plugin-platform '$(PLUGIN_PLATFORMS)' --url '$(RELEASE_URL)' '$(RELEASE_DIR)'

# A directory of OSV files, such as data/osv of golang/vulndb, or the URL of a mirror. Empty uses Go's vulnerability database.
VULNDB ?=

.PHONY: vulncheck
vulncheck: ## Look for known vulnerabilities in the code that Steading calls. Needs the network, or VULNDB.
	$(GO) run ./test/vulncheck -db '$(VULNDB)'

.PHONY: lint-workflows
lint-workflows: ## Check the forge's workflows, push.sh and the CI scripts with actionlint and shellcheck. Needs micromamba.
	test -x $(BUILD)/actionlint/bin/shellcheck || micromamba create --yes --quiet --override-channels --channel conda-forge \
		--prefix '$(CURDIR)/$(BUILD)/actionlint' actionlint shellcheck
	PATH='$(CURDIR)/$(BUILD)/actionlint/bin':"$$PATH"; actionlint .github/workflows/*.yaml && shellcheck package/release/push.sh .ci/run .ci/as-user

.PHONY: test-release
test-release: ## Install the files of make release on a real node, and upgrade them. Needs root on Debian 12, and micromamba.
	$(GO) test -count=1 -timeout 60m -tags long,node $(TESTFLAGS) ./test/suites/release

.PHONY: bench
bench: ## Run the benchmarks of docs/reference/performance.md. BENCHFLAGS=--help lists the options.
	$(GO) run ./test/bench $(BENCHFLAGS)
	$(GO) run ./test/bench/report
	$(GO) run ./test/scenarios/docs/tables
