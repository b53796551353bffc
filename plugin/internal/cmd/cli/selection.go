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

// SelectionOptions holds the flags that select the objects to report, as in `kubectl get`. With a live
// cluster, -n also limits what is read.
type SelectionOptions struct {
	AllNamespaces bool
	labelSelector string
	fieldSelector string
}

// AddFlags adds the selectors.
func (o *SelectionOptions) AddFlags(fs *pflag.FlagSet) {
	fs.BoolVarP(&o.AllNamespaces, "all-namespaces", "A", false, "report objects in all namespaces\n"+
		"This is the default when the objects are read from files.")
	fs.StringVarP(&o.labelSelector, "selector", "l", "", "report only objects that match this label selector")
	fs.StringVar(&o.fieldSelector, "field-selector", "", "report only objects that match this field selector\n"+
		"The supported fields are "+strings.Join(selectableFields, " and ")+".")
}

// selectableFields are the fields by which an API server can select custom resources.
var selectableFields = []string{"metadata.name", "metadata.namespace"}

// Matcher returns a predicate that applies both selectors, or nil if neither is set.
func (o *SelectionOptions) Matcher() (func(*model.Object) bool, error) {
	if o.labelSelector == "" && o.fieldSelector == "" {
		return nil, nil
	}
	byLabel, err := labels.Parse(o.labelSelector)
	if err != nil {
		return nil, fmt.Errorf("--selector %q: %w", o.labelSelector, err)
	}
	byField, err := fields.ParseSelector(o.fieldSelector)
	if err != nil {
		return nil, fmt.Errorf("--field-selector %q: %w", o.fieldSelector, err)
	}
	for _, r := range byField.Requirements() {
		if !slices.Contains(selectableFields, r.Field) {
			return nil, fmt.Errorf("--field-selector %q: use %s", r.Field, strings.Join(selectableFields, " or "))
		}
	}
	return func(obj *model.Object) bool {
		return byField.Matches(fields.Set{"metadata.name": obj.Name, "metadata.namespace": obj.Namespace}) && byLabel.Matches(labels.Set(obj.Get("metadata", "labels").TextMap()))
	}, nil
}

// ByLabel returns --selector and its predicate, which is nil without the flag. Call Matcher first.
func (o *SelectionOptions) ByLabel() (text string, matches func(*model.Object) bool) {
	matches, _ = (&SelectionOptions{labelSelector: o.labelSelector}).Matcher()
	return o.labelSelector, matches
}

// ByField is like ByLabel, for --field-selector.
func (o *SelectionOptions) ByField() (text string, matches func(*model.Object) bool) {
	matches, _ = (&SelectionOptions{fieldSelector: o.fieldSelector}).Matcher()
	return o.fieldSelector, matches
}

// SelectedNamespace returns the namespace of -n. It returns "" with -A or without -n.
func (o *InputOptions) SelectedNamespace() string {
	if o.AllNamespaces || o.Config.Namespace == nil {
		return ""
	}
	return *o.Config.Namespace
}
