package main

import (
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"time"
)

const workloadNodes = 1_000

func (s suite) workloadWorks() []work {
	large := &workloadCluster{suite: s, nodes: workloadNodes}
	small := &workloadCluster{suite: s, nodes: workloadNodes / 10}
	return []work{
		{
			id: "workload", name: "`check --workload` with a context; `kubectl get pods -A -o json`",
			ours: large.forecast(), peer: large.kubectl(), ratio: 0.15, limits: map[string]float64{inAll: 300},
		},
		{
			id: "workload/scale", name: "the same; a tenth of that cluster",
			ours: large.forecast(), peer: small.forecast(), ratio: 12,
		},
	}
}

// workloadCluster is a real API server with Nodes, Pods and budgets.
type workloadCluster struct {
	suite
	nodes int
	api   *apiServer
}

func (w *workloadCluster) forecast() command {
	c := w.plugin("check", "-f", w.poolsFile("after"), "--base", w.poolsFile("before"), "--workload", "shop=context:bench")
	c.exits = []int{1} // only a blocked drain fails this change
	c.prepare = w.start
	c.cleanup = func() error { return w.api.stop() }
	c.drive = w.run
	return c
}

// kubectl uses the server of the forecast that it is compared with.
func (w *workloadCluster) kubectl() command {
	c := w.command(filepath.Join(w.kube, "kubectl"), "get", "pods", "-A", "-o", "json")
	c.exits = []int{0}
	c.drive = w.run
	return c
}

func (w *workloadCluster) poolsFile(side string) string {
	return filepath.Join(w.dir, fmt.Sprintf("workload-%d-%s.yaml", w.nodes, side))
}

func (w *workloadCluster) start() error {
	err := errors.Join(
		writeFile(w.poolsFile("before"), workloadPools(w.nodes, "v1.34.1")),
		writeFile(w.poolsFile("after"), workloadPools(w.nodes, "v1.34.2")))
	if err != nil {
		return err
	}

	w.api, err = startAPIServer(w.kube, workloadObjects(w.nodes))
	return err
}

// run samples the memory, since a child's Maxrss would include the objects that this program has generated.
func (w *workloadCluster) run(cmd *exec.Cmd) (sample, error) {
	cmd.Env = append(cmd.Env, "KUBECONFIG="+w.api.kubeconfig(), "KUBECACHEDIR="+filepath.Join(w.api.dir, "cache"))
	if err := cmd.Start(); err != nil {
		return sample{}, err
	}

	resident := lastPeakMemory(cmd.Process.Pid)
	_ = cmd.Wait() // the caller judges the exit code
	return sample{resident: resident, figures: []figure{{inAll, resident}}}, nil
}

// lastPeakMemory follows a process until it ends.
func lastPeakMemory(pid int) float64 {
	var last float64
	for {
		peak, err := peakMemory(pid)
		if err != nil {
			return last
		}
		last = peak
		time.Sleep(5 * time.Millisecond)
	}
}
