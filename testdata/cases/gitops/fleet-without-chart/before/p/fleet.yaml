helm: {releaseName: x, takeOwnership: true}
