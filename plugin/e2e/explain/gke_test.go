package explain

import (
	"context"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const gkeRefusal = "refuses to get objects of the kind GCPManagedControlPlane"

// serverWithoutGKEAccess holds the EKS pool prod/web, and forbids GKE control planes. The dump, which is
// not added yet, has the Cluster gke with the control plane api.
func serverWithoutGKEAccess(t *testing.T) (s *fakekube.Server, dump string) {
	t.Helper()
	pools := settledPoolsByName(t)
	eks, gke := pools["AWSManagedMachinePool"], pools["GCPManagedControlPlane"]
	eks.hasStatusVersions = true
	s = eks.server(t)
	s.Kinds = append(s.Kinds, gke.servedKind())
	s.Fail = func(resource, _ string, _ *http.Request) int {
		if resource == gke.servedKind().Resource {
			return http.StatusForbidden
		}
		return 0
	}
	return s, strings.NewReplacer("shop", "gke", "web", "api").Replace(gke.dump(t))
}

func TestGKEControlPlaneNeedsNoList(t *testing.T) {
	s := settledPoolsByName(t)["GCPManagedControlPlane"].server(t)
	s.Fail = func(_, _ string, r *http.Request) int {
		if strings.HasSuffix(r.URL.Path, "/gcpmanagedcontrolplanes") {
			return http.StatusForbidden
		}
		return 0
	}
	got := program.RunLive(t, s.Kubeconfig(t, "prod", "east"), "explain", "gcpmanagedcontrolplane/web")
	assert.Contains(t, got.Stdout, "Healthy", got.Stderr)
}

func TestForbiddenGKEControlPlane(t *testing.T) {
	for command, want := range map[string]struct {
		code int
		text string
	}{
		"wait web":                       {program.ExitOK, "Healthy"},
		"wait cluster/shop":              {program.ExitOK, "Healthy"},
		"wait machinepools":              {program.ExitOK, gkeRefusal},
		"wait cluster/gke --timeout 1ms": {waitTimedOut, gkeRefusal},
		"wait api":                       {program.ExitFailed, gkeRefusal},
		"explain web --require-complete": {program.ExitOK, "Healthy"},
		"explain":                        {program.ExitOK, gkeRefusal},
		"explain api":                    {program.ExitFailed, gkeRefusal},
		"explain -n gke-only":            {program.ExitOK, "but the kind GCPManagedControlPlane could not be read"},
		"explain -n gke-only -o json":    {program.ExitOK, "managed-control-planes"},
	} {
		t.Run(command, func(t *testing.T) {
			s, dump := serverWithoutGKEAccess(t)
			s.Add(t, dump)
			s.Add(t, strings.ReplaceAll(dump, "prod", "gke-only"))
			got := program.RunLive(t, s.Kubeconfig(t, "prod", "east"), strings.Fields(command)...)
			t.Log(got.Stdout + got.Stderr)
			assert.Equal(t, want.code, got.Code)
			assert.Contains(t, strings.Join(strings.Fields(got.Stdout+got.Stderr), " "), want.text)
		})
	}
}

func TestWatchContinuesAfterAForbiddenControlPlaneAppears(t *testing.T) {
	ctx, stop := context.WithTimeout(t.Context(), time.Minute)
	defer stop()
	s, dump := serverWithoutGKEAccess(t)
	forbidGKE := s.Fail
	var polls atomic.Int32
	s.Fail = func(resource, namespace string, r *http.Request) int {
		if r.URL.Query().Has("watch") {
			return http.StatusForbidden // Each poll then lists the Clusters.
		}
		if resource == "clusters" {
			switch polls.Add(1) {
			case 2:
				s.Add(t, dump)
			case 4:
				stop()
			}
		}
		return forbidGKE(resource, namespace, r)
	}
	got := program.RunLiveContext(ctx, t, s.Kubeconfig(t, "prod", "east"), "explain", "--watch", "--interval", "1s")
	assert.Regexp(t, "warning: .*"+gkeRefusal+".*grant the verb get", got.Stderr)
}

func TestWaitGivesGKETimeToBeginAnUpgrade(t *testing.T) {
	for name, test := range map[string]struct {
		version, timeout string
		sinceEdit        time.Duration
		wantCode         int
		wantText         string
	}{
		"just after the edit":     {"v1.34.1", "1ms", time.Second, waitTimedOut, "for the provider to start an upgrade"},
		"long after the edit":     {"v1.34.1", "1m", time.Hour, program.ExitOK, "cannot confirm that they run v1.34.1"},
		"no version is requested": {"", "1m", time.Second, program.ExitOK, "Healthy"},
	} {
		t.Run(name, func(t *testing.T) {
			pool := settledPoolsByName(t)["GCPManagedMachinePool"]
			pool.Version, pool.editedAt = test.version, time.Now().UTC().Add(-test.sinceEdit).Truncate(time.Second)
			got := pool.wait(t, test.timeout)
			assert.Equal(t, test.wantCode, got.Code, got.Stdout+got.Stderr)
			assert.Contains(t, got.Stdout+got.Stderr, test.wantText)
		})
	}
}

func TestBrokenManagedPoolIsNotHealthy(t *testing.T) {
	for name, test := range map[string]struct{ kind, condition string }{
		"GKE runs with an error":    {"GCPManagedMachinePool", "GKEMachinePoolReady False GKEMachinePoolError Error"},
		"GKE never ends an update":  {"GCPManagedMachinePool", "GKEMachinePoolUpdating"},
		"GKE's control plane fails": {"GCPManagedControlPlane", "GKEControlPlaneReady False GKEControlPlaneError Error"},
		"the bastion of EKS fails":  {"AWSManagedControlPlane", "BastionHostReady False BastionHostFailed Error"},
	} {
		t.Run(name, func(t *testing.T) {
			pool := settledPoolsByName(t)[test.kind]
			pool.Conditions = []string{"Ready", test.condition}
			health, got := pool.healthAfter(t, ninetyDays)
			assert.Contains(t, []string{"Stuck", "Degraded"}, health, got.Stdout)
			waited := pool.wait(t, "1ms")
			assert.Contains(t, waited.Stdout, "prod/web "+health, waited.Stderr)
		})
	}
}

func TestARefusalOfGKEIsReadFromItsEvents(t *testing.T) {
	s := fakekube.New(t)
	s.Kinds = fixture.ClusterAPIServer(t).Kinds
	s.Kinds = append(s.Kinds, gkePool.Kind, fakekube.Kind{Version: "v1", Resource: "events", Kind: "Event"})
	s.Add(t, fixture.Read(t, casetest.Dir(t, "event-only-a")+"/input.yaml"))

	got := program.RunLive(t, s.Kubeconfig(t, "prod", "east"), "explain", "mp/web", "--now", "2026-09-20T09:45:00Z")
	assert.Contains(t, got.Stdout, "the cloud refused the request", got.Stderr)
	assert.Contains(t, got.Stdout, "deployment/capg-controller-manager")
}
