package live

import (
	"context"
	"net/http"
	"time"

	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/client-go/rest"
)

// ClockOffset returns how far the API server's clock is ahead of the local one. It is zero if the
// server's Date header, which has whole seconds, shows no difference.
func ClockOffset(ctx context.Context, flags *genericclioptions.ConfigFlags) (time.Duration, error) {
	config, err := flags.ToRESTConfig()
	if err != nil {
		return 0, err
	}
	client, err := rest.HTTPClientFor(config)
	if err != nil {
		return 0, err
	}
	server, _, err := rest.DefaultServerUrlFor(config)
	if err != nil {
		return 0, err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, server.JoinPath("version").String(), http.NoBody)
	if err != nil {
		return 0, err
	}

	sent := time.Now()
	response, err := client.Do(request)
	if err != nil {
		return 0, err
	}
	received := time.Now()
	_ = response.Body.Close() // Any answer has the header, even a refusal.

	date, err := http.ParseTime(response.Header.Get("Date"))
	if err != nil || date.After(sent.Add(-time.Second)) && !date.After(received) {
		return 0, err
	}
	return date.Sub(received), nil
}
