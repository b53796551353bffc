package ci

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"strconv"

	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/printer"
)

// ConfigMapKey is the key under which a ConfigMap stores the report, as gzipped JSON.
const ConfigMapKey = "report.json.gz"

// ReportLabel is the label of a stored report. Its value names the command.
const ReportLabel = "rollout-pin.dev/report"

// maxConfigMap is the API server's limit in bytes, less some room for metadata.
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
	var owners []jsonObject
	if c.Owner.UID != "" {
		owners = []jsonObject{{"apiVersion": "batch/v1", "kind": "Job", "name": c.Owner.Name, "uid": c.Owner.UID}}
	}
	data, err := yaml.Marshal(jsonObject{
		"apiVersion": "v1", "kind": "ConfigMap", "binaryData": map[string][]byte{ConfigMapKey: zipped.Bytes()},
		"metadata": jsonObject{"name": policyReportName(doc.Command()) + shardSuffix(doc), "labels": reportLabels(doc.Command()), "ownerReferences": owners}.withoutEmpty(),
	})
	if err != nil {
		return fmt.Errorf("encode report: %w", err)
	}
	_, err = w.Write(data)
	return err
}

// shardSuffix returns a suffix such as "-3" that gives each shard's report its own name.
func shardSuffix(doc document.Document) string {
	if d, ok := doc.(*explain.Explain); ok && d.Shard != nil {
		return "-" + strconv.Itoa(d.Shard.Index)
	}
	return ""
}
