"""AWS Secrets Manager and Parameter Store on loopback, as the package moto imitates them."""

import json
import sys

from broker import stopped_on_error
from harness import call, free_port, home, start, stop, wait_for, wait_for_log
from harness.pypi import installed

MOTO = "moto==5.2.7", "flask==3.1.3", "flask-cors==6.1.0"


class Aws:
    """A server on loopback. It accepts all credentials."""

    service, target, setting_prefix, listing = "secretsmanager", "secretsmanager", "SB_AWS", "ListSecrets"

    def __init__(self, cache, directory):
        """`cache` is a directory for the packages."""
        packages = installed(cache, *MOTO)
        port = free_port()
        self.url = f"http://127.0.0.1:{port}"
        self.process = start([sys.executable, "-m", "moto.server", "-H", "127.0.0.1", "-p", str(port)], home(directory, PYTHONPATH=packages),
                             f"{directory}/moto.log")
        with stopped_on_error(self):
            wait_for_log(f"{directory}/moto.log", f"Running on {self.url}")
            wait_for(lambda: self.call(self.listing)[0] == 200, "moto answers")

    def settings(self):
        """Returns settings of sb-agent. They name every source of credentials, so that the agent asks nothing outside this machine."""
        return {f"{self.setting_prefix}_REGION": "eu-central-1", f"{self.setting_prefix}_ENDPOINT": self.url, "AWS_ACCESS_KEY_ID": "AKIDEXAMPLE",
                "AWS_SECRET_ACCESS_KEY": "secret", "AWS_EC2_METADATA_DISABLED": "true"}

    def stop(self):
        stop(self.process)

    def call(self, operation, **body):
        """Returns the status and the body, even for errors. The status is 0 if there is no response."""
        scope = f"x/20260101/eu-central-1/{self.service}/aws4_request"
        status, text = call("POST", f"{self.url}/", body, {
            "Authorization": f"AWS4-HMAC-SHA256 Credential={scope}, SignedHeaders=host, Signature=x",
            "X-Amz-Target": f"{self.target}.{operation}", "Content-Type": "application/x-amz-json-1.1"})
        return status, json.loads(text) if status else {}

    def must(self, operation, **body):
        status, response = self.call(operation, **body)
        if status != 200:
            raise AssertionError(f"{operation}: {status} {response}")
        return response

    def value(self, name):
        return self.must("GetSecretValue", SecretId=name, VersionStage="AWSCURRENT")["SecretString"]

    def labels(self, name):
        """Returns the version with each label."""
        versions = self.must("DescribeSecret", SecretId=name)["VersionIdsToStages"]
        return {label: version for version, labels in versions.items() for label in labels}


class AwsParameters(Aws):
    service, target, setting_prefix, listing = "ssm", "AmazonSSM", "SB_AWS_PARAMS", "DescribeParameters"

    def put(self, name, value, **members):
        self.must("PutParameter", **{"Name": name, "Value": value, "Type": "SecureString", "Overwrite": "Tags" not in members, **members})

    def value(self, name):
        """Returns None if there is no such parameter."""
        status, response = self.call("GetParameter", Name=name, WithDecryption=True)
        return response["Parameter"]["Value"] if status == 200 else None
