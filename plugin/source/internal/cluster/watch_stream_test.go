package cluster

import (
	"encoding/json"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// A server whose cache is not ready accepts a watch, and sends 429 as its only event.
func TestThrottlingByEventsEndsTheWatch(t *testing.T) {
	const (
		throttled = `{"type": "ERROR", "object": {"status": "Failure", "reason": "TooManyRequests", "code": 429}}`
		bookmark  = `{"type": "BOOKMARK", "object": {"metadata": {"resourceVersion": "7"}}}`
	)
	synctest.Test(t, func(t *testing.T) {
		s := &watchStream{}
		receive := func(event string) {
			d := &eventDecoder{cluster: &Cluster{}, stream: s, json: json.NewDecoder(strings.NewReader(event))}
			_, _, err := d.Decode()
			require.NoError(t, err)
		}
		renew := func(version string) error {
			_, err := (&watchOpener{stream: s}).next(t.Context(), metav1.ListOptions{ResourceVersion: version})
			return err
		}

		receive(throttled)
		require.ErrorIs(t, renew(anyVersion), errThrottled, "there is no version to resume at")

		time.Sleep(maxThrottleTime)
		receive(throttled)
		require.ErrorIs(t, renew("7"), errThrottled)

		receive(bookmark)
		require.Nil(t, s.throttledSince.Load())
	})
}

func TestThrottledKindsAreNamed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &watchStream{}
		w := &Watch{roundStart: time.Now(), cache: &watchCache{streams: map[streamKey]*watchStream{{resource: "events"}: s, {resource: "nodes"}: {}}}}
		s.recordServerError(apierrors.NewTooManyRequests("", 0))
		require.Empty(t, w.Throttled(0), "this round has listed the objects")

		time.Sleep(time.Second)
		w.roundStart = time.Now()
		require.Equal(t, []string{"events"}, w.Throttled(0))
		require.Empty(t, w.Throttled(time.Minute))

		s.recordServerError(nil)
		require.Empty(t, w.Throttled(0))
	})
}
