#!/usr/bin/env python3
"""The Helm chart, with a real Kubernetes API server.

The server has no nodes, so the test reports the result of the migration.
"""

import datetime
import json
import os
import re
import shutil
import subprocess
import tempfile
import textwrap
import unittest

from cluster import Kubernetes, programs
from conda import installed
from harness import BUILD, SOURCE, wait_for
from openbao import OpenBao, program as bao_program
from package_fixture import cached, container_blocks, run, settings_in_docs

CHART = f"{SOURCE}/packaging/helm/secret-broker"
HELM = installed(f"{BUILD}/tests", "helm-4.2.0", "kubernetes-helm=4.2.0")

SERVER = {
    "image": "registry.example.org/secret-broker:1",
    "server": {"secretName": "broker", "tlsSecretName": "broker-tls", "settings": {"SB_KMS_BACKEND": "vault-transit"}},
    "migration": {"secretName": "broker-owner"},
}
AGENT = {
    "image": "registry.example.org/secret-broker@sha256:" + 64 * "0",
    "server": {"enabled": False},
    "agent": {"enabled": True, "secretName": "agent", "settings": {"SB_CP_ENDPOINT": "https://broker.example.org"}},
}
EVERYTHING = {
    "image": "registry.example.org:5000/secret-broker:1",
    "imagePullSecrets": ["registry"],
    "scheduling": {"nodeSelector": {"pool": "tools"}, "tolerations": [{"key": "tools", "operator": "Exists"}],
                   "affinity": {"podAntiAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [
                       {"weight": 1, "podAffinityTerm": {"topologyKey": "zone", "labelSelector": {"matchLabels": {"a": "b"}}}}]}},
                   "priorityClassName": "high"},
    "server": {"replicas": 3, "secretName": "broker", "drainSeconds": 40, "resources": {"limits": {"memory": "1Gi"}},
               "settings": {"SB_KMS_BACKEND": "aws-kms", "SB_TLS_TERMINATED": True, "SB_TRUSTED_PROXIES": "10.0.0.0/8",
                            "SB_RATE_LIMIT": 1000000},
               "allowFrom": [{"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "ingress"}}}],
               "serviceAccountAnnotations": {"eks.amazonaws.com/role-arn": "arn:aws:iam::111122223333:role/broker"}},
    "migration": {"secretName": "pg-app", "secretKey": "uri", "appRole": "broker"},
    "ingress": {"host": "broker.example.org", "className": "nginx", "annotations": {"example.org/a": "b"}, "tlsSecretName": "public"},
    "serviceMonitor": {"enabled": True, "labels": {"release": "prometheus"}, "tlsConfig": {"serverName": "broker.example.org"}},
    "agent": {"enabled": True, "secretName": "agent", "settings": {"SB_CP_ENDPOINT": "https://broker.example.org", "SB_CLUSTER_NAME": "eu"},
              "kubernetes": {"namespaces": ["shop"], "rights": ["get", "patch", "create"]},
              "serviceAccountAnnotations": {"eks.amazonaws.com/role-arn": "arn:aws:iam::111122223333:role/agent"}},
}
KEY_FILE = {**SERVER, "agent": EVERYTHING["agent"], "server": {**SERVER["server"], "settings": {
    "SB_KMS_BACKEND": "local", "SB_WRAP_MASTER_KEY_FILE": "/etc/secret-broker/master-key-2",
    "SB_WRAP_MASTER_KEY_PREVIOUS_FILE": "/etc/secret-broker/master-key-1"}}}
POD = {"podLabels": {"part": "own", "app.kubernetes.io/name": "another"}, "podAnnotations": {"example.org/part": "own"},
       "extraVolumes": [{"name": "ca", "configMap": {"name": "company-ca"}}], "extraVolumeMounts": [{"name": "ca", "mountPath": "/ca"}]}
HELPER = {"image": "registry.example.org/helper:1", "securityContext": {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}}}
HELPERS = {"initContainers": [{"name": "before", **HELPER}], "extraContainers": [{"name": "beside", **HELPER}]}
PROXY = {"SB_OUTBOUND_PROXY": "http://proxy.example.org:3128", "SB_OUTBOUND_NO_PROXY": "corp.example.org,10.0.0.0/8"}
# The values that other charts take. Those above are also values of version 0.3.0.
USUAL = {
    "image": {"repository": "registry.example.org/secret-broker", "tag": "7", "pullPolicy": "Always"},
    "imagePullSecrets": [{"name": "registry"}],
    "fullnameOverride": "sb",
    "commonLabels": {"team": "platform"},
    "podLabels": {"part": "all", "mesh": "true"},
    "podAnnotations": {"example.org/part": "all", "example.org/reload": "true"},
    "podSecurityContext": {"runAsUser": None, "runAsGroup": "", "fsGroup": ""},
    "securityContext": {"readOnlyRootFilesystem": False},
    "server": {**SERVER["server"], **POD, **HELPERS, "serviceAccount": {"create": False, "name": "ours", "automount": True},
               "settings": {"SB_KMS_BACKEND": "pkcs11", "SB_TRUSTED_PROXIES": "10.0.0.0/8", **PROXY}},
    "service": {"type": "LoadBalancer", "annotations": {"example.org/internal": "true"}, "loadBalancerSourceRanges": ["10.0.0.0/8"]},
    "migration": {**SERVER["migration"], **POD, "initContainers": HELPERS["initContainers"], "serviceAccount": {"name": "ours"}},
    "httpRoute": {"enabled": True, "parentRefs": [{"name": "public", "sectionName": "https"}], "hostnames": ["broker.example.org"]},
    "serviceMonitor": EVERYTHING["serviceMonitor"],
    "agent": {**EVERYTHING["agent"], **POD, **HELPERS, "serviceAccount": {"create": False, "name": "agents"}, "shutdownSeconds": 100,
              "podMonitor": {"enabled": True, "allowFrom": EVERYTHING["server"]["allowFrom"]},
              "settings": {**EVERYTHING["agent"]["settings"], **PROXY}},
}
ON_AKS = {**AGENT, "agent": {**AGENT["agent"], "serviceAccountAnnotations": {"azure.workload.identity/client-id": "4711"},
                             "settings": {**AGENT["agent"]["settings"], "SB_AZURE_VAULT_URL": "https://shop.vault.azure.net"}}}
