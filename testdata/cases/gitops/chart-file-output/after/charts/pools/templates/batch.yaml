{{ .Files.Get "files/batch.yaml" }}
