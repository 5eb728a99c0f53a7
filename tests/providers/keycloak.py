"""A private Keycloak, an identity provider, on loopback. Its distribution comes from Maven Central and needs Java."""

import html
import http.cookiejar
import json
import os
import re
import shutil
import subprocess
import urllib.error
import urllib.parse
import urllib.request
import zipfile

from broker import stopped_on_error
from harness import DEADLINE_SECONDS, call, free_port, start, stop, wait_for

VERSION = "26.7.3"
PASSWORD = "a password of everybody"


def program(directory):
    """Returns the directory of Keycloak. Fetches it if it is missing."""
    place = f"{directory}/keycloak-{VERSION}"
    if not os.path.exists(place):
        part = f"{place}.part"
        shutil.rmtree(part, ignore_errors=True)
        subprocess.run(["mvn", "--batch-mode", "--quiet", "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy",
                        f"-Dartifact=org.keycloak:keycloak-quarkus-dist:{VERSION}:zip", f"-DoutputDirectory={part}"], check=True)
        with zipfile.ZipFile(f"{part}/keycloak-quarkus-dist-{VERSION}.zip") as archive:
            archive.extractall(part)
        os.chmod(f"{part}/keycloak-{VERSION}/bin/kc.sh", 0o755)
        os.rename(f"{part}/keycloak-{VERSION}", place)
        shutil.rmtree(part)
    return place


class Browser:
    """Follows redirections, keeps cookies, and fills in the login form."""

    def __init__(self, name):
        self.name = name
        # How often Keycloak has asked for the password.
        self.logins = 0
        # Keycloak marks its cookies as secure. Browsers send those to their own machine without TLS, too.
        policy = http.cookiejar.DefaultCookiePolicy(secure_protocols=("http", "https"))
        self.opener = urllib.request.build_opener(urllib.request.HTTPCookieProcessor(http.cookiejar.CookieJar(policy)))

    def open(self, address, form=None):
        """Returns the address and the text of the last page, also for errors."""
        try:
            with self.opener.open(address, form and urllib.parse.urlencode(form).encode(), timeout=DEADLINE_SECONDS) as response:
                return response.url, response.read().decode()
        except urllib.error.HTTPError as refusal:
            with refusal:
                return refusal.url, refusal.read().decode()

    def visit(self, address):
        """Opens a page, and logs in if it asks for that. Returns the address of the last page."""
        last, text = self.open(address)
        form = re.search(r'<form id="kc-form-login"[^>]* action="([^"]+)"', text)
        if not form:
            return last
        self.logins += 1
        return self.open(html.unescape(form[1]), {"username": self.name, "password": PASSWORD})[0]


class Keycloak:
    """A provider with the realm `main` and one client."""

    def __init__(self, place, directory, client, secret, broker):
        self.port = free_port()
        environment = {"JAVA_OPTS_KC_HEAP": "-Xms64m -Xmx512m", "KC_BOOTSTRAP_ADMIN_USERNAME": "admin", "KC_BOOTSTRAP_ADMIN_PASSWORD": PASSWORD,
                       # Keycloak looks for people of the machine, which are no part of this test.
                       "DBUS_SYSTEM_BUS_ADDRESS": f"unix:path={directory}/no-bus"}
        # Keycloak writes into its own directory.
        home = f"{directory}/home"
        shutil.copytree(place, home)
        self.process = start([f"{home}/bin/kc.sh", "start-dev", "--http-host=127.0.0.1", f"--http-port={self.port}"], environment, f"{directory}/log")
        with stopped_on_error(self):
            wait_for(self.is_ready, "Keycloak answers", 600)
            self.add_realm(client, secret, broker)

    def add_realm(self, client, secret, broker):
        self.admin("POST", "", {"realm": "main", "enabled": True})
        # Keycloak reports no logout to the server, which has to notice it by itself.
        self.admin("POST", "main/clients", {
            "clientId": client, "secret": secret, "redirectUris": [f"{broker}/api/v1/auth/oidc/callback"],
            "protocolMappers": [{
                "name": "groups", "protocol": "openid-connect", "protocolMapper": "oidc-group-membership-mapper",
                "config": {"claim.name": "groups", "full.path": "false", "id.token.claim": "true", "userinfo.token.claim": "true"}}]})

    def issuer(self, host="127.0.0.1"):
        """Without a configured host name, Keycloak has the one with which it is called."""
        return f"http://{host}:{self.port}/realms/main"

    def is_ready(self):
        if self.process.poll() is not None:
            raise AssertionError("Keycloak has ended")
        return call("GET", self.issuer().replace("main", "master"))[0] == 200

    def stop(self):
        stop(self.process)

    def call(self, method, path, body, content, headers=None):
        request = urllib.request.Request(f"http://127.0.0.1:{self.port}/{path}", method=method, data=body,
                                         headers={"Content-Type": content, **(headers or {})})
        with urllib.request.urlopen(request, timeout=DEADLINE_SECONDS) as response:
            text = response.read()
            return json.loads(text) if text else None

    def admin(self, method, path, body=None):
        form = urllib.parse.urlencode({"grant_type": "password", "client_id": "admin-cli", "username": "admin", "password": PASSWORD})
        token = self.call("POST", "realms/master/protocol/openid-connect/token", form.encode(), "application/x-www-form-urlencoded")
        return self.call(method, f"admin/realms/{path}".rstrip("/"), None if body is None else json.dumps(body).encode(), "application/json",
                         {"Authorization": f"Bearer {token['access_token']}"})

    def id_of(self, kind, name):
        return next(each["id"] for each in self.admin("GET", f"main/{kind}") if name in (each.get("username"), each.get("name")))

    def add_workload(self, name, audience):
        """Creates a client that acts for itself. Returns its subject and a token."""
        self.admin("POST", "main/clients", {
            "clientId": name, "secret": PASSWORD, "serviceAccountsEnabled": True, "standardFlowEnabled": False,
            "protocolMappers": [{"name": "audience", "protocol": "openid-connect", "protocolMapper": "oidc-audience-mapper",
                                 "config": {"included.custom.audience": audience, "access.token.claim": "true"}}]})
        client = self.admin("GET", f"main/clients?clientId={name}")[0]["id"]
        form = urllib.parse.urlencode({"grant_type": "client_credentials", "client_id": name, "client_secret": PASSWORD})
        response = self.call("POST", "realms/main/protocol/openid-connect/token", form.encode(), "application/x-www-form-urlencoded")
        return self.admin("GET", f"main/clients/{client}/service-account-user")["id"], response["access_token"]

    def add_person(self, name, *groups):
        """Creates a person and the groups. Returns the person's browser."""
        for group in groups:
            self.admin("POST", "main/groups", {"name": group})
        self.admin("POST", "main/users", {
            "username": name, "email": f"{name}@corp.example", "firstName": name.title(), "lastName": "Example", "enabled": True,
            "groups": list(groups), "credentials": [{"type": "password", "value": PASSWORD, "temporary": False}]})
        return Browser(name)
