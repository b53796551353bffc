version: "2"
run:
  # One version for all modules, because it is part of the cache key.
  go: "1.27"
linters:
  default: none
  enable:
    - bodyclose
    - copyloopvar
    - errcheck
    - errorlint
    - gocritic
    - govet
    - ineffassign
    - misspell
    - nilerr
    - predeclared
    - revive
    - staticcheck
    - unconvert
    - unused
    - usestdlibvars
    - wastedassign
  settings:
    revive:
      rules:
        - name: exported
        - name: package-comments
        - name: error-strings
        - name: error-naming
        - name: receiver-naming
        - name: var-naming
        - name: context-as-argument
        - name: indent-error-flow
    staticcheck:
      # QF1001, QF1002 and QF1008 are matters of taste: a longer selector can say
      # which embedded part is meant.
      checks: ["all", "-ST1000", "-QF1001", "-QF1002", "-QF1008"]
    errcheck:
      exclude-functions:
        - fmt.Fprint
        - fmt.Fprintf
        - fmt.Fprintln
        # Closing what was only read can tell nothing that reading did not.
        - (*os.File).Close
        - (*os.Root).Close
        - (io.Closer).Close
        - (io.ReadCloser).Close
        - (io/fs.File).Close
  exclusions:
    rules:
      # Manifests of v1beta1 have to be read for as long as people have them.
      - path: checks/rollout/engine/|test/controllers/
        text: SA1019.*v1beta1
issues:
  # Tests and the other modules are linted from this revision on. hack/lint.sh also
  # checks the older code of the main module.
  new-from-rev: 7a12dc353243e3cc01139685633c9c512dc3bab4
  max-issues-per-linter: 0
  max-same-issues: 0
formatters:
  enable:
    - gofumpt
    - goimports
