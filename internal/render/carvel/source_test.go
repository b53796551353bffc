package carvel

import (
	"archive/zip"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOnlyTheTextOfAnArchiveIsCode(t *testing.T) {
	const template = "#@ load(\"@ytt:data\", \"data\")\nkind: MachineDeployment\nreplicas: #@ data.values.size\n"
	binary := make([]byte, 1<<20)
	_, err := rand.NewChaCha8([32]byte{}).Read(binary)
	require.NoError(t, err)

	var archive strings.Builder
	packer := zip.NewWriter(&archive)
	for name, content := range map[string][]byte{"layer.so": binary, "pool.yaml": []byte(template)} {
		file, err := packer.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Store})
		require.NoError(t, err)
		_, err = file.Write(content)
		require.NoError(t, err)
	}
	require.NoError(t, packer.Close())

	code := newSource("bundle.zip", archive.String()).code
	assert.Contains(t, code, template)
	assert.Less(t, len(code), len(binary)/1000)
}
