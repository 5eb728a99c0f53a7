"""A private Glewlwyd, an identity provider, on loopback. Its Debian packages are unpacked, not installed."""

import glob
import gzip
import http.cookiejar
import json
import os
import re
import shutil
import sqlite3
import subprocess
import urllib.error
import urllib.parse
import urllib.request

from broker import stopped_on_error
from harness import DEADLINE_SECONDS, call, free_port, run, start, stop, wait_for


def program(directory):
    """Returns the directory of the unpacked packages. Fetches them if they are missing."""
    place = f"{directory}/glewlwyd-packages"
    if not os.path.exists(place):
        part = f"{place}.part"
        shutil.rmtree(part, ignore_errors=True)
        os.makedirs(part)
        wanted = ["glewlwyd", "glewlwyd-common", "rnbyc"]
        plan = subprocess.run(["apt-get", "install", "--simulate", "--no-install-recommends", *wanted, "dbconfig-sqlite3"],
                              check=True, capture_output=True, text=True).stdout
        missing = [name for name in re.findall(r"^Inst (\S+)", plan, re.MULTILINE) if name.startswith("lib")]
        subprocess.run(["apt-get", "download", "--quiet", *wanted, *missing], check=True, cwd=part, capture_output=True)
        for package in glob.glob(f"{part}/*.deb"):
            subprocess.run(["dpkg", "--extract", package, part], check=True)
        os.rename(part, place)
    return place


class Browser:
    """Follows redirections and keeps cookies, like a browser."""

    def __init__(self):
        self.cookies = http.cookiejar.CookieJar()
        self.opener = urllib.request.build_opener(urllib.request.HTTPCookieProcessor(self.cookies))

    def call(self, method, url, body=None):
        """Returns status, last address and text, also for errors."""
        request = urllib.request.Request(url, method=method, data=None if body is None else json.dumps(body).encode(),
                                         headers={"Content-Type": "application/json"})
        try:
            with self.opener.open(request, timeout=DEADLINE_SECONDS) as response:
                return response.status, response.url, response.read().decode()
        except urllib.error.HTTPError as refusal:
            with refusal:
                return refusal.code, refusal.url, refusal.read().decode()

    def visit(self, address):
        """Opens a page. Returns the address of the last one."""
        _, last, _ = self.call("GET", address)
        # The provider's own page asks whether to continue. Its script then opens this address.
        following = urllib.parse.parse_qs(urllib.parse.urlsplit(last).query).get("callback_url")
        return self.call("GET", f"{following[0]}&g_continue")[1] if following else last


