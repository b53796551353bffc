package workloadcluster

import (
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
)

func TestHasAttached(t *testing.T) {
	sources := map[corev1.UniqueVolumeName]corev1.PersistentVolumeSource{
		"ebs.csi.aws.com^vol-1": {CSI: &corev1.CSIPersistentVolumeSource{Driver: "ebs.csi.aws.com", VolumeHandle: "vol-1"}},
		"ebs.csi.aws.com^vol-2": {AWSElasticBlockStore: &corev1.AWSElasticBlockStoreVolumeSource{VolumeID: "aws://us-east-1a/vol-2"}},

		"disk.csi.azure.com^/subscriptions/s/disks/logs":    {AzureDisk: &corev1.AzureDiskVolumeSource{DataDiskURI: "/subscriptions/s/disks/logs"}},
		"cinder.csi.openstack.org^7f3a":                     {Cinder: &corev1.CinderPersistentVolumeSource{VolumeID: "7f3a"}},
		"pd.csi.storage.gke.io^projects/p/zones/z/disks/db": {GCEPersistentDisk: &corev1.GCEPersistentDiskVolumeSource{PDName: "db"}},
		"csi.vsphere.vmware.com^[store] kubevols/db.vmdk":   {VsphereVolume: &corev1.VsphereVirtualDiskVolumeSource{VolumePath: "[store] kubevols/db.vmdk"}},
	}

	for attached := range sources {
		n := &Node{attached: []corev1.AttachedVolume{{Name: "kubernetes.io/csi/" + attached}}}
		assert.False(t, n.HasAttached(trimVolume(&corev1.PersistentVolume{})))

		for name, source := range sources {
			volume := trimVolume(&corev1.PersistentVolume{Spec: corev1.PersistentVolumeSpec{PersistentVolumeSource: source}})
			assert.Equal(t, name == attached, n.HasAttached(volume), "%s on a Node with %s", name, attached)
		}
	}
}
