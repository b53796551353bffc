// Command registry serves CNCF Distribution's OCI registry on a free loopback port,
// which it prints, until its standard input closes. Distribution's own command would
// also compile every cloud storage driver.
package main

import (
	"context"
	"fmt"
	"io"
	"net/http/httptest"
	"os"

	"github.com/distribution/distribution/v3/configuration"
	"github.com/distribution/distribution/v3/registry/handlers"
	_ "github.com/distribution/distribution/v3/registry/storage/driver/inmemory"
)

func main() {
	config := &configuration.Configuration{Storage: configuration.Storage{"inmemory": nil}}
	config.Tags.MaxTags = 1000
	server := httptest.NewServer(handlers.NewApp(context.Background(), config))
	defer server.Close()
	fmt.Println(server.URL)
	_, _ = io.Copy(io.Discard, os.Stdin)
}
