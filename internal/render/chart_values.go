package render

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// sopsKey holds the metadata of a file that SOPS encrypted.
const sopsKey = "sops"

// readableValues reports whether the text of a values file shows its keys. SOPS leaves those
// of YAML and JSON readable, but encrypts any other file as one value.
func readableValues(text string) bool {
	if whyHidden(text) == "" {
		return true
	}
	parsed, err := helm.ParseValues([]byte(text))
	if err != nil || !isSOPSMetadata(parsed[sopsKey]) {
		return false
	}
	_, binary := parsed["data"].(string)
	return !binary || len(parsed) > 2
}

func isSOPSMetadata(v any) bool {
	metadata, _ := v.(values)
	return metadata["mac"] != nil || metadata["version"] != nil && len(metadata) == 1
}

// hiddenValue takes the place of a single value that cannot be read.
func hiddenValue(token string) string { return helm.HiddenValue(manifest.Hash(token)) }

// setValues gives a release its values, and says which of them are not known.
func (r *recipe) setValues(rel *release, c *helm.Chart, options *helm.Release) (err error) {
	if options.Values, err = rel.values(c); err != nil {
		return err
	}
	if options.Defaults, err = rel.readDefaults(c); err != nil {
		return err
	}
	if rel.overrides != nil {
		if options.Overrides, err = rel.overrides(c); err != nil {
			return err
		}
		options.Overrides = helm.MergeValues(values{}, options.Overrides) // not nil
	}
	if isSOPSMetadata(options.Values[sopsKey]) {
		options.Values = maps.Clone(options.Values)
		delete(options.Values, sopsKey)
	}
	options.Decrypted = true
	if def := r.node.def; def != nil && rel.incomplete {
		options.Assumed = withPlaceholders(options.Values, nil)
		assumeOpaque(def, options)
	}
	return nil
}

// withPlaceholders lists the paths of the values that hold a variable.
func withPlaceholders(v any, path []string) (paths [][]string) {
	path = slices.Clip(path)
	switch v := v.(type) {
	case values:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			paths = append(paths, withPlaceholders(v[key], append(path, key))...)
		}
	case []any:
		for i, item := range v {
			paths = append(paths, withPlaceholders(item, append(path, strconv.Itoa(i)))...)
		}
	case string:
		if checks.HoldsPlaceholder(v) {
			return [][]string{path}
		}
	}
	return paths
}

// assumeOpaque passes on what is not known of a definition that another unit renders.
func assumeOpaque(def *Object, options *helm.Release) {
	for _, field := range def.Opaque {
		keys := manifest.Keys(field.Field)
		at := manifest.Get(def.Value, keys)
		start := slices.IndexFunc(keys, func(key string) bool { return key == "values" || key == "valuesObject" })
		switch {
		case start < 0, whyHidden(at.Text()) != "", checks.HoldsPlaceholder(at.Text()):
		case start+1 < len(keys) && at.Present() && !at.IsMap():
			options.Assumed = append(options.Assumed, keys[start+1:])
		case at.IsScalar(): // the values are one text
			options.Overrides = values{}
		case options.Overrides == nil: // there may be further values
			options.Overrides = helm.MergeValues(values{}, options.Values)
		}
	}
}

// hiddenInput records values that are left out of a render. They matter if they change
// and the unit can make machines, or something that a pool reads.
func (r *recipe) hiddenInput(reason, token string) {
	r.step(func(out *output) {
		content := out.content()
		if !r.remote {
			content |= r.content
		}
		gap := Gap{Reason: reason, How: reviewIt, Digest: manifest.Hash(token), Latent: true}
		if out.unbounded || content.Has(manifest.Clusters|manifest.Machines|manifest.Definitions) {
			out.gaps = append(out.gaps, gap)
			return
		}
		for _, o := range out.objects {
			switch gk := o.GroupKind(); {
			case o.Origin.Template == "":
			case manifest.ContentOf(gk) == manifest.Values:
				gap.Holds = append(gap.Holds, heldAs(o))
			case mayBeInHouse(gk):
				gap.Holds = append(gap.Holds, kinds.Link{Group: gk.Group, Kind: gk.Kind, Name: o.Name})
			}
		}
		for _, unrendered := range out.gaps {
			gap.Holds = append(gap.Holds, lists.Filter(unrendered.Holds, func(l kinds.Link) bool { return l.Group != "" })...)
		}
		if gap.Bounded = len(gap.Holds) > 0; gap.Bounded {
			out.gaps = append(out.gaps, gap)
		}
	})
}

// isSOPSField reports whether a path is in the metadata of SOPS.
func isSOPSField(path string) bool { return strings.HasPrefix(path, sopsKey+".") }

// hasStandIns reports whether a chart wrote an entry of a ConfigMap or Secret without knowing it.
func (o *Object) hasStandIns(key string) bool {
	return slices.ContainsFunc(o.Opaque, func(field Opaque) bool {
		return o.Origin.Template != "" && slices.Contains(manifest.Keys(field.Field), key)
	})
}
