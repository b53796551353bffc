package kubeflags

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestConflicts(t *testing.T) {
	gate := func(list string) Argument { return Argument{"feature-gates", list} }
	for name, v := range map[string]struct {
		component Component
		minor     int
		arguments []Argument
		want      []string
	}{
		"the last minor with a flag": {APIServer, 32, []Argument{{"cloud-provider", "external"}}, nil},
		"the first without it":       {APIServer, 33, []Argument{{"cloud-provider", "external"}}, []string{"kube-apiserver has no flag --cloud-provider since v1.33"}},
		"another component's flag":   {Kubelet, 37, []Argument{{"cloud-provider", "external"}}, nil},
		"underscores":                {Scheduler, 26, []Argument{{"log_dir", "/var/log"}}, []string{"kube-scheduler has no flag --log-dir since v1.26"}},
		"hidden, but accepted":       {APIServer, 37, []Argument{{"apiserver-count", "3"}}, nil},
		"not in the table":           {APIServer, 37, []Argument{{"vendor-flag", "1"}, gate("VendorGate=true")}, nil},
		"before the lock":            {Kubelet, 32, []Argument{gate("SidecarContainers=false")}, nil},
		"the locked value":           {Kubelet, 33, []Argument{gate("SidecarContainers=true")}, nil},
		"the other value":            {Kubelet, 33, []Argument{gate("A=true, SidecarContainers = False")}, []string{"kubelet accepts only SidecarContainers=true"}},
		"the last value wins":        {Kubelet, 33, []Argument{gate("SidecarContainers=false"), gate("SidecarContainers=true")}, nil},
		"a variable":                 {Kubelet, 33, []Argument{gate("SidecarContainers=${ON}")}, nil},
		"a removed gate":             {APIServer, 32, []Argument{gate("kube:ValidatingAdmissionPolicy=true")}, []string{"kube-apiserver has no feature gate ValidatingAdmissionPolicy since v1.32"}},
		"emulation lifts only locks": {
			APIServer, 33,
			[]Argument{gate("SidecarContainers=false,ValidatingAdmissionPolicy=true"), {"emulated-version", "1.32"}},
			[]string{"kube-apiserver has no feature gate ValidatingAdmissionPolicy since v1.32"},
		},
		"kubeadm enforces no lock": {Kubeadm, 32, []Argument{{"EtcdLearnerMode", "false"}}, nil},
		"kubeadm's own gate":       {Kubeadm, 33, []Argument{{"EtcdLearnerMode", "true"}}, []string{"kubeadm has no feature gate EtcdLearnerMode since v1.33"}},
	} {
		var got []string
		for _, c := range Conflicts(v.component, v.arguments, v.minor) {
			got = append(got, c.String())
			assert.NotEmpty(t, c.Instead, name)
		}
		assert.Equal(t, v.want, got, name)
	}
}

func TestRowsAreWithinTheCoveredMinors(t *testing.T) {
	for _, rows := range []table{flags(), gates()} {
		for k, r := range rows {
			for _, minor := range []int{r.locked, r.removed} {
				assert.True(t, minor == 0 || minor >= Oldest && minor <= Newest, "%v", k)
			}
			assert.True(t, r.removed == 0 || r.locked < r.removed, "%v", k)
		}
	}
}
