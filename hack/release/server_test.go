package main

import (
	"net/http"
	"net/http/httptest"
	"path"
	"path/filepath"
	"sync"
)

func fileServer(dir string) http.Handler { return http.FileServer(http.Dir(dir)) }

const forkImage = "registry.example.com/acme/gate"

// fork returns the URL of another owner's repository, which serves the shared release as GitHub would.
func fork() string { return forkServer().URL + "/acme/gate" }

var forkServer = sync.OnceValue(func() *httptest.Server { return httptest.NewServer(forkFiles) })

var forkFiles = http.NewServeMux()

func publish(dir string) {
	for _, folder := range []string{"download/v0.1.0", "latest/download"} {
		forkFiles.HandleFunc("/acme/gate/releases/"+folder+"/", func(w http.ResponseWriter, r *http.Request) {
			http.ServeFile(w, r, filepath.Join(dir, path.Base(r.URL.Path)))
		})
	}
}
