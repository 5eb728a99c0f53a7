#!/usr/bin/env python3
"""The manifests in packaging/kubernetes follow the schemas of Kubernetes, and set only settings that sb-agent has."""

import re
import unittest

from harness import BUILD, SOURCE
from harness.pypi import make_importable

make_importable(f"{BUILD}/tests", "kubernetes-validate==1.37.0")

import kubernetes_validate  # noqa: E402
import yaml  # noqa: E402


def resources(name):
    with open(f"{SOURCE}/packaging/kubernetes/{name}.yaml", encoding="utf-8") as file:
        return list(yaml.safe_load_all(file))


class Manifests(unittest.TestCase):
    def test_manifests_match_kubernetes_schemas(self):
        for version in ("1.28", "1.37"):
            for resource in resources("agent") + resources("discovery"):
                with self.subTest(version=version, kind=resource["kind"]):
                    kubernetes_validate.validate(resource, version, strict=True)

    def test_validator_detects_unknown_field(self):
        deployment = resources("agent")[-1]
        deployment["spec"]["replica"] = 1
        with self.assertRaises(kubernetes_validate.ValidationError):
            kubernetes_validate.validate(deployment, "1.37", strict=True)

    def test_agent_role_allows_only_get_and_patch(self):
        rules = [rule for resource in resources("agent") if resource["kind"] == "Role" for rule in resource["rules"]]
        self.assertEqual([rule["verbs"] for rule in rules], [["get", "patch"]])

    def test_settings_used_by_manifest_are_documented(self):
        with open(f"{SOURCE}/docs/configuration.md", encoding="utf-8") as page:
            known = set(re.findall(r"^\| `(SB_\w+)` \|", page.read().partition("\n## sb-agent\n")[2], re.M))
        container = resources("agent")[-1]["spec"]["template"]["spec"]["containers"][0]
        self.assertLessEqual({variable["name"] for variable in container["env"]}, known)


if __name__ == "__main__":
    unittest.main(verbosity=2)
