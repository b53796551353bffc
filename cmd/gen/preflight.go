package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

// writePreflightExamples runs `preflight init` in the example folders below dir. It changes the working
// directory.
func writePreflightExamples(dir string) error {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return err
	}
	for controller, flags := range map[string]string{
		"flux":   "--kustomization flux-system/clusters --source GitRepository/flux-system",
		"argocd": "--application clusters --namespace clusters",
	} {
		if err := os.Chdir(filepath.Join(dir, controller)); err != nil {
			return err
		}
		command := "rollout-pin preflight init " + controller + " --offline --overwrite --image registry.example.com/rollout-pin:v0.1.0 " + flags
		if plugin.Main(context.Background(), strings.Fields(command), nil, io.Discard, os.Stderr) != 0 {
			return fmt.Errorf("%s failed", command)
		}
	}
	return nil
}