class Glewlwyd:
    """A provider with one client, one key for each algorithm, and the administrator's session."""

    def __init__(self, place, directory, client, secret, redirect_url, logout_url):
        self.port = free_port()
        self.api = f"http://127.0.0.1:{self.port}/api"
        self.issuer = f"{self.api}/main"
        self.client = client
        environment = {"LD_LIBRARY_PATH": ":".join(glob.glob(f"{place}/usr/lib/*-linux-gnu"))}
        documents = f"{place}/usr/share/doc/glewlwyd"
        with gzip.open(f"{documents}/database/init.sqlite3.sql.gz", "rt") as script, sqlite3.connect(f"{directory}/db") as database:
            database.executescript(script.read())
        with gzip.open(f"{documents}/glewlwyd.conf.sample.gz", "rt") as sample, open(f"{directory}/conf", "w", encoding="utf-8") as conf:
            text = sample.read().replace('"/usr/', f'"{place}/usr/').replace("/var/cache/glewlwyd/glewlwyd.db", f"{directory}/db")
            for name, value in {"port": self.port, "bind_address": '"127.0.0.1"', "external_url": f'"http://127.0.0.1:{self.port}"',
                                "cookie_domain": '"127.0.0.1"', "cookie_secure": 0}.items():
                text, count = re.subn(f"^#?{name}=.*", f"{name}={value}", text, flags=re.MULTILINE)
                assert count == 1, name
            conf.write(text)
        self.process = start([f"{place}/usr/bin/glewlwyd", f"--config-file={directory}/conf"], environment, f"{directory}/log")
        self.admin = Browser()
        with stopped_on_error(self):
            wait_for(lambda: call("GET", f"http://127.0.0.1:{self.port}/config")[0] == 200, "glewlwyd responds")
            self.add_provider(place, environment)
            self.add_client(secret, redirect_url, logout_url)

    def add_provider(self, place, environment):
        self.must("POST", "auth/", {"username": "admin", "password": "password"})
        people = json.loads(self.must("GET", "mod/user/database"))
        people["parameters"]["data-format"]["groups"] = {"multiple": True, "read": True, "write": True, "profile-read": True}
        self.must("PUT", "mod/user/database", people)
        self.must("PUT", "mod/user/database/reset")
        kinds = {"RS256": "rsa2048", "PS256": "rsa2048", "ES256": "ec256", "EdDSA": "ed25519"}
        wanted = [word for name, kind in kinds.items() for word in ("-g", kind, "-k", name, "-a", name)]
        keys = run([f"{place}/usr/bin/rnbyc", "-j", *wanted, "-p", "/dev/null"], environment).stdout
        self.settings = {
            "iss": self.issuer, "jwks-private": keys[keys.index("{"):], "default-kid": "RS256", "jwks-show": True, "subject-type": "public",
            "access-token-duration": 3600, "refresh-token-duration": 3600, "code-duration": 60, "auth-type-code-enabled": True,
            "auth-type-refresh-enabled": True, "pkce-allowed": True, "pkce-required": True, "allowed-scope": ["openid"], "name-claim": "mandatory",
            "email-claim": "mandatory", "session-management-allowed": True, "session-cookie-name": "main",
            "session-cookie-expiration": 3600, "back-channel-logout-allowed": True,
            "claims": [{"name": "groups", "user-property": "groups", "type": "string", "mandatory": True}]}
        self.must("POST", "mod/plugin/", {"module": "oidc", "name": "main", "enabled": True, "parameters": self.settings})

    def add_client(self, secret, redirect_url, logout_url):
        self.must("POST", "client/", {"client_id": self.client, "enabled": True, "confidential": True, "client_secret": secret,
                                      "password": secret, "redirect_uri": [redirect_url], "authorization_type": ["code", "refresh_token"],
                                      "token_endpoint_auth_method": ["client_secret_basic"], "backchannel_logout_uri": logout_url})

    def stop(self):
        stop(self.process)

    def must(self, method, path, body=None, browser=None):
        status, _, text = (browser or self.admin).call(method, f"{self.api}/{path}", body)
        if status != 200:
            raise AssertionError(f"{method} {path}: {status} {text}")
        return text

    def sign_with(self, key):
        self.configure({"default-kid": key})

    def configure(self, changes):
        self.settings |= changes
        self.must("PUT", "mod/plugin/main", {"module": "oidc", "name": "main", "enabled": True, "parameters": self.settings})
        self.must("PUT", "mod/plugin/main/reset")

    def add_person(self, name, email, password, groups=()):
        self.must("POST", "user/", {"username": name, "name": name.title(), "email": email, "password": password, "enabled": True,
                                    "scope": ["openid", "g_profile"], "groups": list(groups)})

    def browser_of(self, name, password):
        """Returns a browser in which the person has logged in and allowed the client."""
        browser = Browser()
        self.must("POST", "auth/", {"username": name, "password": password}, browser)
        self.must("PUT", f"auth/grant/{self.client}", {"scope": "openid"}, browser)
        return browser

    def end_session(self, browser):
        session = next(cookie.value for cookie in browser.cookies if cookie.name == "main")
        self.must("DELETE", f"main/session/{session}", browser=browser)
