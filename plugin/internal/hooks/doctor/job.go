package doctor

import (
	"context"
	"errors"
	"fmt"
	"path"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
)

// checkJob looks for arguments that disarm the Job, and for what keeps its pod from starting.
func (e *examination) checkJob(ctx context.Context) error {
	disarmed := func(flag string) {
		e.problem("it has "+flag+", so it lets rollouts through", "remove that argument from hook/job.yaml")
	}
	switch {
	case e.enabled("--report-only", false):
		disarmed("--report-only")
	case e.pod.Flag("--fail-on") == "never":
		disarmed("--fail-on=never")
	case !e.enabled("--no-rollout", true) && !e.enabled("--require-approval", false):
		disarmed("--no-rollout=false")
	}
	if e.Job.Spec.TTLSecondsAfterFinished != nil {
		e.problem("it has ttlSecondsAfterFinished, so its result can be deleted before it is read", "remove that field from hook/job.yaml")
	}
	for _, ref := range e.pod.Spec.ImagePullSecrets {
		_, err := e.Kube.CoreV1().Secrets(e.Job.Namespace).Get(ctx, ref.Name, metav1.GetOptions{})
		if apierrors.IsNotFound(err) {
			e.problem(fmt.Sprintf("the image pull Secret %s/%s does not exist", e.Job.Namespace, ref.Name), "create it with kubectl create secret docker-registry")
		} else if err != nil {
			return err
		}
	}
	return e.checkImage(ctx)
}

func (e *examination) checkImage(ctx context.Context) error {
	pods, err := e.Kube.CoreV1().Pods(e.Job.Namespace).List(ctx, metav1.ListOptions{LabelSelector: install.JobLabel + "=" + e.pod.Labels[install.JobLabel]})
	if err != nil {
		return err
	}
	for _, pod := range pods.Items {
		for _, container := range pod.Status.ContainerStatuses {
			if waiting := container.State.Waiting; waiting != nil && slices.Contains([]string{"ErrImagePull", "ImagePullBackOff", "InvalidImageName"}, waiting.Reason) {
				e.problem(fmt.Sprintf("pod %s cannot pull %s (%s), which blocks every sync", pod.Name, container.Image, waiting.Reason),
					"correct --image, or "+e.regenerate("--image-pull-secret NAME"))
				return nil
			}
		}
	}
	return nil
}

// mount is the key of a Secret or ConfigMap that the Job sees as a file.
type mount struct {
	kind, namespace, name, key string
	content                    []byte
}

func (m mount) String() string {
	return fmt.Sprintf("key %s of %s %s/%s", m.key, m.kind, m.namespace, m.name)
}

// mounted returns a file of the Job. Its content is empty if the object or key is missing.
func (e *examination) mounted(ctx context.Context, file string) (mount, error) {
	m := mount{namespace: e.Job.Namespace, key: path.Base(file)}
	switch volume := e.volumeAt(path.Dir(file)); {
	case volume.Secret != nil && len(volume.Secret.Items) == 0:
		m.kind, m.name = "Secret", volume.Secret.SecretName
		secret, err := e.Kube.CoreV1().Secrets(m.namespace).Get(ctx, m.name, metav1.GetOptions{})
		if apierrors.IsNotFound(err) {
			return m, nil
		} else if err != nil {
			return m, err
		}
		m.content = secret.Data[m.key]
		return m, nil
	case volume.ConfigMap != nil && len(volume.ConfigMap.Items) == 0:
		m.kind, m.name = "ConfigMap", volume.ConfigMap.Name
		text, err := e.ConfigMapValue(ctx, m.namespace, m.name, m.key)
		m.content = []byte(text)
		return m, err
	}
	// The path is left out, in case it is the token itself.
	return m, errors.New("the Job does not read this from a whole Secret or ConfigMap volume")
}

func (e *examination) volumeAt(dir string) corev1.Volume {
	for _, container := range e.pod.Spec.Containers {
		for _, volumeMount := range container.VolumeMounts {
			i := slices.IndexFunc(e.pod.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == volumeMount.Name })
			if i >= 0 && path.Clean(volumeMount.MountPath) == dir {
				return e.pod.Spec.Volumes[i]
			}
		}
	}
	return corev1.Volume{}
}
