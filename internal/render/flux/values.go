package flux

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/fluxcd/pkg/apis/meta"
	"github.com/fluxcd/pkg/chartutil"
	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// valuesFrom collects the ConfigMaps and Secrets from which a HelmRelease takes values.
type valuesFrom struct {
	r   *render.Recipe
	rel *chart.Release
	// invalid is the error in spec.valuesFrom.
	invalid error
	// refs are the references that can be merged, and objects has their data.
	refs    []meta.ValuesReference
	objects valuesClient
	// firstOverride is the index of the first of refs that is merged after all unreadable sources, or
	// -1 if all can be read. An unreadable source may set anything, so only the values from there on
	// are certain.
	firstOverride int
	// unreadableFingerprint changes when a source that cannot be read changes.
	unreadableFingerprint string
}

// planValues records the values of a HelmRelease as inputs, and sets the functions of rel that merge them.
func planValues(r *render.Recipe, rel *chart.Release, spec model.Value) (hiddenToken string) {
	v := &valuesFrom{r: r, rel: rel, objects: valuesClient{data: map[string]map[string]string{}}, firstOverride: -1}
	var all []meta.ValuesReference
	v.invalid = manifest.Decode(spec.Find("valuesFrom"), &all)
	if v.invalid != nil {
		all = nil // what was decoded of it names nothing
	}
	for _, from := range all {
		v.lookUp(from)
	}
	rel.Incomplete = rel.Incomplete || v.unreadableFingerprint != ""
	r.Content |= chart.ContentNamedInValues(spec.Find("values"))
	rel.ReadValues = func(*helm.Chart) (chart.Values, error) { return v.merge(spec, v.refs) }
	if v.firstOverride >= 0 {
		rel.ReadOverrides = func(*helm.Chart) (chart.Values, error) { return v.merge(spec, v.refs[v.firstOverride:]) }
	}
	return v.unreadableFingerprint
}

// lookUp finds the ConfigMap or Secret of one entry of spec.valuesFrom among the objects that other
// units deliver, and adds it as a readable or an unreadable source.
func (v *valuesFrom) lookUp(from meta.ValuesReference) {
	key := from.GetValuesKey()
	lookUp := v.r.LookUpValues
	if from.TargetPath != "" { // the text is one value
		lookUp = v.r.LookUp
	}
	found := lookUp(model.Reference{GroupKind: model.GroupKind{Kind: from.Kind}, Namespace: v.r.Definition().Namespace, Name: from.Name}, key)
	if found.Absent && from.Optional {
		return
	}
	if found.Object == nil {
		v.addHidden(from, found.Token)
		return
	}
	data := manifest.DecodedData(found.Object.Object)
	text := data[key]
	encrypted := render.IsHidden(text)
	switch {
	case encrypted && from.TargetPath != "", !chart.ReadableValues(text):
		v.addHidden(from, text)
		return
	case encrypted: // only single values are encrypted, and the keys can be read
		v.add(from, data)
		v.rel.Incomplete = true
	default:
		v.add(from, data)
		v.unreadableFingerprint += found.Object.Tokens()
		if hasUnknownEntry(found.Object, key) {
			v.firstOverride = len(v.refs)
		}
	}
	v.r.Content |= manifest.ContentMentionedIn(text)
	v.rel.Substituted = append(v.rel.Substituted, found.Object.Secrets...)
	if from.Kind == manifest.Secret.Kind {
		v.addSensitive(text)
	}
}

func (v *valuesFrom) add(from meta.ValuesReference, data map[string]string) {
	v.objects.data[from.Kind+"/"+from.Name] = data
	v.refs = append(v.refs, from)
}

