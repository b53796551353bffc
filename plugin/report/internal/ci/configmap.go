package ci

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"strconv"

	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/explain"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/printer"
)

// ConfigMapKey is where a ConfigMap has the report, as JSON in gzip.
const ConfigMapKey = "report.json.gz"

// ReportLabel of a ConfigMap with a report names the command.
const ReportLabel = "rollout-pin.dev/report"

// maxConfigMap is what the API server takes, less some room for the rest.
const maxConfigMap = 1<<20 - 1<<12

// ConfigMap writes a ConfigMap that holds the report for "report merge".
func ConfigMap(w io.Writer, doc document.Document, c document.Context) error {
	var zipped bytes.Buffer
	z := gzip.NewWriter(&zipped)
	if err := printer.WriteJSON(z, doc, c); err != nil {
		return err
	}
	if err := z.Close(); err != nil {
		return err
	}
	if zipped.Len() > maxConfigMap {
		return fmt.Errorf("the report has %d bytes in gzip and a ConfigMap holds %d: use more shards", zipped.Len(), maxConfigMap)
	}
	var owners []fields
	if c.Owner.UID != "" {
		owners = []fields{{"apiVersion": "batch/v1", "kind": "Job", "name": c.Owner.Name, "uid": c.Owner.UID}}
	}
	data, err := yaml.Marshal(fields{
		"apiVersion": "v1", "kind": "ConfigMap", "binaryData": map[string][]byte{ConfigMapKey: zipped.Bytes()},
		"metadata": fields{"name": policyName(doc.Command()) + shardSuffix(doc), "labels": managed(doc.Command()), "ownerReferences": owners}.known(),
	})
	if err != nil {
		return fmt.Errorf("encode report: %w", err)
	}
	_, err = w.Write(data)
	return err
}

// shardSuffix tells the objects of shards apart.
func shardSuffix(doc document.Document) string {
	if d, ok := doc.(*explain.Explain); ok && d.Shard != nil {
		return "-" + strconv.Itoa(d.Shard.Index)
	}
	return ""
}
