"""AWS Secrets Manager on loopback, as the package moto imitates it."""

import json
import os
import subprocess
import sys
import urllib.error
import urllib.request

from broker import free_port, stopped_on_error, until, until_told
from deadline import DEADLINE_SECONDS
from pypi import installed

MOTO = "moto==5.2.5", "flask==3.1.3", "flask-cors==6.0.5"


class Aws:
    """A server on loopback. It accepts all credentials."""

    def __init__(self, cache, directory):
        """`cache` is a directory for the packages."""
        packages = installed(cache, "moto-5.2.5", *MOTO)
        port = free_port()
        self.url = f"http://127.0.0.1:{port}"
        with open(f"{directory}/moto.log", "w", encoding="utf-8") as log:
            self.process = subprocess.Popen([sys.executable, "-m", "moto.server", "-H", "127.0.0.1", "-p", str(port)], stdout=log, stderr=log,
                                            env={**os.environ, "PYTHONPATH": packages})
        with stopped_on_error(self):
            until_told(f"{directory}/moto.log", f"Running on {self.url}")
            until(lambda: self.call("ListSecrets")[0] == 200, "moto answers")

    def settings(self):
        """Returns settings of sb-agent. They name every source of credentials, so that the agent asks nothing outside this machine."""
        return {"SB_AWS_REGION": "eu-central-1", "SB_AWS_ENDPOINT": self.url, "AWS_ACCESS_KEY_ID": "AKIDEXAMPLE", "AWS_SECRET_ACCESS_KEY": "secret",
                "AWS_EC2_METADATA_DISABLED": "true"}

    def stop(self):
        self.process.terminate()
        self.process.wait()

    def call(self, operation, **body):
        """Returns status and answer, also for errors. The status is 0 if there is no answer."""
        scope = "x/20260101/eu-central-1/secretsmanager/aws4_request"
        request = urllib.request.Request(self.url, json.dumps(body).encode(), {
            "Authorization": f"AWS4-HMAC-SHA256 Credential={scope}, SignedHeaders=host, Signature=x",
            "X-Amz-Target": f"secretsmanager.{operation}", "Content-Type": "application/x-amz-json-1.1"})
        try:
            with urllib.request.urlopen(request, timeout=DEADLINE_SECONDS) as answer:
                return answer.status, json.loads(answer.read())
        except urllib.error.HTTPError as refusal:
            return refusal.code, json.loads(refusal.read())
        except OSError:
            return 0, {}

    def must(self, operation, **body):
        status, answer = self.call(operation, **body)
        if status != 200:
            raise AssertionError(f"{operation}: {status} {answer}")
        return answer

    def value(self, name):
        return self.must("GetSecretValue", SecretId=name, VersionStage="AWSCURRENT")["SecretString"]

    def labels(self, name):
        """Returns the version with each label."""
        versions = self.must("DescribeSecret", SecretId=name)["VersionIdsToStages"]
        return {label: version for version, labels in versions.items() for label in labels}
