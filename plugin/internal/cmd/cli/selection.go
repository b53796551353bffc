package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// SelectionOptions are the flags that say which objects are reported, those of
// `kubectl get`. Live, -n also limits what is read.
type SelectionOptions struct {
	AllNamespaces bool
	labels        string
	fields        string
}

// AddFlags adds the selectors.
func (o *SelectionOptions) AddFlags(fs *pflag.FlagSet) {
	fs.BoolVarP(&o.AllNamespaces, "all-namespaces", "A", false, "report objects of all namespaces; the default with files")
	fs.StringVarP(&o.labels, "selector", "l", "", "report only objects whose labels match this selector")
	fs.StringVar(&o.fields, "field-selector", "", "report only objects with these fields: "+strings.Join(selectableFields, ", "))
}

// selectableFields are those that an API server selects custom resources by.
var selectableFields = []string{"metadata.name", "metadata.namespace"}

// Matcher applies both selectors, nil when there are none.
func (o *SelectionOptions) Matcher() (func(*model.Object) bool, error) {
	if o.labels == "" && o.fields == "" {
		return nil, nil
	}
	byLabel, err := labels.Parse(o.labels)
	if err != nil {
		return nil, fmt.Errorf("--selector %q: %w", o.labels, err)
	}
	byField, err := fields.ParseSelector(o.fields)
	if err != nil {
		return nil, fmt.Errorf("--field-selector %q: %w", o.fields, err)
	}
	for _, r := range byField.Requirements() {
		if !slices.Contains(selectableFields, r.Field) {
			return nil, fmt.Errorf("--field-selector %q: use %s", r.Field, strings.Join(selectableFields, " or "))
		}
	}
	return func(obj *model.Object) bool {
		return byField.Matches(fields.Set{"metadata.name": obj.Name, "metadata.namespace": obj.Namespace}) && byLabel.Matches(labelsOf(obj))
	}, nil
}

// ByLabel is --selector alone, after Matcher has accepted it. Without the flag, matches is nil.
func (o *SelectionOptions) ByLabel() (text string, matches func(*model.Object) bool) {
	matches, _ = (&SelectionOptions{labels: o.labels}).Matcher()
	return o.labels, matches
}

// ByField is ByLabel for --field-selector.
func (o *SelectionOptions) ByField() (text string, matches func(*model.Object) bool) {
	matches, _ = (&SelectionOptions{fields: o.fields}).Matcher()
	return o.fields, matches
}

func labelsOf(o *model.Object) labels.Set {
	out := labels.Set{}
	for key, v := range o.Get("metadata", "labels").Fields() {
		out[key] = v.Text()
	}
	return out
}

// SelectedNamespace is the namespace that the report is limited to, "" for all:
// with files only -n limits it, live it is the namespace of the context.
func (o *InputOptions) SelectedNamespace() string {
	if o.AllNamespaces || o.Config.Namespace == nil {
		return ""
	}
	return *o.Config.Namespace
}
