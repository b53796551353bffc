prefix: site