ON_GKE = {**AGENT, "agent": {**AGENT["agent"], "serviceAccountAnnotations": {"iam.gke.io/gcp-service-account": "agent@example.org"},
                             "settings": {**AGENT["agent"]["settings"], "SB_GCP_PROJECT": "shop-prod", "SB_GCP_METADATA": True}}}
# The commit of version 0.3.0.
RELEASED = "1518a748"


def schema_of(shape):
    """Returns the schema for a dictionary, a list with one shape, or the name of a type."""
    if isinstance(shape, dict):
        return {"type": "object", "properties": {name: schema_of(member) for name, member in shape.items()}}
    if isinstance(shape, list):
        return {"type": "array", "items": schema_of(shape[0])}
    return {"type": "object", "additionalProperties": {"type": "string"}} if shape == "labels" else {"type": shape}


def custom_resource(group, kind, plural, spec):
    return {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
            "metadata": {"name": f"{plural}.{group}", "annotations": {"api-approved.kubernetes.io": "unapproved, for a test"}},
            "spec": {"group": group, "scope": "Namespaced", "names": {"kind": kind, "plural": plural},
                     "versions": [{"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema_of({"spec": spec})}}]}}


# The parts of the schemas of the Prometheus Operator and the Gateway API that the chart uses.
CUSTOM_RESOURCES = [
    custom_resource("monitoring.coreos.com", "ServiceMonitor", "servicemonitors", {
        "jobLabel": "string", "selector": {"matchLabels": "labels"},
        "endpoints": [{"port": "string", "scheme": "string", "tlsConfig": {"serverName": "string"}}]}),
    custom_resource("monitoring.coreos.com", "PodMonitor", "podmonitors", {
        "selector": {"matchLabels": "labels"}, "podMetricsEndpoints": [{"port": "string"}]}),
    custom_resource("gateway.networking.k8s.io", "HTTPRoute", "httproutes", {
        "parentRefs": [{"name": "string", "namespace": "string", "sectionName": "string"}], "hostnames": ["string"],
        "rules": [{"backendRefs": [{"name": "string", "port": "integer"}], "timeouts": {"request": "string"}}]}),
    custom_resource("gateway.networking.k8s.io", "BackendTLSPolicy", "backendtlspolicies", {
        "targetRefs": [{"group": "string", "kind": "string", "name": "string", "sectionName": "string"}],
        "validation": {"hostname": "string", "wellKnownCACertificates": "string",
                       "caCertificateRefs": [{"group": "string", "kind": "string", "name": "string"}]}}),
]


def pod_of(workload):
    return workload if workload["kind"] == "Pod" else workload["spec"]["template"]


def environment_of(workload):
    return {entry["name"]: entry["value"] for entry in pod_of(workload)["spec"]["containers"][0]["env"]}


def changed(values, path, value):
    """Returns a copy of the values with another value at "one.two"."""
    copy = json.loads(json.dumps(values))
    *parents, last = path.split("/")
    place = copy
    for name in parents:
        place = place.setdefault(name, {})
    place[last] = value
    return copy


class Chart(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.place = tempfile.TemporaryDirectory(prefix="chart-")
        cls.addClassCleanup(cls.place.cleanup)
        cls.cluster = Kubernetes(programs(f"{BUILD}/tests"), cls.place.name)
        cls.addClassCleanup(cls.cluster.stop)
        for namespace in ("broker", "shop"):
            cls.cluster.kubectl("create", "namespace", namespace)
        cls.cluster.kubectl("config", "set-context", "test", "--namespace", "broker")
        # The API server then warns of every pod with more rights than this standard allows.
        cls.cluster.kubectl("label", "namespace", "broker", "pod-security.kubernetes.io/warn=restricted")
        cls.cluster.kubectl("create", "--filename", "-", given=json.dumps({"apiVersion": "v1", "kind": "List", "items": CUSTOM_RESOURCES}))
        cls.cluster.kubectl("wait", "--for", "condition=Established", "crd", "--all")

    def helm_command(self, values, *arguments):
        file = f"{self.place.name}/{self.id()}.json"
        with open(file, "w", encoding="utf-8") as text:
            json.dump(values, text)
        return [f"{HELM}/helm", *arguments, "--values", file]

    def environment(self):
        return {**os.environ, "KUBECONFIG": self.cluster.admin, "HOME": self.place.name,
                **{f"HELM_{name}_HOME": f"{self.place.name}/helm" for name in ("CACHE", "CONFIG", "DATA")}}

    def helm(self, values, *arguments):
        return subprocess.run(self.helm_command(values, *arguments), env=self.environment(), capture_output=True, text=True, check=False)

    def rendered(self, values, release="trial", chart=CHART):
        done = self.helm(values, "template", release, chart, "--skip-tests")
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def objects(self, values, chart=CHART):
        """Returns the rendered objects by kind and name."""
        listed = self.cluster.kubectl("create", "--dry-run=client", "--output", "json", "--filename", "-",
                                      given=self.rendered(values, chart=chart))
        decoder, at, found = json.JSONDecoder(), 0, {}
        while at < len(listed):
            item, end = decoder.raw_decode(listed, at)
            found[f"{item['kind']}/{item['metadata']['name']}"] = item
            at = end + len(listed[end:]) - len(listed[end:].lstrip())
        return found

    def test_lint_passes(self):
        for values in (SERVER, AGENT, EVERYTHING, USUAL, KEY_FILE):
            done = self.helm(values, "lint", "--strict", CHART)
            self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def accepted(self, objects):
        output = self.cluster.kubectl("create", "--dry-run=server", "--validate=strict", "--filename", "-", given=objects)
        self.assertEqual(output.count("created (server dry run)\n"), objects.count("\nkind: "), output)
        self.assertNotIn("Warning", output)

    def test_the_api_server_accepts_every_object(self):
        for values in (SERVER, AGENT, EVERYTHING, USUAL, KEY_FILE):
            self.accepted(self.rendered(values, "another"))

    def test_versions_with_flux_build_metadata_are_accepted(self):
        # The second is cut after its dot.
        for version in ("0.4.0+1518a748", "0.4.0+" + 42 * "a" + ".b"):
            run(f"{HELM}/helm", "package", CHART, "--version", version, "--destination", self.place.name, env=self.environment())
            self.accepted(self.rendered(EVERYTHING, "another", f"{self.place.name}/secret-broker-{version}.tgz"))

    def test_a_quota_on_namespace_resources_admits_chart_pods(self):
        self.cluster.kubectl("create", "namespace", "limited")
        for account in ("default", "trial-server", "trial-agent"):
            self.cluster.kubectl("--namespace", "limited", "create", "serviceaccount", account)
        hard = {"requests.cpu": "1", "requests.memory": "1Gi", "limits.memory": "1Gi"}
        self.cluster.kubectl("--namespace", "limited", "create", "quota", "all", "--hard", ",".join(map("=".join, hard.items())))
        # This server has no controller that counts.
        self.cluster.kubectl("--namespace", "limited", "patch", "quota", "all", "--subresource", "status", "--type", "merge",
                             "--patch", json.dumps({"status": {"hard": hard, "used": dict.fromkeys(hard, "0")}}))

        def dry_run(spec):
            return self.cluster.call("POST", "/api/v1/namespaces/limited/pods?dryRun=All", {"metadata": {"name": "pod"}, "spec": spec})

        wait_for(lambda: "must specify" in str(dry_run({"containers": [{"name": "a", "image": "a"}]})), "the quota counts")
        objects = self.objects({**SERVER, "agent": AGENT["agent"]})
        for name in ("Deployment/trial-server", "Deployment/trial-agent", "Job/trial-migration"):
            status, response = dry_run(pod_of(objects[name])["spec"])
            self.assertEqual(status, 201, response)

    def test_inclusion_as_subchart_renders_same_objects(self):
        outer = f"{self.place.name}/outer"
        shutil.copytree(CHART, f"{outer}/charts/secret-broker")
        os.makedirs(f"{outer}/templates")
        with open(f"{outer}/Chart.yaml", "w", encoding="utf-8") as file:
            json.dump({"apiVersion": "v2", "name": "outer", "version": "1.0.0",
                       "dependencies": [{"name": "secret-broker", "version": "*", "condition": "secret-broker.enabled"}]}, file)
        with open(f"{outer}/templates/_helpers.tpl", "w", encoding="utf-8") as file:
            for name in ("labels", "selector", "pod", "container", "environment", "probe"):
                file.write(f'{{{{ define "{name}" }}}}outer: chart{{{{ end }}}}')
        for values in (EVERYTHING, changed(USUAL, "podSecurityContext/runAsUser", "")):
            with open(f"{outer}/values.yaml", "w", encoding="utf-8") as file:
                json.dump({"secret-broker": {**values, "enabled": True}}, file)
            self.assertEqual(self.objects({}, outer), self.objects(values))

    def test_the_usual_helm_values_are_applied(self):
        objects = self.objects(USUAL)
        for name, item in objects.items():
            self.assertRegex(name, "/sb-")
            self.assertEqual(item["metadata"]["labels"]["team"], "platform", name)
        self.assertNotIn("ServiceAccount", {item["kind"] for item in objects.values()})
        self.assertEqual(objects["RoleBinding/sb-agent"]["subjects"][0]["name"], "agents")
        for name, account, has_token, more in (("Deployment/sb-server", "ours", True, ["beside"]), ("Job/sb-migration", "ours", False, []),
                                               ("Deployment/sb-agent", "agents", True, ["beside"])):
            with self.subTest(name):
                metadata, pod = (pod_of(objects[name])[part] for part in ("metadata", "spec"))
                container = pod["containers"][0]
                self.assertLessEqual({"team": "platform", "mesh": "true", "part": "own", "app.kubernetes.io/name": "secret-broker"}.items(),
                                     metadata["labels"].items())
                self.assertEqual(metadata["annotations"], {"example.org/part": "own", "example.org/reload": "true"})
                # OpenShift refuses pods that name their IDs.
                self.assertEqual(pod["securityContext"], {"runAsNonRoot": True, "seccompProfile": {"type": "RuntimeDefault"}})
                self.assertEqual(container["securityContext"], {**HELPER["securityContext"], "readOnlyRootFilesystem": False})
                self.assertEqual((pod["serviceAccountName"], pod["automountServiceAccountToken"]), (account, has_token))
                self.assertEqual((container["image"], container["imagePullPolicy"]), ("registry.example.org/secret-broker:7", "Always"))
                self.assertEqual(pod["imagePullSecrets"], [{"name": "registry"}])
                self.assertEqual((pod["volumes"][1:], container["volumeMounts"][1:]), (POD["extraVolumes"], POD["extraVolumeMounts"]))
                self.assertEqual([other["name"] for other in pod["initContainers"] + pod["containers"][1:]], ["before", *more])
        for name in ("Deployment/sb-server", "Deployment/sb-agent"):
            self.assertLessEqual(PROXY.items(), environment_of(objects[name]).items())
        self.assertEqual(environment_of(objects["Deployment/sb-agent"])["SB_SHUTDOWN_GRACE"], "100s")
        self.assertGreater(pod_of(objects["Deployment/sb-agent"])["spec"]["terminationGracePeriodSeconds"], 100)

    def test_the_agent_supports_workload_identity(self):
        label = "azure.workload.identity/use"
        for values, used in ((ON_AKS, "true"), (ON_GKE, None), (changed(ON_AKS, "agent/serviceAccountAnnotations", {}), None),
                             (changed(ON_AKS, "agent/podLabels", {label: "false"}), "false")):
            self.accepted(self.rendered(values, "another"))
            objects = self.objects(values)
            agent = objects["Deployment/trial-agent"]
            self.assertEqual(objects["ServiceAccount/trial-agent"]["metadata"].get("annotations", {}), values["agent"]["serviceAccountAnnotations"])
            self.assertEqual(pod_of(agent)["metadata"]["labels"].get(label), used)
            self.assertLessEqual(set(environment_of(agent)), settings_in_docs("sb-agent")[0])
            # Neither login needs the token for Kubernetes, but both need a connection to the cloud.
            self.assertFalse(pod_of(agent)["spec"]["automountServiceAccountToken"])
            self.assertEqual(objects["NetworkPolicy/trial-agent"]["spec"]["policyTypes"], ["Ingress"])

    def test_a_locked_agent_mounts_lock_file_and_journal_volume(self):
        values = changed(AGENT, "agent/lock", {"configMapName": "people", "journalClaimName": "disk"})
        self.accepted(self.rendered(values, "locked"))
        pod = pod_of(self.objects(values)["Deployment/trial-agent"])["spec"]
        volumes = {volume["name"]: volume for volume in pod["volumes"]}
        mounted = {mount["mountPath"]: volumes[mount["name"]] for mount in pod["containers"][0]["volumeMounts"]}
        _, lock, _, journal = pod["containers"][0]["args"]
        self.assertEqual(mounted[os.path.dirname(lock)]["configMap"], {"name": "people"})
        self.assertEqual(mounted[os.path.dirname(journal)]["persistentVolumeClaim"], {"claimName": "disk"})

    def test_an_agent_cannot_get_within_reach_of_keys(self):
        locked = changed(AGENT, "agent/lock", {"configMapName": "people", "journalClaimName": "disk"})
        self.rendered(changed(locked, "agent/kubernetes/namespaces", ["shop"]))
        self.rendered(changed(AGENT, "agent/kubernetes/namespaces", ["broker"]))
        self.refused({**SERVER, "agent": locked["agent"]}, "Install it as a separate release")
        self.refused(changed(locked, "agent/kubernetes/namespaces", ["shop", "broker"]), "could read the agent's key")
        self.refused(changed(EVERYTHING, "agent/kubernetes/namespaces", ["shop", "broker"]), "could read the server's secrets")
        for name in ("broker", "pg-app"):
            self.refused(changed(EVERYTHING, "agent/secretName", name), "Give it a separate Secret")

    def test_the_migration_gets_the_server_settings_to_check(self):
        values = changed(SERVER, "server/settings", {"SB_KMS_BACKEND": "aws-kms", "SB_SECONDFACTOR": "required", "PGSSLMODE": "disable"})
        self.assertEqual(set(environment_of(self.objects(values)["Job/trial-migration"])), {"DATABASE_URL_FILE", "SB_KMS_BACKEND", "SB_SECONDFACTOR"})
        own = changed(values, "migration/extraEnv", [{"name": "SB_KMS_BACKEND", "value": "local"}])
        self.assertEqual(environment_of(self.objects(own)["Job/trial-migration"])["SB_KMS_BACKEND"], "local")
        older = changed(values, "image", "registry.example.org/secret-broker:0.10.0")
        self.assertEqual(set(environment_of(self.objects(older)["Job/trial-migration"])), {"DATABASE_URL_FILE"})

    def test_variables_annotations_and_topology_spread_are_applied(self):
        more = {"annotations": {"example.org/owner": "platform"}, "envFrom": [{"secretRef": {"name": "more"}}],
                "extraEnv": [{"name": "TZ", "value": "UTC"}, {"name": "NODE", "valueFrom": {"fieldRef": {"fieldPath": "spec.nodeName"}}},
                             {"name": "SB_SMTP_PASSWORD", "valueFrom": {"secretKeyRef": {"name": "mail", "key": "password"}}}]}
        zones = {"maxSkew": 1, "topologyKey": "topology.kubernetes.io/zone", "whenUnsatisfiable": "DoNotSchedule"}
        values = {**SERVER, "server": {**SERVER["server"], **more, "topologySpreadConstraints": [zones]},
                  "migration": {**SERVER["migration"], **more}, "agent": {**AGENT["agent"], **more}}
        self.accepted(self.rendered(values, "another"))
        objects = self.objects(values)
        for name in ("Deployment/trial-server", "Deployment/trial-agent", "Job/trial-migration"):
            container = pod_of(objects[name])["spec"]["containers"][0]
            self.assertEqual((container["env"][-3:], container["envFrom"]), (more["extraEnv"], more["envFrom"]))
            self.assertLessEqual(more["annotations"].items(), objects[name]["metadata"]["annotations"].items())
        self.assertIn("ttlSecondsAfterFinished", objects["Job/trial-migration"]["spec"])
        server = objects["Deployment/trial-server"]["spec"]
        self.assertEqual(server["template"]["spec"]["topologySpreadConstraints"], [{**zones, "labelSelector": server["selector"]}])

    def test_without_network_policies_other_objects_remain(self):
        values = {**SERVER, "agent": {**AGENT["agent"], "podMonitor": {"enabled": True}}}
        self.assertEqual(set(self.objects(values)) - set(self.objects(changed(values, "networkPolicy/enabled", False))),
                         {"NetworkPolicy/trial-server", "NetworkPolicy/trial-agent"})

    def test_global_registry_and_pull_secrets_are_applied(self):
        values = {**SERVER, "imagePullSecrets": ["own"], "global": {"imageRegistry": "mirror.example.org", "imagePullSecrets": ["shared"]}}
        for image, used in (("tools/sb:1", "mirror.example.org/tools/sb:1"), ({"repository": "sb", "tag": "1"}, "mirror.example.org/sb:1"),
                            ("registry:5000/sb:1", "registry:5000/sb:1"), (SERVER["image"], SERVER["image"])):
            pod = pod_of(self.objects(changed(values, "image", image))["Deployment/trial-server"])["spec"]
            self.assertEqual((pod["containers"][0]["image"], pod["imagePullSecrets"]), (used, [{"name": "own"}, {"name": "shared"}]))

    def test_an_image_without_a_tag_has_the_version_of_the_chart(self):
        server = self.objects(changed(SERVER, "image", {"repository": "example.org/sb"}))["Deployment/trial-server"]
        version = server["metadata"]["labels"]["app.kubernetes.io/version"]
        self.assertEqual(pod_of(server)["spec"]["containers"][0]["image"], f"example.org/sb:{version}")

    def test_a_load_balancer_exposes_only_the_api(self):
        objects = self.objects(USUAL)
        public, inner = objects["Service/sb-server"], objects["Service/sb-metrics"]
        self.assertEqual(public["metadata"]["annotations"], USUAL["service"]["annotations"])
        self.assertEqual([public["spec"][name] for name in ("type", "externalTrafficPolicy", "loadBalancerSourceRanges")],
                         ["LoadBalancer", "Local", ["10.0.0.0/8"]])
        self.assertEqual([[port["name"] for port in service["spec"]["ports"]] for service in (public, inner)], [["https"], ["metrics"]])
        self.assertNotIn("type", inner["spec"])
        self.assertLessEqual(objects["ServiceMonitor/sb-server"]["spec"]["selector"]["matchLabels"].items(), inner["metadata"]["labels"].items())

    def test_proxies_allow_large_bodies_and_long_responses(self):
        nginx = "nginx.ingress.kubernetes.io/"
        self.assertEqual(self.objects(EVERYTHING)["Ingress/trial-server"]["metadata"]["annotations"],
                         {"example.org/a": "b", f"{nginx}proxy-body-size": "32m", f"{nginx}proxy-request-buffering": "off",
                          f"{nginx}backend-protocol": "HTTP"})
        objects = self.objects(changed(USUAL, "ingress", {"host": "broker.example.org", "annotations": {f"{nginx}proxy-body-size": "0"}}))
        self.assertEqual(objects["Ingress/sb-server"]["metadata"]["annotations"],
                         {f"{nginx}proxy-body-size": "0", f"{nginx}proxy-request-buffering": "off", f"{nginx}backend-protocol": "HTTPS"})
        objects = self.objects(USUAL)
        self.assertEqual(objects["HTTPRoute/sb-server"]["spec"]["rules"],
                         [{"backendRefs": [{"name": "sb-server", "port": 443}], "timeouts": {"request": "0s"}}])
        self.assertEqual(objects["BackendTLSPolicy/sb-server"]["spec"]["validation"],
                         {"hostname": "broker.example.org", "wellKnownCACertificates": "System"})
        self.assertEqual(environment_of(objects["Deployment/sb-server"])["SB_PUBLIC_URL"], "https://broker.example.org")

    def test_a_readiness_probe_uses_routez_by_default(self):
        for chosen, path in (("", "/routez"), ("/readyz", "/readyz")):
            with self.subTest(chosen=chosen):
                output = self.helm(changed(SERVER, "server/readinessPath", chosen), "install", "probed", CHART, "--dry-run=client").stdout
                self.assertEqual(re.findall(r"path: (/r\w+z)", output), [path])

    def test_the_alert_rules_and_agent_port_match_scrape_config(self):
        objects = self.objects(USUAL)
        job = objects["Service/sb-metrics"]["metadata"]["labels"][objects["ServiceMonitor/sb-server"]["spec"]["jobLabel"]]
        with open(f"{SOURCE}/docs/monitoring/alerts.yml", encoding="utf-8") as rules:
            self.assertIn(f'up{{job="{job}"}}', rules.read())
        agent = objects["Deployment/sb-agent"]
        (port,) = pod_of(agent)["spec"]["containers"][0]["ports"]
        self.assertEqual(environment_of(agent)["SB_AGENT_METRICS_ADDR"], f":{port['containerPort']}")
        self.assertEqual(objects["PodMonitor/sb-agent"]["spec"]["podMetricsEndpoints"], [{"port": port["name"]}])
        self.assertEqual(objects["NetworkPolicy/sb-agent"]["spec"]["ingress"],
                         [{"ports": [{"port": port["name"]}], "from": USUAL["agent"]["podMonitor"]["allowFrom"]}])
        self.assertNotIn("ingress", self.objects(EVERYTHING)["NetworkPolicy/trial-agent"]["spec"])

    def test_only_settings_managed_by_chart_are_reserved(self):
        for part, values, names in (("server", SERVER, ["API_SHUTDOWN_GRACE"]), ("agent", AGENT, ["SB_SHUTDOWN_GRACE", "SB_LOCAL_ADDR"])):
            self.assertLessEqual(set(names), set(environment_of(self.objects(values)[f"Deployment/trial-{part}"])))
            for name in names:
                self.refused(changed(values, f"{part}/settings/{name}", "1"), f"{name} is set by the chart")
        # For an account whose rights the chart does not create.
        agent = self.objects(changed(AGENT, "agent/settings/SB_KUBERNETES_CONFIG", "in-cluster"))["Deployment/trial-agent"]
        self.assertTrue(pod_of(agent)["spec"]["automountServiceAccountToken"])

    def notes(self, values):
        done = self.helm(values, "install", "another", CHART, "--dry-run=client")
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout.partition("NOTES:")[2]

    def test_notes_show_urls_and_setup_hints(self):
        output = self.notes(USUAL)
        for words in ("at https://broker.example.org.", "https://sb-server.broker.svc", "sbctl agent create NAME --store eu "):
            self.assertIn(words, output)
        self.assertIn("Set server.settings.SB_PUBLIC_URL", self.notes(SERVER))
        self.assertIn("The agent serves the store “default”", self.notes(AGENT))

    def test_the_values_from_manual_are_accepted(self):
        with open(f"{SOURCE}/docs/containers.md", encoding="utf-8") as page:
            blocks = [textwrap.dedent(block) for block in re.findall(r"(?ms)^ *```yaml\n(.*?)^ *```", page.read())]
        self.assertGreater(len(blocks), 3)
        files = []
        for number, block in enumerate(blocks):
            files += ["--values", f"{self.place.name}/manual-{number}.yaml"]
            with open(files[-1], "w", encoding="utf-8") as file:
                file.write(block)
        done = self.helm({}, "template", "another", CHART, "--skip-tests", *files)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.accepted(done.stdout)

    def apply_the_manual(self, namespace, *blocks):
        """Creates the objects of the release `secret-broker` from blocks of values, in a new namespace."""
        self.cluster.kubectl("create", "namespace", namespace)
        self.cluster.kubectl("label", "namespace", namespace, "pod-security.kubernetes.io/warn=restricted")
        # This server has no controller that creates it.
        self.cluster.kubectl("--namespace", namespace, "create", "serviceaccount", "default")
        files = []
        for number, block in enumerate(blocks):
            files += ["--values", f"{self.place.name}/{namespace}-{number}.yaml"]
            with open(files[-1], "w", encoding="utf-8") as file:
                file.write(block.replace(":VERSION", ":" + cached("CMAKE_PROJECT_VERSION")))
        done = self.helm({}, "template", "secret-broker", CHART, "--namespace", namespace, "--skip-tests", *files)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.cluster.kubectl("--namespace", namespace, "create", "--filename", "-", given=done.stdout)

    def get(self, namespace, name):
        return json.loads(self.cluster.kubectl("--namespace", namespace, "get", name, "--output", "json"))

    def type(self, namespace, commands, **variables):
        """Runs commands beside the manifests. Without nodes, no container starts. So test_image.py runs those of `kubectl exec`."""
        kubectl = f'kubectl() {{ [[ $1 == exec || $* == *condition=* ]] || {self.cluster.bin}/kubectl --namespace {namespace} "$@"; }}'
        done = subprocess.run(["bash", "-ec", f"{kubectl}\n{commands}"], cwd=f"{SOURCE}/packaging/kubernetes",
                              env={**self.environment(), **variables}, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def test_backup_and_restore_steps_from_manual_work(self):
        self.apply_the_manual("restored", *container_blocks("Kubernetes", "yaml"))
        server = self.get("restored", "deployment/secret-broker-server")
        (backup,), (stop, _, start, _) = container_blocks("Backup and restore"), container_blocks("Restore")
        output = self.type("restored", backup + stop)
        self.assertIn('"backup-now" deleted', output)
        self.assertNotIn("Warning", output)
        self.assertEqual(self.get("restored", "deployment/secret-broker-server")["spec"]["replicas"], 0)
        awaited = dict(label.split("=") for label in re.search(r"--selector (\S+)", stop)[1].split(","))
        self.assertLessEqual(awaited.items(), pod_of(server)["metadata"]["labels"].items())

        job = self.get("restored", "cronjob/secret-broker-backup")["spec"]["jobTemplate"]["spec"]["template"]["spec"]
        restore = self.get("restored", "pod/secret-broker-restore")["spec"]
        migration = pod_of(self.get("restored", "job/secret-broker-migration"))["spec"]
        claim = self.get("restored", "persistentvolumeclaims")["items"][0]["metadata"]["name"]
        for pod, secret in ((job, pod_of(server)["spec"]["volumes"][0]["projected"]["sources"][0]["secret"]["name"]),
                            (restore, migration["volumes"][0]["secret"]["secretName"])):
            volumes = {volume["name"]: volume for volume in pod["volumes"]}
            self.assertEqual(volumes["secrets"]["secret"]["secretName"], secret)
            self.assertEqual(volumes["backups"]["persistentVolumeClaim"]["claimName"], claim)
            self.assertEqual(pod["initContainers"][0]["image"], migration["containers"][0]["image"])
        self.assertIn(" ".join(migration["containers"][0]["command"]), container_blocks("Restore")[1])

        self.type("restored", start)
        self.assertEqual(self.get("restored", "pods")["items"], [])
        self.assertEqual(self.get("restored", "deployment/secret-broker-server")["spec"]["replicas"], server["spec"]["replicas"])

    def test_the_agent_example_for_vault_can_log_in(self):
        agent = container_blocks("An agent", "yaml")[0].partition("  kubernetes:")[0]
        self.apply_the_manual("vault", *container_blocks("Kubernetes", "yaml"), agent, *container_blocks("An agent for Vault", "yaml"))
        deployment = self.get("vault", "deployment/secret-broker-agent")
        pod, settings = pod_of(deployment)["spec"], environment_of(deployment)
        self.assertTrue(pod["automountServiceAccountToken"])
        self.assertLessEqual(set(settings), settings_in_docs("sb-agent")[0])

        command = bao_program(f"{BUILD}/tests")
        bao = OpenBao(command, tempfile.mkdtemp(dir=self.place.name))
        self.addCleanup(bao.stop)
        bao.must("POST", "sys/mounts/kv", {"type": "kv", "options": {"version": "2"}})
        with open(f"{SOURCE}/docs/tutorial.md", encoding="utf-8") as page:
            policy = re.search(r"(?s)vault policy write secret-broker-agent .*?\nEND\n", page.read())[0]
        (commands,) = container_blocks("An agent for Vault")
        for example, real in (("https://kubernetes.example.org:6443", self.cluster.url), ("cluster-ca.crt", f"{self.place.name}/ca.crt"),
                              ("NAMESPACE", "vault")):
            self.assertIn(example, commands)
            commands = commands.replace(example, real)
        self.type("vault", f'vault() {{ {command} "$@"; }}\n{policy}{commands}', BAO_ADDR=bao.url, BAO_TOKEN=bao.token)

        def login(account):
            token = self.cluster.kubectl("--namespace", "vault", "create", "token", account).strip()
            status, response = bao.call("POST", "auth/kubernetes/login", {"role": settings["SB_VAULT_KUBERNETES_ROLE"], "jwt": token})
            return status == 200 and response["auth"]["client_token"]

        token = wait_for(lambda: login(pod["serviceAccountName"]), "the pod's account logs in")
        wait_for(lambda: bao.call("POST", f"{settings['SB_VAULT_KV_MOUNT']}/data/app/db", {"data": {"A": "1"}}, token)[0] == 200, "it may write")
        self.assertFalse(login("secret-broker-server"))

    def test_values_are_applied_to_rendered_objects(self):
        objects = self.objects(EVERYTHING)
        server = objects["Deployment/trial-server"]["spec"]
        pod = server["template"]["spec"]
        environment = environment_of(objects["Deployment/trial-server"])
        self.assertEqual(server["replicas"], 3)
        self.assertEqual(environment["SB_DRAIN_DELAY"], "40s")
        self.assertEqual(pod["terminationGracePeriodSeconds"], 70)
        self.assertEqual(environment["SB_RATE_LIMIT"], "1000000")
        self.assertEqual(environment["SB_TLS_TERMINATED"], "true")
        self.assertEqual(environment["SB_PUBLIC_URL"], "https://broker.example.org")
        self.assertNotIn("SB_TLS_CERT_FILE", environment)
        self.assertEqual(objects["NetworkPolicy/trial-server"]["spec"]["ingress"][0]["from"], EVERYTHING["server"]["allowFrom"])
        migration = objects["Job/trial-migration"]["spec"]["template"]["spec"]
        self.assertEqual([entry for entry in migration["containers"][0]["env"] if entry["name"] not in EVERYTHING["server"]["settings"]],
                         [{"name": "DATABASE_URL_FILE", "value": "/etc/secret-broker/uri"}])
        self.assertEqual(migration["containers"][0]["command"], ["sb-server", "migrate", "--app-role", "broker"])
        self.assertEqual(objects["Role/trial-agent"]["rules"][0]["verbs"], ["get", "patch", "create"])
        for name in ("Deployment/trial-server", "Deployment/trial-agent", "Job/trial-migration"):
            pod = objects[name]["spec"]["template"]["spec"]
            self.assertEqual(pod["imagePullSecrets"], [{"name": "registry"}])
            for word, value in EVERYTHING["scheduling"].items():
                self.assertEqual(pod[word], value)

    def test_settings_used_by_chart_are_documented(self):
        for values, name in ((EVERYTHING, "trial"), (USUAL, "sb")):
            objects = self.objects(values)
            for part in ("server", "agent"):
                known, secrets = settings_in_docs(f"sb-{part}")
                self.assertLessEqual(set(environment_of(objects[f"Deployment/{name}-{part}"])), known | {f"{secret}_FILE" for secret in secrets})

    def test_secrets_in_plain_settings_are_refused(self):
        for program, values, part in (("sb-server", SERVER, "server"), ("sb-agent", AGENT, "agent")):
            for name in settings_in_docs(program)[1]:
                self.refused(changed(values, f"{part}/settings/{name}", "user:password@host"),
                             f"{part}.settings.{name} is a secret. Put it in")

    def refused(self, values, message):
        done = self.helm(values, "template", "trial", CHART)
        self.assertNotEqual(done.returncode, 0, message)
        self.assertIn(message, done.stderr)

    def test_rendering_fails_for_invalid_values(self):
        for values, path, value, message in (
                (AGENT, "agent/enabled", False, "Nothing to install. Set server.enabled or agent.enabled"),
                (SERVER, "image", "", "image must point to the scripts/image build"),
                (SERVER, "image", "registry.example.org:5000/secret-broker", "pinned to a version or digest"),
                (SERVER, "image", "registry.example.org/secret-broker:latest", "pinned to a version or digest"),
                (USUAL, "image/tag", "latest", "pinned to a version or digest"),
                (USUAL, "image/repository", "", "image must point to the scripts/image build"),
                (USUAL, "agent/serviceAccount/name", "", "agent.serviceAccount.name must be an existing ServiceAccount"),
                (USUAL, "httpRoute/parentRefs", [], "httpRoute requires parentRefs"),
                (USUAL, "server/settings/SB_TRUSTED_PROXIES", "", "lock an account for everyone behind the proxy"),
                (SERVER, "server/settings/SB_TLS_KEY_FILE", "/key", "Set server.tlsSecretName to a Secret that contains both files"),
                (SERVER, "server/secretName", "", "contains DATABASE_URL and SB_JWT_SECRET"),
                (SERVER, "migration/secretName", "", "migration.secretName must be an existing Secret"),
                (SERVER, "migration/secretName", "broker", "could rewrite the audit trail"),
                (SERVER, "server/settings/SB_KMS_BACKEND", "", "must specify a key service"),
                (SERVER, "server/settings/SB_KMS_BACKEND", "local", "SB_WRAP_MASTER_KEY_FILE must point to"),
                (KEY_FILE, "server/settings/SB_WRAP_MASTER_KEY_PREVIOUS", "x", "SB_WRAP_MASTER_KEY_PREVIOUS is a secret"),
                (SERVER, "server/settings/SB_ENV", "dev", "server.settings.SB_ENV is set by the chart. Remove it."),
                (SERVER, "server/tlsSecretName", "", "Set server.tlsSecretName. If a proxy terminates TLS"),
                (EVERYTHING, "server/allowFrom", [], "use server.allowFrom to allow only that proxy"),
                (EVERYTHING, "server/settings/SB_TRUSTED_PROXIES", "", "lock an account for everyone behind the proxy"),
                (SERVER, "ingress/host", "broker.example.org", "lock an account for everyone behind the proxy"),
                (SERVER, "serviceMonitor/enabled", True, "serviceMonitor.tlsConfig.serverName must be a name"),
                (AGENT, "agent/secretName", "", "contains identity.json"),
                (AGENT, "agent/settings/SB_CP_ENDPOINT", "http://broker", "start with https://"),
                (ON_GKE, "agent/settings/SB_GCP_METADATA", False, "no Google credentials"),
                (ON_GKE, "agent/settings/SB_AWS_PARAMS_REGION", "eu-central-1", "needs its own store name"),
                (ON_AKS, "agent/settings/AZURE_CLIENT_SECRET", "x", "AZURE_CLIENT_SECRET is a secret"),
                (SERVER, "server/extraEnv", [{"name": "SB_ENV", "value": "dev"}], "server.extraEnv contains SB_ENV, which is already set"),
                (SERVER, "migration/extraEnv", [{"name": "DATABASE_URL", "valueFrom": {}}], "migration.extraEnv contains DATABASE_URL"),
                (AGENT, "agent/extraEnv", [{"name": "SB_VAULT_TOKEN", "value": "x"}], "Put it in the existing Secret agent.secretName"),
                (SERVER, "migration/annotations", {"helm.sh/hook": "post-install"}, "helm.sh/hook is set by the chart"),
                (EVERYTHING, "networkPolicy/enabled", False, "Only the chart's NetworkPolicy enforces allowFrom"),
                (SERVER, "server/replicas", 0, "minimum"),
                (SERVER, "server/replica", 2, "replica"),
                (AGENT, "agent/kubernetes/rights", ["*"], "/agent/kubernetes/rights/0")):
            with self.subTest(path=path, value=value):
                self.refused(changed(values, path, value), message)

    def deployed_image(self):
        return self.cluster.kubectl("get", "deployments", "--output",
                                    "jsonpath={.items[*].spec.template.spec.containers[0].image}")

    def wait_for_migration(self, image):
        wait_for(lambda: self.cluster.kubectl("get", "--ignore-not-found", "job/trial-migration", "--output",
                                              "jsonpath={.spec.template.spec.containers[0].image}") == image, "the migration begins")

    def end_migration(self, condition):
        """Reports the end of the Job, as Kubernetes does after its pod has ended."""
        now = datetime.datetime.now(datetime.UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
        first = {"Complete": "SuccessCriteriaMet", "Failed": "FailureTarget"}[condition]
        status = {"startTime": now, "conditions": [{"type": name, "status": "True", "lastTransitionTime": now, "reason": "Test", "message": "ended"}
                                                   for name in (first, condition)]}
        if condition == "Complete":
            status |= {"succeeded": 1, "completionTime": now}
        self.cluster.kubectl("patch", "job", "trial-migration", "--subresource", "status", "--type", "merge",
                             "--patch", json.dumps({"status": status}))

    def released(self, command, values, image, condition="Complete", options=(CHART,)):
        """Installs or upgrades. Returns the image of the servers during the migration, and helm's output."""
        process = subprocess.Popen(self.helm_command(changed(values, "image", image), command, "trial", *options, "--timeout", "60s"),
                                   env=self.environment(), stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        try:
            self.wait_for_migration(image)
            during = self.deployed_image()
            self.end_migration(condition)
            output = process.communicate()[0]
        finally:
            process.kill()
            process.wait()
        self.assertEqual(process.returncode == 0, condition == "Complete", output)
        return during, output

    def uninstall(self):
        run(f"{HELM}/helm", "uninstall", "trial", env=self.environment())
        self.cluster.kubectl("delete", "--ignore-not-found", "job/trial-migration", "pod/trial-test")

    def test_an_upgrade_from_released_chart_keeps_objects(self):
        archive = f"{self.place.name}/released.tgz"
        if subprocess.run(["git", "-C", SOURCE, "archive", "--prefix", "secret-broker/", "--output", archive,
                           f"{RELEASED}:packaging/helm/secret-broker"], check=False).returncode:
            self.skipTest(f"the commit {RELEASED} is not in this clone")

        def installed_objects():
            items = json.loads(self.cluster.kubectl("get", "deployments,services,serviceaccounts,ingresses", "--output", "json"))["items"]
            return {item["metadata"]["uid"]: (item["metadata"]["name"], item.get("spec", {}).get("selector"),
                                              item.get("spec", {}).get("template", {}).get("spec", {}).get("securityContext")) for item in items}

        self.released("install", EVERYTHING, "example.org/sb:1", options=(archive,))
        self.addCleanup(self.uninstall)
        before = installed_objects()
        self.assertEqual(len(before), 6)
        # With this option, Helm does not read the defaults of the new chart.
        self.released("upgrade", {}, "example.org/sb:2", options=(CHART, "--reuse-values"))
        self.assertEqual(installed_objects(), before)
        self.released("upgrade", {"commonLabels": {"team": "a"}}, "example.org/sb:3", options=(CHART, "--reuse-values"))
        self.assertEqual(installed_objects(), before)
        self.released("upgrade", {"podSecurityContext": {"runAsUser": "", "runAsGroup": 0}}, "example.org/sb:4", options=(CHART, "--reuse-values"))
        server = json.loads(self.cluster.kubectl("get", "deployment/trial-server", "--output", "json"))
        self.assertEqual(pod_of(server)["spec"]["securityContext"],
                         {"runAsNonRoot": True, "runAsGroup": 0, "fsGroup": 10001, "seccompProfile": {"type": "RuntimeDefault"}})
        self.released("upgrade", EVERYTHING, "example.org/sb:5")
        self.assertEqual(installed_objects(), before)

    def test_helm_test_runs_check_config_with_server_settings(self):
        self.released("install", SERVER, SERVER["image"])
        self.addCleanup(self.uninstall)
        with subprocess.Popen([f"{HELM}/helm", "test", "trial", "--timeout", "60s"], env=self.environment(), stdout=subprocess.DEVNULL) as process:
            pod = json.loads(wait_for(lambda: self.cluster.kubectl("get", "--ignore-not-found", "pod/trial-test", "--output", "json"),
                                      "the test begins"))
            self.cluster.kubectl("patch", "pod/trial-test", "--subresource", "status", "--type", "merge",
                                 "--patch", '{"status": {"phase": "Succeeded"}}')
        self.assertEqual(process.returncode, 0)
        server = json.loads(self.cluster.kubectl("get", "deployment/trial-server", "--output", "json"))
        self.assertEqual(pod["spec"]["containers"][0]["command"], ["sb-server", "check-config"])
        self.assertEqual((environment_of(pod), pod["spec"]["volumes"]), (environment_of(server), pod_of(server)["spec"]["volumes"]))
        # Otherwise the Service would send calls to it.
        self.assertFalse(server["spec"]["selector"]["matchLabels"].items() <= pod["metadata"]["labels"].items())

    def test_migrations_run_before_servers_are_updated(self):
        one, two, three = (f"registry.example.org/secret-broker:{number}" for number in (1, 2, 3))
        before, output = self.released("install", SERVER, one)
        self.addCleanup(self.uninstall)
        self.assertEqual(before, "")
        self.assertIn("--namespace broker exec deploy/trial-server -- sb-server user add", output)
        self.assertEqual(self.deployed_image(), one)
        self.assertEqual(self.released("upgrade", changed(SERVER, "server/replicas", 5), two)[0], one)
        self.assertEqual(self.deployed_image(), two)
        self.assertEqual(self.cluster.kubectl("get", "deployment", "trial-server", "--output",
                                              "jsonpath={.spec.replicas}"), "5")
        self.released("upgrade", SERVER, three, "Failed")
        self.assertEqual(self.deployed_image(), two)


if __name__ == "__main__":
    unittest.main(verbosity=2)
