package crd

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// crossFieldViolations validates a NodePool or HostedCluster when the input lacks its CRD, and so its CEL
// rules. old is the object before the change, and is absent for a creation.
func crossFieldViolations(o *model.Object, old model.Value) []Violation {
	if o.APIVersion != wellknown.HyperShiftV1Beta1 {
		return nil
	}
	var out []Violation
	for _, r := range hyperShiftRules[o.Kind] {
		v := o.Follow(r.field)
		if !v.Exists() {
			continue
		}
		parentPath := r.field[:strings.LastIndexByte(r.field, '.')]
		if r.violated(ruleInput{value: v, old: old.Follow(r.field), spec: o.Find("spec"), parent: o.Follow(parentPath)}) {
			out = append(out, Violation{Field: r.field, Message: r.message})
		}
	}
	return out
}

// crossFieldRule is a constraint between several fields, which the built-in table of single fields
// cannot express.
type crossFieldRule struct {
	// field is the path that a violation is reported for. The rule applies only if that field is set.
	field, message string
	violated       func(in ruleInput) bool
}

// ruleInput is the value of a rule's field, with its old value, the object's spec and the field's parent.
type ruleInput struct {
	value, old   model.Value
	spec, parent model.Value
}

func (in ruleInput) siblingText(name string) string     { return in.parent.Find(name).Text() }
func (in ruleInput) hasChild(name string) bool          { return in.value.Find(name).Exists() }
func (in ruleInput) childEquals(name, text string) bool { return in.value.Find(name).Text() == text }

// platformIsNot reports whether the platform type is known, and is none of the given names.
func (in ruleInput) platformIsNot(names ...string) bool {
	return isKnownText(in.spec.Find("platform", "type").Text()) && !slices.Contains(names, in.spec.Find("platform", "type").Text())
}

// isKnownText is false for an empty text, and for one such as ${PLATFORM} that is filled in later.
func isKnownText(text string) bool { return text != "" && !poolspec.IsUnknownText(text) }

// requiresSibling allows a field only if its sibling has the given value.
func requiresSibling(field, sibling, value string) crossFieldRule {
	return crossFieldRule{field, "requires " + sibling + " " + value, func(in ruleInput) bool {
		return in.siblingText(sibling) != value && !poolspec.IsUnknownText(in.siblingText(sibling))
	}}
}

// requiredWhen requires parent.field if parent.discriminator has the given value.
func requiredWhen(parent, discriminator, value, field string) crossFieldRule {
	return crossFieldRule{parent, discriminator + " " + value + " requires " + field, func(in ruleInput) bool { return in.childEquals(discriminator, value) && !in.hasChild(field) }}
}

// forbiddenWhen forbids parent.field if parent.discriminator has the given value.
func forbiddenWhen(parent, discriminator, value, field string) crossFieldRule {
	return crossFieldRule{parent, discriminator + " " + value + " cannot be combined with " + field, func(in ruleInput) bool { return in.childEquals(discriminator, value) && in.hasChild(field) }}
}

// fixedPresence forbids adding or removing a field.
func fixedPresence(parent, field string) crossFieldRule {
	return crossFieldRule{parent, field + " cannot be added or removed", func(in ruleInput) bool {
		return in.old.Exists() && in.hasChild(field) != in.old.Find(field).Exists()
	}}
}

const (
	awsPlacement   = "spec.platform.aws.placement"
	awsReservation = awsPlacement + ".capacityReservation"
	azurePlatform  = "spec.platform.azure"
)

