package crd

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// relation is a constraint between fields, which a row of the table cannot express.
type relation struct {
	// field is reported. The relation applies only where it is set.
	field, message string
	violated       func(in relationInput) bool
}

// relationInput is the field with its previous value and its surroundings.
type relationInput struct {
	model.Value
	old, spec, parent model.Value
}

func (in relationInput) sibling(name string) string { return in.parent.Find(name).Text() }
func (in relationInput) has(name string) bool       { return in.Find(name).Exists() }
func (in relationInput) is(name, text string) bool  { return in.Find(name).Text() == text }

// platformIsNot reports a platform that is given and none of those named.
func (in relationInput) platformIsNot(names ...string) bool {
	return known(in.spec.Find("platform", "type").Text()) && !slices.Contains(names, in.spec.Find("platform", "type").Text())
}

func known(text string) bool { return text != "" && !poolspec.OpaqueText(text) }

// requires allows a field only beside one value of a sibling.
func requires(field, sibling, value string) relation {
	return relation{field, "requires " + sibling + " " + value, func(in relationInput) bool {
		return in.sibling(sibling) != value && !poolspec.OpaqueText(in.sibling(sibling))
	}}
}

// needs demands a field of a struct when another one has some value.
func needs(parent, when, value, field string) relation {
	return relation{parent, when + " " + value + " requires " + field, func(in relationInput) bool { return in.is(when, value) && !in.has(field) }}
}

// excludes forbids a field of a struct when another one has some value.
func excludes(parent, when, value, field string) relation {
	return relation{parent, when + " " + value + " cannot be combined with " + field, func(in relationInput) bool { return in.is(when, value) && in.has(field) }}
}

// fixedPresence forbids adding or removing a field.
func fixedPresence(parent, field string) relation {
	return relation{parent, field + " cannot be added or removed", func(in relationInput) bool {
		return in.old.Exists() && in.has(field) != in.old.Find(field).Exists()
	}}
}

const (
	placement   = "spec.platform.aws.placement"
	reservation = placement + ".capacityReservation"
	azure       = "spec.platform.azure"
)

// relations follow the validation rules of HyperShift's API at revision 3ee9615567.
var relations = map[string][]relation{
	"NodePool": {
		{"spec.autoScaling", "cannot be combined with spec.replicas", func(in relationInput) bool { return in.spec.Find("replicas").Exists() }},
		{"spec.autoScaling", "max must not be less than min", func(in relationInput) bool {
			low, _ := in.Find("min").Int()
			high, ok := in.Find("max").Int()
			return ok && high < low
		}},
		{"spec.autoScaling.min", "can be 0 only on AWS and Azure", func(in relationInput) bool { return in.Text() == "0" && in.platformIsNot("AWS", "Azure") }},
		{"spec.arch", "is not supported on this platform", func(in relationInput) bool {
			return in.Text() == "arm64" && in.platformIsNot("AWS", "Azure", "Agent", "GCP", "None") || in.Text() == "s390x" && in.platformIsNot("KubeVirt")
		}},
		{"spec.osImageStream.name", "cannot go back from rhel-10 to rhel-9", func(in relationInput) bool { return in.old.Text() == "rhel-10" && in.Text() == "rhel-9" }},
		requires("spec.management.inPlace", "upgradeType", "InPlace"),
		excludes("spec.management.replace", "strategy", "OnDelete", "rollingUpdate"),
		{"spec.platform.aws.imageType", "Windows requires spec.arch amd64", func(in relationInput) bool {
			arch := in.spec.Find("arch").Text()
			return in.Text() == "Windows" && known(arch) && arch != "amd64"
		}},
		{"spec.platform.aws.subnet", "needs either an id that starts with subnet- or filters", func(in relationInput) bool {
			return strings.HasPrefix(in.Find("id").Text(), "subnet-") != in.Find("filters").Blank()
		}},
		requires(placement+".spot", "marketType", "Spot"),
		needs(placement, "marketType", "CapacityBlocks", "capacityReservation"),
		excludes(placement, "marketType", "Spot", "capacityReservation"),
		excludes(placement, "tenancy", "host", "capacityReservation"),
		{placement + ".tenancy", "must be default for Spot instances", func(in relationInput) bool { return in.sibling("marketType") == "Spot" && in.Text() != "default" }},
		needs(reservation, "marketType", "CapacityBlocks", "id"),
		excludes(reservation, "preference", "Open", "id"),
		excludes(reservation, "preference", "None", "id"),
		requires(azure+".diagnostics.userManaged", "storageAccountType", "UserManaged"),
		needs(azure+".diagnostics", "storageAccountType", "UserManaged", "userManaged"),
		requires(azure+".image.azureMarketplace", "type", "AzureMarketplace"),
		requires(azure+".image.imageID", "type", "ImageID"),
		needs(azure+".image", "type", "ImageID", "imageID"),
		{azure + ".image.azureMarketplace", "needs all or none of publisher, offer, sku and version", func(in relationInput) bool {
			return slices.ContainsFunc([]string{"offer", "sku", "version"}, func(name string) bool { return in.has(name) != in.has("publisher") })
		}},
		{"spec.platform.gcp.onHostMaintenance", "must be TERMINATE for Spot and Preemptible instances", func(in relationInput) bool {
			return in.Text() != "TERMINATE" && slices.Contains([]string{"Spot", "Preemptible"}, in.sibling("provisioningModel"))
		}},
	},
	"HostedCluster": {
		{"spec.services", "is immutable", func(in relationInput) bool {
			return in.old.Exists() && in.platformIsNot("IBMCloud") && !Equal(in.Value, in.old)
		}},
		{azure + ".topology", "cannot change between Public and a private topology", func(in relationInput) bool {
			return in.old.Exists() && (in.Text() == "Public") != (in.old.Text() == "Public")
		}},
		fixedPresence(azure, "private"),
		fixedPresence("spec.etcd.managed", "shards"),
		fixedPresence("spec.etcd.unmanaged", "shards"),
		fixedPresence("spec.etcd.managed.storage", "restoreSnapshotURL"),
		fixedPresence("spec.secretEncryption.kms.azure", "kms"),
	},
}

func crossField(o *model.Object, old model.Value) []Violation {
	if o.APIVersion != "hypershift.openshift.io/v1beta1" {
		return nil
	}
	var out []Violation
	for _, r := range relations[o.Kind] {
		v := o.Follow(r.field)
		if v.Exists() && r.violated(relationInput{v, old.Follow(r.field), o.Find("spec"), o.Follow(r.field[:strings.LastIndexByte(r.field, '.')])}) {
			out = append(out, Violation{r.field, r.message})
		}
	}
	return out
}
