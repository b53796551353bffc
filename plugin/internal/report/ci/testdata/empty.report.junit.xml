<?xml version="1.0" encoding="UTF-8"?>
<testsuites tests="1">
	<testsuite name="rollout-pin check" tests="1" failures="0" errors="0" id="0" time="0.000">
		<testcase name="check ran" classname="rollout-pin" time="0.000"></testcase>
	</testsuite>
</testsuites>
