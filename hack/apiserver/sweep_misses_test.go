package apiserver

func knownMiss(mode schemaSource, tr trial) (string, bool) { return "unknown", false }