// hyperShiftRules restate the CEL validations of HyperShift's API at v0.1.89, by kind.
var hyperShiftRules = map[string][]crossFieldRule{
	"NodePool": {
		{"spec.autoScaling", "cannot be combined with spec.replicas", func(in ruleInput) bool { return in.spec.Find("replicas").Exists() }},
		{"spec.autoScaling", "max must not be less than min", func(in ruleInput) bool {
			low, _ := in.value.Find("min").Int()
			high, ok := in.value.Find("max").Int()
			return ok && high < low
		}},
		{"spec.autoScaling.min", "can be 0 only on AWS and Azure", func(in ruleInput) bool { return in.value.Text() == "0" && in.platformIsNot("AWS", "Azure") }},
		{"spec.arch", "is not supported on this platform", func(in ruleInput) bool {
			return in.value.Text() == "arm64" && in.platformIsNot("AWS", "Azure", "Agent", "GCP", "None") || in.value.Text() == "s390x" && in.platformIsNot("KubeVirt")
		}},
		{"spec.osImageStream.name", "cannot go back from rhel-10 to rhel-9", func(in ruleInput) bool { return in.old.Text() == "rhel-10" && in.value.Text() == "rhel-9" }},
		requiresSibling("spec.management.inPlace", "upgradeType", "InPlace"),
		forbiddenWhen("spec.management.replace", "strategy", "OnDelete", "rollingUpdate"),
		{"spec.platform.aws.imageType", "Windows requires spec.arch amd64", func(in ruleInput) bool {
			arch := in.spec.Find("arch").Text()
			return in.value.Text() == "Windows" && isKnownText(arch) && arch != "amd64"
		}},
		{"spec.platform.aws.subnet", "needs either an id that starts with subnet- or filters", func(in ruleInput) bool {
			hasID := strings.HasPrefix(in.value.Find("id").Text(), "subnet-")
			hasFilters := !in.value.Find("filters").Blank()
			return hasID == hasFilters
		}},
		requiresSibling(awsPlacement+".spot", "marketType", "Spot"),
		requiredWhen(awsPlacement, "marketType", "CapacityBlocks", "capacityReservation"),
		forbiddenWhen(awsPlacement, "marketType", "Spot", "capacityReservation"),
		forbiddenWhen(awsPlacement, "tenancy", "host", "capacityReservation"),
		{awsPlacement + ".tenancy", "must be default for Spot instances", func(in ruleInput) bool { return in.siblingText("marketType") == "Spot" && in.value.Text() != "default" }},
		requiredWhen(awsReservation, "marketType", "CapacityBlocks", "id"),
		forbiddenWhen(awsReservation, "preference", "Open", "id"),
		forbiddenWhen(awsReservation, "preference", "None", "id"),
		requiresSibling(azurePlatform+".diagnostics.userManaged", "storageAccountType", "UserManaged"),
		requiredWhen(azurePlatform+".diagnostics", "storageAccountType", "UserManaged", "userManaged"),
		requiresSibling(azurePlatform+".image.azureMarketplace", "type", "AzureMarketplace"),
		requiresSibling(azurePlatform+".image.imageID", "type", "ImageID"),
		requiredWhen(azurePlatform+".image", "type", "ImageID", "imageID"),
		{azurePlatform + ".image.azureMarketplace", "needs all or none of publisher, offer, sku and version", func(in ruleInput) bool {
			return slices.ContainsFunc([]string{"offer", "sku", "version"}, func(name string) bool { return in.hasChild(name) != in.hasChild("publisher") })
		}},
		{"spec.platform.gcp.onHostMaintenance", "must be TERMINATE for Spot and Preemptible instances", func(in ruleInput) bool {
			return in.value.Text() != "TERMINATE" && slices.Contains([]string{"Spot", "Preemptible"}, in.siblingText("provisioningModel"))
		}},
	},
	"HostedCluster": {
		{"spec.services", "is immutable", func(in ruleInput) bool {
			return in.old.Exists() && in.platformIsNot("IBMCloud") && !Equal(in.value, in.old)
		}},
		{azurePlatform + ".topology", "cannot change between Public and a private topology", func(in ruleInput) bool {
			return in.old.Exists() && (in.value.Text() == "Public") != (in.old.Text() == "Public")
		}},
		fixedPresence(azurePlatform, "private"),
		fixedPresence("spec.etcd.managed", "shards"),
		fixedPresence("spec.etcd.unmanaged", "shards"),
		fixedPresence("spec.etcd.managed.storage", "restoreSnapshotURL"),
		fixedPresence("spec.secretEncryption.kms.azure", "kms"),
	},
}
