package workloadcluster

import (
	"path"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// Volume is a PersistentVolume.
type Volume struct {
	Name string
	// NodeAffinity is nil if every Node can use the volume.
	NodeAffinity *corev1.NodeSelector
	// handle is the suffix of the name under which a Node lists the volume as attached.
	handle string
}

// HasAttached reports whether the Node's status lists the volume.
func (n *Node) HasAttached(volume *Volume) bool {
	for _, attached := range n.attached {
		if volume.handle != "" && strings.HasSuffix(string(attached.Name), volume.handle) {
			return true
		}
	}
	return false
}

func trimVolume(volume *corev1.PersistentVolume) *Volume {
	v := &Volume{Name: volume.Name, handle: handleOf(&volume.Spec.PersistentVolumeSource)}
	if volume.Spec.NodeAffinity != nil {
		v.NodeAffinity = volume.Spec.NodeAffinity.Required
	}
	return v
}

// handleOf returns the handle of a CSI volume, or of an in-tree disk that a CSI driver attaches.
func handleOf(source *corev1.PersistentVolumeSource) string {
	switch {
	case source.CSI != nil:
		return source.CSI.Driver + "^" + source.CSI.VolumeHandle
	case source.AWSElasticBlockStore != nil:
		return path.Base(source.AWSElasticBlockStore.VolumeID)
	case source.AzureDisk != nil:
		return source.AzureDisk.DataDiskURI
	case source.Cinder != nil:
		return source.Cinder.VolumeID
	case source.GCEPersistentDisk != nil:
		return "/" + source.GCEPersistentDisk.PDName
	case source.VsphereVolume != nil:
		return source.VsphereVolume.VolumePath
	}
	return ""
}
