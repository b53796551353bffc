subnet: {}
