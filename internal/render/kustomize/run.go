package kustomize

import (
	"errors"
	"os"
	"path"
	"slices"
	"sync"

	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/openapi"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/panics"
)

// runWithRetries runs kustomize, and tries again after the two failures that this package may have caused:
//
//   - A patch finds no target, which may be in a remote base that was not downloaded. The patch is left out.
//   - A patch needs something that trimmedInput removed. The next attempt gets the full input.
func (p *Plan) runWithRetries() (*manifest.File, error) {
	mode := trimmedInput
	for {
		output, err := p.Cache.run(p, mode)
		switch {
		case err == nil:
			return output, nil
		case p.leaveOutFailedEdit(err):
			continue
		case mode == fullInput:
			return nil, err
		}
		mode = fullInput
	}
}

// inputMode says how faithfully the files are shown to kustomize.
type inputMode int

const (
	fullInput inputMode = iota
	// trimmedInput saves time: CRD schemas are dropped, and bases that only list files are inlined.
	trimmedInput
)

func (p *Plan) runAndParse(mode inputMode) (*manifest.File, error) {
	output, err := p.runKustomize(newSandbox(p, mode))
	if err != nil {
		return nil, err
	}
	return p.parseOutput(output), nil
}

func (p *Plan) parseOutput(output printed) *manifest.File {
	return p.store.Parse(path.Dir(p.root.file), output.text(), manifest.WithoutPositions)
}

// runKustomize runs kustomize in this process, on a file system that has only the plan's inputs.
func (p *Plan) runKustomize(files *sandbox) (output printed, err error) {
	replacesSchema := p.usesAnyField("openapi")
	if replacesSchema || p.usesAnyField(deprecatedFields...) {
		globals.Lock()
		defer globals.Unlock()
		defer silenceStderr()()
	} else {
		globals.RLock()
		defer globals.RUnlock()
		openapi.Schema() // loading it on demand would race with other builds
	}
	if replacesSchema {
		defer openapi.ResetOpenAPI()
	}
	defer func() {
		if recover() != nil {
			err = errors.New("kustomize panicked in " + panics.Origin())
		}
	}()

	options := krusty.MakeDefaultOptions()
	options.Reorder = krusty.ReorderOptionUnspecified     // the default of `kustomize build`
	options.LoadRestrictions = types.LoadRestrictionsNone // the file system already limits what can be read
	built, err := krusty.MakeKustomizer(options).Run(files, path.Join("/", path.Dir(p.root.file)))
	if err != nil {
		return nil, err
	}
	if files.mode == trimmedInput {
		return p.Cache.serialize(built)
	}
	return printAsYAML(built)
}

// globals guards kustomize's process-wide state: its OpenAPI schema, and os.Stderr, to
// which it writes about deprecated fields.
var globals sync.RWMutex

var deprecatedFields = []string{"bases", "commonLabels", "imageTags", "patchesJson6902", "patchesStrategicMerge", "vars"}

func (p *Plan) usesAnyField(fields ...string) bool {
	for _, component := range p.mounts {
		if component.usesAnyField(fields...) {
			return true
		}
	}
	return slices.ContainsFunc(p.layers, func(l *layer) bool {
		return slices.ContainsFunc(fields, func(name string) bool { return l.field(name).Present() })
	})
}

func silenceStderr() (restore func()) {
	null, err := os.OpenFile(os.DevNull, os.O_WRONLY, 0)
	if err != nil {
		return func() {}
	}
	stderr := os.Stderr
	os.Stderr = null
	return func() {
		os.Stderr = stderr
		null.Close()
	}
}
