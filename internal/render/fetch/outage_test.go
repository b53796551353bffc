package fetch

import (
	"crypto/tls"
	"crypto/x509"
	"net"
	"net/http"
	"net/url"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestRefusedConnectionIsAnOutage(t *testing.T) {
	isolate(t)
	s := serve(t, http.NotFound)
	s.Close()

	for name, err := range map[string]error{
		"chart":    chartError(t, online(s), s.URL, "1.x"),
		"registry": chartError(t, online(s), "oci://"+s.Listener.Addr().String()+"/charts", "1.x"),
		"git":      revisionError(t, online(s), s.URL+"/fleet.git", "main"),
	} {
		assert.True(t, IsOutage(err), "%s: %v", name, err)
	}
}

func TestErrorOfDNSOrTLSIsNoOutage(t *testing.T) {
	for name, cause := range map[string]error{
		"unknown host":          &net.DNSError{IsNotFound: true},
		"resolver times out":    &net.DNSError{IsTimeout: true},
		"resolver refuses":      &net.DNSError{UnwrapErr: syscall.ECONNREFUSED},
		"untrusted certificate": &tls.CertificateVerificationError{Err: x509.UnknownAuthorityError{}},
	} {
		t.Run(name, func(t *testing.T) {
			w, err := new(Outages).startWatchdog(t.Context(), &url.URL{Scheme: "https", Host: "charts.invalid"})
			require.NoError(t, err)
			defer w.stop()

			assert.False(t, IsOutage(w.classify(&net.OpError{Op: "dial", Err: cause})))
		})
	}
	assert.NotRegexp(t, gitOutage, "fatal: unable to access: Could not resolve host: git.invalid")
	assert.NotRegexp(t, gitOutage, "fatal: unable to access: SSL certificate problem: self-signed certificate")
}
