<?xml version="1.0" encoding="UTF-8"?>
<testsuites tests="11" failures="2" skipped="4">
	<testsuite name="rollout-pin check" tests="11" failures="2" errors="0" id="0" skipped="4" time="0.000">
		<testcase name="check ran" classname="rollout-pin" time="0.000"></testcase>
		<testcase name="pool/bootstrap-rolls aws_autoscaling_group.g" classname="modules/pool/main.tf" time="0.000">
			<failure message="the bootstrap input reaches the launch template and starts an instance refresh" type="error"><![CDATA[error  pool/bootstrap-rolls  modules/pool/main.tf:41:3
  aws_autoscaling_group.g
  the bootstrap input reaches the launch template and starts an instance refresh
  fix: ignore changes of user_data in the refresh
  flow: var.node_bootstrap (modules/pool/variables.tf:3)
     -> local.user_data (modules/pool/locals.tf:2)
     -> aws_launch_template.lt.user_data (line 12)
     -> instance refresh
  see: aws_autoscaling_group.g (pool/unexpected-roll): has the same cause]]></failure>
		</testcase>
		<testcase name="pin/ceiling MachineDeployment/md-0" classname="Cluster team-a/c1" time="0.000">
			<failure message="md-0 is pinned to v1.33.0, which is newer than the topology version v1.32.1, and the webhook refuses a pool that is ahead of its control plane" type="error"><![CDATA[error  pin/ceiling  clusters/team a/c1.yaml:23:18
  Cluster team-a/c1, MachineDeployment/md-0
  md-0 is pinned to v1.33.0, which is newer than the topology version v1.32.1, and the webhook refuses a pool that is ahead of its control plane
  field: spec.topology.workers.machineDeployments[0].version
  fix: lower the pin to v1.32.1, or raise the topology version in a change before this one
  see: clusters/team a/c1.yaml:9:14: Cluster/c1: the topology version]]></failure>
		</testcase>
		<testcase name="pin/max-minor-skew MachineDeployment/md-1" classname="Cluster team-a/c1" time="0.000">
			<skipped message="suppressed by config until 2026-12-31: moves on Friday"><![CDATA[error  pin/max-minor-skew  clusters/team a/c1.yaml:30:18
  Cluster team-a/c1, MachineDeployment/md-1
  md-1 trails by three minor versions
  suppressed: by config until 2026-12-31: moves on Friday]]></skipped>
		</testcase>
		<testcase name="config/suppression-unused ignore[0]" classname="/repo/.rollout-pin.yaml" time="0.000">
			<system-out><![CDATA[warning  config/suppression-unused  /repo/.rollout-pin.yaml:4:3
  ignore[0]
  the entry matched nothing]]></system-out>
		</testcase>
		<testcase name="future/unknown Secret/a|b`c`*d* &lt;img src=x&gt; ]]&gt; %0A::error::x \u001b[2J\u001b]0;t\u0007 \u202egnp \u009b31m \r\n::set-output, @team #1 $x$" classname="Secret Not A Namespace/a|b`c`*d* &lt;img src=x&gt; ]]&gt; %0A::error::x \u001b[2J\u001b]0;t\u0007 \u202egnp \u009b31m \r\n::set-output, @team #1 $x$" time="0.000">
			<system-out><![CDATA[warning  future/unknown  -rf:weird,100%|`.yaml\u001b[0m:1:1
  Secret Not A Namespace/a|b`c`*d* <img src=x> ]]]]><![CDATA[> %0A::error::x \u001b[2J\u001b]0;t\u0007 \u202egnp \u009b31m \r\n::set-output, @team #1 $x$, Secret/a|b`c`*d* <img src=x> ]]]]><![CDATA[> %0A::error::x \u001b[2J\u001b]0;t\u0007 \u202egnp \u009b31m \r\n::set-output, @team #1 $x$
  hostile a|b`c`*d* <img src=x> ]]]]><![CDATA[> %0A::error::x \u001b[2J\u001b]0;t\u0007 \u202egnp \u009b31m \r\n::set-output, @team #1 $x$
  field: data[a|b`c`*d* <img src=x> ]]]]><![CDATA[> %0A::error::x \u001b[2J\u001b]0;t\u0007 \u202egnp \u009b31m \r\n::set-output, @team #1 $x$]
  fix: a|b`c`*d* <img src=x> ]]]]><![CDATA[> %0A::error::x \u001b[2J\u001b]0;t\u0007 \u202egnp \u009b31m \r\n::set-output, @team #1 $x$
  see: a|b`c`*d* <img src=x> ]]]]><![CDATA[> %0A::error::x \u001b[2J\u001b]0;t\u0007 \u202egnp \u009b31m \r\n::set-output, @team #1 $x$]]></system-out>
		</testcase>
		<testcase name="nodepool/paused" classname="NodePool clusters/workers" time="0.000">
			<skipped message="suppressed by annotation: maintenance"><![CDATA[warning  nodepool/paused
  NodePool clusters/workers
  the pool is paused
  suppressed: by annotation: maintenance]]></skipped>
		</testcase>
		<testcase name="topology/class-missing" classname="Cluster team-a/c1" time="0.000">
			<system-out><![CDATA[warning  topology/class-missing
  Cluster team-a/c1
  the class quick-start is assumed to be there, because the base holds no ClusterClass]]></system-out>
		</testcase>
		<testcase name="pin/headroom" classname="Cluster team-a/c1" time="0.000">
			<system-out><![CDATA[info  pin/headroom  clusters/team a/c1.yaml:23
  Cluster team-a/c1
  one more minor version fits before the pin of md-0 blocks the control plane]]></system-out>
		</testcase>
		<testcase name="not evaluated: release-version" classname="rollout-pin" time="0.000">
			<skipped message="the release image has a digest only: a|b`c`*d* &lt;img src=x&gt; ]]&gt; %0A::error::x \u001b[2J\u001b]0;t\u0007 \u202egnp \u009b31m \r\n::set-output, @team #1 $x$"></skipped>
		</testcase>
		<testcase name="not evaluated: cluster-stability" classname="Cluster team-a/c1" time="0.000">
			<skipped message="the base has no status"><![CDATA[compare with --base live]]></skipped>
		</testcase>
	</testsuite>
</testsuites>
