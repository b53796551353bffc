package main

import (
	"path/filepath"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// writeRoles writes the RBAC roles that the commands need.
func writeRoles(dir string) error {
	roles, err := source.Roles()
	if err != nil {
		return err
	}
	for name, text := range roles {
		if err := writeIfChanged(filepath.Join(dir, name), text); err != nil {
			return err
		}
	}
	return nil
}
