{{ tpl (.Files.Get "files/batch.yaml") . }}
