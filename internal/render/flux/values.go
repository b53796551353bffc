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

// planValues records the values of a HelmRelease as inputs, and sets the functions of rel that merge them.
//
//	valuesFrom:
//	- {kind: ConfigMap, name: defaults}
//	- {kind: Secret, name: credentials} # not in the repository
//	- {kind: ConfigMap, name: sizes}
//
// Flux merges these in order, and then spec.values. The Secret may override anything in "defaults". So
// rel.ReadValues gives all that can be read, and rel.ReadOverrides only what is certain: "sizes" and
// spec.values. The result changes when an unreadable source does, and is "" if there is none.
func planValues(r *render.Recipe, rel *chart.Release, spec model.Value) (unreadableFingerprint string) {
	v := &valuesFrom{r: r, rel: rel, objects: valuesClient{data: map[string]map[string]string{}}}
	var all []meta.ValuesReference
	v.invalid = manifest.Decode(spec.Find("valuesFrom"), &all)
	if v.invalid != nil {
		all = nil // what was decoded of it names nothing
	}
	for _, from := range all {
		v.lookUp(from)
	}
	if v.unreadableFingerprint != "" {
		rel.HasUnknownValues = true // If the chart fails here, it may still work with the real values.
	}
	// Content says which classes of objects, such as machines, the release may output.
	r.Content |= chart.ContentNamedInValues(spec.Find("values"))
	rel.ReadValues = func(*helm.Chart) (chart.Values, error) { return v.merge(spec, v.refs) }
	if v.maySetAnyValue {
		rel.ReadOverrides = func(*helm.Chart) (chart.Values, error) { return v.merge(spec, v.refs[v.firstCertain:]) }
	}
	if v.hidesEarlierValues {
		rel.OrderRemedy = "list the sources that cannot be read first in spec.valuesFrom"
	}
	return v.unreadableFingerprint
}

// valuesFrom collects the ConfigMaps and Secrets from which a HelmRelease takes values.
type valuesFrom struct {
	r   *render.Recipe
	rel *chart.Release
	// invalid is the error in spec.valuesFrom.
	invalid error
	// refs are the references that can be merged, and objects has their data.
	refs    []meta.ValuesReference
	objects valuesClient
	// maySetAnyValue is true if a source has unknown keys. refs[firstCertain:] come after the last such source.
	maySetAnyValue bool
	firstCertain   int
	// hidesEarlierValues is true if an unreadable source follows a readable one.
	hidesEarlierValues bool
	// unreadableFingerprint changes when a source that cannot be read changes.
	unreadableFingerprint string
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
	if found.Absent && from.Optional { // Absent means that it is known not to exist.
		return
	}
	if found.Object == nil { // It may exist in the cluster, or come from a SealedSecret.
		if len(found.Delivered) == 0 {
			v.rel.HasValuesOutsideGit = true
		}
		v.addUnreadable(from, found.Token)
		return
	}
	data := manifest.DecodedData(found.Object.Object)
	text := data[key]
	encrypted := render.IsHidden(text)
	isOneEncryptedValue := encrypted && from.TargetPath != ""
	switch {
	case isOneEncryptedValue, !chart.ReadableValues(text):
		v.addUnreadable(from, text)
		return
	case encrypted: // only single values are encrypted, and the keys can be read
		v.add(from, data)
		v.rel.HasUnknownValues = true
	default:
		v.add(from, data)
		v.unreadableFingerprint += found.Object.Tokens() // empty unless it has unknown fields, such as a secret ${variable}
		if hasUnknownEntry(found.Object, key) {
			v.markEarlierValuesUncertain()
		}
	}
	v.r.Content |= manifest.ContentMentionedIn(text)
	v.rel.Substituted = append(v.rel.Substituted, found.Object.Secrets...) // the secret values of its ${variables}
	if from.Kind == manifest.Secret.Kind {
		v.addSensitive(text)
	}
}

func (v *valuesFrom) markEarlierValuesUncertain() {
	v.maySetAnyValue = true
	v.firstCertain = len(v.refs)
}

func (v *valuesFrom) add(from meta.ValuesReference, data map[string]string) {
	v.objects.data[from.Kind+"/"+from.Name] = data
	v.refs = append(v.refs, from)
}

// addUnreadable records a source that cannot be read. One with a targetPath sets a single value, which gets
// a placeholder, so that the fields that use it change with fingerprint.
func (v *valuesFrom) addUnreadable(from meta.ValuesReference, fingerprint string) {
	v.unreadableFingerprint += fmt.Sprint(from)
	v.r.NoteUnreadable(from.Kind + " " + from.Name)
	if from.TargetPath == "" {
		v.unreadableFingerprint += fingerprint
		v.hidesEarlierValues = slices.ContainsFunc(v.refs, func(earlier meta.ValuesReference) bool { return earlier.TargetPath == "" })
		v.markEarlierValuesUncertain()
		return
	}
	// The placeholder gets an object of its own, since another entry may read other keys of the real one.
	from.Name = fmt.Sprint("hidden/", len(v.refs))
	v.add(from, map[string]string{from.GetValuesKey(): chart.HiddenValue(fingerprint)})
}

// addSensitive notes the values in an entry of a Secret, so that reports mask them.
func (v *valuesFrom) addSensitive(text string) {
	v.rel.Sensitive = append(v.rel.Sensitive, strings.TrimSpace(text))
	values := v.r.Graph.Parse("values.yaml", []byte(text), manifest.WithoutPositions).Document()
	manifest.VisitScalars(values, func(leaf model.Value) {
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

// invalidValuesFile finds the file from which a configMapGenerator or secretGenerator took a text that does
// not parse, so that the error can point at it. It returns nil if no file has that text.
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
	isFromChart := o.Origin.Template != ""
	return slices.ContainsFunc(o.Opaque, func(field render.Opaque) bool {
		return isFromChart && slices.Contains(manifest.SplitPath(field.Field), key)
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
