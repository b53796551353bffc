package inspect

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	validatingPolicies = "validatingadmissionpolicies"
	mutatingPolicies   = "mutatingadmissionpolicies"
)

// PolicyVersions holds the most stable API version in which a cluster serves each kind of admission
// policy, or "" if it serves none.
type PolicyVersions struct{ Validating, Mutating string }

// Policy is a validating or mutating admission policy, in any API version.
type Policy struct {
	Metadata metav1.ObjectMeta
	Spec     struct {
		admissionv1.ValidatingAdmissionPolicySpec
		Mutations []struct {
			JSONPatch struct{ Expression string }
		}
	}
	// Bindings are the bindings that refer to the policy.
	Bindings []admissionv1.ValidatingAdmissionPolicyBindingSpec `json:"-"`
}

// PolicyVersions discovers the served versions of admission policies.
func (c *Cluster) PolicyVersions(ctx context.Context) (PolicyVersions, error) {
	var served PolicyVersions
	for _, version := range []string{"v1alpha1", "v1beta1", "v1"} {
		var list metav1.APIResourceList
		err := c.getAdmission(ctx, &list, version)
		if err != nil && !apierrors.IsNotFound(err) {
			return PolicyVersions{}, err
		}

		for _, resource := range list.APIResources {
			switch resource.Name {
			case validatingPolicies:
				served.Validating = version
			case mutatingPolicies:
				served.Mutating = version
			}
		}
	}
	return served, nil
}

// ValidatingPolicies lists the validating policies with their bindings, or none if version is "".
func (c *Cluster) ValidatingPolicies(ctx context.Context, version string) ([]Policy, error) {
	return c.policies(ctx, version, validatingPolicies, "validatingadmissionpolicybindings")
}

// MutatingPolicies is like ValidatingPolicies, for mutating policies.
func (c *Cluster) MutatingPolicies(ctx context.Context, version string) ([]Policy, error) {
	return c.policies(ctx, version, mutatingPolicies, "mutatingadmissionpolicybindings")
}

func (c *Cluster) policies(ctx context.Context, version, policyResource, bindingResource string) ([]Policy, error) {
	if version == "" {
		return nil, nil
	}

	var policies struct{ Items []Policy }
	if err := c.getAdmission(ctx, &policies, version, policyResource); err != nil {
		return nil, fmt.Errorf("list %s: %w", policyResource, err)
	}
	// A mutating binding has the same fields, except for validationActions.
	var bindings admissionv1.ValidatingAdmissionPolicyBindingList
	if err := c.getAdmission(ctx, &bindings, version, bindingResource); err != nil {
		return nil, fmt.Errorf("list %s: %w", bindingResource, err)
	}

	for _, binding := range bindings.Items {
		i := slices.IndexFunc(policies.Items, func(p Policy) bool { return p.Metadata.Name == binding.Spec.PolicyName })
		if i >= 0 {
			policies.Items[i].Bindings = append(policies.Items[i].Bindings, binding.Spec)
		}
	}
	return policies.Items, nil
}

func (c *Cluster) getAdmission(ctx context.Context, into any, path ...string) error {
	request := c.Kube.Discovery().RESTClient().Get().AbsPath("/apis", admissionv1.GroupName).Suffix(path...)
	body, err := request.SetHeader("Accept", "application/json").DoRaw(ctx)
	if err != nil {
		return err
	}
	return json.Unmarshal(body, into)
}
