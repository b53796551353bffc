install-driver 535
