package main

import (
	"encoding/json"
	"os"
	"path/filepath"
)

// release is an entry of the setting releases.
type release struct {
	Name      string   `json:"name"`
	Namespace string   `json:"namespace"`
	Chart     string   `json:"chart"`
	Values    []string `json:"values"`
}

// declare writes settings with the releases whose values exist before a commit.
func declare(dir, id string, proposed []release) error {
	var usable []release
	for _, r := range proposed {
		if len(r.Values) == 0 {
			continue
		}
		if _, err := git(dir, "cat-file", "-e", id+"^:"+r.Values[0]); err == nil {
			usable = append(usable, r)
		}
	}

	file := filepath.Join(dir, ".rollout-pin.yaml")
	if len(usable) == 0 {
		return os.RemoveAll(file)
	}
	text, err := json.Marshal(map[string][]release{"releases": usable})
	if err != nil {
		return err
	}
	return os.WriteFile(file, text, 0o600)
}
