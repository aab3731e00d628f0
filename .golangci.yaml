# Every change must pass these linters with no findings. An exception in the code names the linter and the reason:
#   //nolint:gosec // Not a secret.
version: "2"
run:
  timeout: 40m
linters:
  default: none
  enable:
    - asasalint
    - bidichk
    - bodyclose
    - containedctx
    - contextcheck
    - copyloopvar
    - durationcheck
    - errcheck
    - errchkjson
    - errname
    - errorlint
    - exhaustive
    - exptostd
    - fatcontext
    - forcetypeassert
    - gochecksumtype
    - gocritic
    - gosec
    - govet
    - importas
    - ineffassign
    - intrange
    - loggercheck
    - makezero
    - mirror
    - misspell
    - musttag
    - nakedret
    - nilerr
    - nilnil
    - noctx
    - nolintlint
    - nosprintfhostport
    - perfsprint
    - predeclared
    - reassign
    - recvcheck
    - revive
    - rowserrcheck
    - spancheck
    - staticcheck
    - tparallel
    - unconvert
    - unparam
    - unused
    - usestdlibvars
    - usetesting
    - wastedassign
  settings:
    exhaustive:
      default-signifies-exhaustive: true
    nolintlint:
      require-explanation: true
      require-specific: true
    revive:
      rules:
        - name: blank-imports
        - name: context-as-argument
        - name: dot-imports
        - name: error-naming
        - name: error-return
        - name: error-strings
        - name: errorf
        - name: exported
        - name: increment-decrement
        - name: package-comments
        - name: range
        - name: receiver-naming
        - name: time-naming
        - name: unexported-return
        - name: unreachable-code
        - name: var-declaration
    perfsprint:
      strconcat: false
  exclusions:
    generated: strict
    rules:
      # Tests run commands and write files with paths that they created themselves, and receive no context from a caller.
      - path: _test\.go|^test/scenarios/(acceptance|backups|crossplane|docs|engine|faults|kubectl|overlap(/recorder)?|page|runners|security)/[^/]+\.go
        linters: [gosec, noctx, contextcheck, musttag]
      # Generated deep copies have pointer receivers, even if the type's other methods have value receivers.
      - path: ^apis/
        linters: [recvcheck]
      # Each API group registers its kinds with controller-runtime's SchemeBuilder.
      - path: ^apis/.*group\.go
        linters: [staticcheck]
        text: scheme\.Builder is deprecated
formatters:
  enable: [gofmt]
issues:
  max-issues-per-linter: 0
  max-same-issues: 0