// addHidden records a source that cannot be read. One with a targetPath sets a single value, which gets
// a placeholder, so that the fields that use it change with fingerprint.
func (v *valuesFrom) addHidden(from meta.ValuesReference, fingerprint string) {
	v.unreadableFingerprint += fmt.Sprint(from)
	v.r.NoteUnreadable(from.Kind + " " + from.Name)
	if from.TargetPath == "" {
		v.unreadableFingerprint += fingerprint
		v.firstOverride = len(v.refs)
		return
	}
	from.Name = fmt.Sprint("hidden/", len(v.refs)) // its other keys may be readable
	v.add(from, map[string]string{from.GetValuesKey(): chart.HiddenValue(fingerprint)})
}

// addSensitive notes the values in an entry of a Secret.
func (v *valuesFrom) addSensitive(text string) {
	v.rel.Sensitive = append(v.rel.Sensitive, strings.TrimSpace(text))
	manifest.VisitScalars(v.r.Graph.Parse("values.yaml", []byte(text), 0).Document(), func(leaf model.Value) {
		if !render.IsHidden(leaf.Text()) && !chart.IsSOPSField(leaf.Path()) {
			v.rel.Sensitive = append(v.rel.Sensitive, leaf.Text())
		}
	})
}

// merge merges some of the references and the inline values with Flux's library.
func (v *valuesFrom) merge(spec model.Value, refs []meta.ValuesReference) (chart.Values, error) {
	def := v.r.Definition()
	var inline chart.Values
	if v.invalid != nil || manifest.Decode(spec.Find("values"), &inline) != nil {
		return nil, manifest.Errorf(def.At(spec), "spec.values must be a map, and spec.valuesFrom a list of references")
	}
	for _, from := range refs {
		err := sandbox.CheckYAML(v.objects.data[from.Kind+"/"+from.Name][from.GetValuesKey()])
		if err != nil && from.TargetPath == "" {
			return nil, manifest.Errorf(def.At(spec.Find("valuesFrom")), "key %s of %s %s: %v", from.GetValuesKey(), from.Kind, from.Name, err)
		}
	}
	merged, err := chartutil.ChartValuesFromReferences(v.r.Graph.Context(), logr.Discard(), v.objects, def.Namespace, inline, refs...)
	if bad, ok := errors.AsType[*chartutil.ErrValuesReference](err); ok {
		// The library's own message may quote a secret.
		if fault := invalidValuesFile(v.r, v.objects.data[bad.Kind+"/"+bad.Name.Name][bad.Key]); fault != nil {
			return nil, fault
		}
		return nil, manifest.Errorf(def.At(spec.Find("valuesFrom")), "key %s of %s %s: %v", bad.Key, bad.Kind, bad.Name.Name, bad.Reason)
	}
	return merged, err
}

// invalidValuesFile reports the file from which a generator took values that do not parse.
func invalidValuesFile(r *render.Recipe, text string) *manifest.Error {
	g := r.Graph
	for _, name := range r.ProviderInputs() {
		if content, _ := g.Tree.ReadFile(name); text != "" && string(content) == text {
			return cmp.Or(g.Store().File(g.Tree, name).Err, manifest.Errorf(model.Position{File: name, Line: 1}, "not a map of values"))
		}
	}
	return nil
}

// hasUnknownEntry reports whether a chart wrote an entry of a ConfigMap or Secret from unknown inputs.
func hasUnknownEntry(o *render.Object, key string) bool {
	return slices.ContainsFunc(o.Opaque, func(field render.Opaque) bool {
		return o.Origin.Template != "" && slices.Contains(manifest.SplitPath(field.Field), key)
	})
}

// valuesClient serves ConfigMaps and Secrets to Flux's library, which only calls Get.
type valuesClient struct {
	client.Client
	data map[string]map[string]string
}

func (c valuesClient) Get(_ context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	switch o := into.(type) {
	case *corev1.ConfigMap:
		o.Data = c.data["ConfigMap/"+key.Name]
	case *corev1.Secret:
		o.Data = map[string][]byte{}
		for name, value := range c.data["Secret/"+key.Name] {
			o.Data[name] = []byte(value)
		}
	}
	return nil
}
