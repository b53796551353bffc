package table

import (
	"bytes"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

func TestCRLFLosesNothing(t *testing.T) {
	text, err := Files.ReadFile("data/aws.yaml")
	require.NoError(t, err)

	got, err := load(fstest.MapFS{"data/aws.yaml": {Data: bytes.ReplaceAll(text, []byte("\n"), []byte("\r\n"))}})
	require.NoError(t, err)
	require.Equal(t, CloudOf("aws_instance"), got["aws"])
}

func TestTableWithoutCloudsIsAnError(t *testing.T) {
	_, err := load(fstest.MapFS{"data/aws.yaml": {Data: []byte("provider: aws\n")}})
	require.ErrorContains(t, err, "has no entries")
}
