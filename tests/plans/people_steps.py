"""Accounts, logins and the groups of the identity provider."""

import base64
import hashlib
import hmac
import time
from urllib.parse import parse_qsl, quote, urlencode, urlsplit

from access.provider import VERIFIER, encoded
from company_rows import FUNCTIONS, id_of
from load import encode
from rule_steps import try_series
from stage import API, CROWD, at_scale, bearer, once, repeated

PASSWORD, OTHER_PASSWORD = "a password of the tests", "another one for these tests"
BROWSER = {"X-Secret-Broker": "1"}
SCHEMA = "urn:ietf:params:scim:schemas:core:2.0:"


def code_of(secret):
    """Returns what an authenticator app shows now (RFC 6238)."""
    digest = hmac.digest(base64.b32decode(secret), (int(time.time()) // 30).to_bytes(8, "big"), "sha1")
    return f"{(int.from_bytes(digest[digest[-1] & 15:][:4], 'big') & 0x7fffffff) % 10**6:06}"


@repeated
def newcomer(stage):
    email = stage.name() + "@example.org"
    path, _ = stage.create("users", email=email, password=OTHER_PASSWORD)
    first = bearer(stage.api("POST auth/login", {"email": email, "password": OTHER_PASSWORD}, {})["token"])
    stage.api("POST auth/password", {"current_password": OTHER_PASSWORD, "new_password": PASSWORD}, first)
    stage.api("POST auth/browser-login", {"email": email, "password": PASSWORD}, BROWSER)
    stage.api(f"DELETE {path}/sessions/{stage.api(f'GET {path}/sessions')[0]['id']}")
    own = bearer(stage.api("POST auth/login", {"email": email, "password": PASSWORD}, {})["token"])
    stage.api("POST auth/fresh-login", {"password": PASSWORD}, own)

    def add_second_factor():
        secret = stage.api("POST auth/second-factor", {"password": PASSWORD}, own)["secret"]
        return stage.api("POST auth/second-factor/confirm", {"code": code_of(secret)}, own)["recovery_codes"][0]

    stage.api("POST auth/second-factor/disable", {"password": PASSWORD, "code": add_second_factor()}, own)
    stage.api("POST auth/second-factor/security-keys", {"password": PASSWORD, "code": add_second_factor()}, own)
    stage.api(f"DELETE {path}/second-factor")


@repeated
def leaver(stage):
    """A developer and an approver with a history."""
    team = stage.company.teams[-1 - next(stage.turns) % 10]
    for person in (team.developers[0], team.approvers[0]):
        path = "users/" + person.id
        stage.api("PUT " + path, {"display_name": stage.name()})
        for route in (f"POST {path}/unlock", f"DELETE {path}/sessions", "GET reports/known-values?user_id=" + person.id):
            stage.api(route)
        for is_enabled in (False, True):
            stage.api(f"PUT {path}/enabled", {"enabled": is_enabled})
    stage.api(f"PUT {path}/password", {"password": PASSWORD})


@repeated
def pipeline(stage):
    path, user = stage.create("users", email=stage.name() + "@example.org", kind="service")
    stage.api("DELETE " + stage.create(path + "/tokens", name="ci", expires_in_seconds=3600)[0])
    trust, _ = stage.create(path + "/trusts", name="ci", issuer=stage.provider.issuer, keys=stage.provider.keys, claims={"sub": ["shop"]})
    token = stage.provider.sign({"sub": "shop", "aud": stage.company.mail.settings["SB_PUBLIC_URL"]})
    stage.api("POST auth/trust-login", {"email": user["email"], "token": token}, {})
    stage.api(f"GET {path}/trusts")
    stage.api("DELETE " + trust)
    stage.api(f"DELETE {path}/tokens")


@repeated
def erased_name(stage):
    path, _ = stage.create("users", email=stage.name() + "@example.org", kind="service")
    stage.api(f"PUT {path}/enabled", {"enabled": False})
    stage.api(f"POST {path}/erase-name")


@once
def invitations(stage):
    # With an identity provider, an invitation has no link. With a mail server, only the mail has it.
    stage.server.restart(**{name: "" for name in stage.server.settings if name.startswith(("SB_OIDC_", "SB_SMTP_"))})
    try:
        for _ in range(7):
            path, invitation = stage.create("invitations", email=stage.name() + "@example.org", role_id=stage.roles["developer"])
            token = invitation["url"].partition("#")[2]
            stage.api("GET " + path)
            stage.api("GET invitations")
            stage.api("POST invitations/open", {"token": token}, {})
            stage.api("POST invitations/accept", {"token": token, "password": PASSWORD}, {})
    finally:
        stage.server.restart()


class Directory:
    """Calls SCIM with a token of its own."""

    def __init__(self, stage):
        self.stage = stage
        self.token_path, token = stage.create("scim-tokens", name=stage.name())
        self.headers = bearer(token["token"])

    def __call__(self, route, body=None):
        return self.stage.api(route.replace(" ", " scim/v2/"), body, self.headers)

    def patch(self, resource, **operation):
        self("PATCH " + resource, {"schemas": ["urn:ietf:params:scim:api:messages:2.0:PatchOp"], "Operations": [operation]})


def group_of(name, numbers):
    return {"schemas": [SCHEMA + "Group"], "displayName": name, "members": [{"value": id_of("crowd", number)} for number in numbers]}


def read_sources_of_roles(stage):
    for path in ("reports/access", "user-roles?limit=1000", "coverage"):
        stage.api("GET " + path)
    try_series(stage, [{"method": "DELETE", "path": f"{API}environments/{id_of('uat', 0)}"}])


@at_scale
def first_large_group(stage):
    """The statistics know no membership and no grant from a group."""
    scim = Directory(stage)
    for team in stage.company.teams[-10:]:
        stage.create("group-roles", group_name="large", role_id=stage.roles["security"], scope={"project_id": team.project_id})
    path = "Groups/" + scim("POST Groups", group_of("large", range(300)))["id"]
    scim.patch(path, op="add", path="members", value=[{"value": id_of("crowd", 300)}])
    read_sources_of_roles(stage)
    scim("DELETE " + path)


@at_scale
def company_with_groups(stage):
    """From now on, the crowd has its grants from one group for each team, and is in a group for everybody."""
    teams = len(stage.company.teams)
    stage.sql(f"""
        {FUNCTIONS}
        INSERT INTO scim_groups (id, display_name) SELECT pg_temp.id('group', n), 'group ' || n FROM generate_series(0, {teams}) n;
        INSERT INTO scim_members (group_id, scim_user_id)
            SELECT pg_temp.id('group', unnest(ARRAY[n % {teams}, {teams}])), pg_temp.id('crowd', n) FROM generate_series(0, {CROWD} - 1) n;
        INSERT INTO group_roles (group_name, scim_group_id, role_id, scope)
            SELECT 'group ' || n, pg_temp.id('group', n), role_id, scope
            FROM generate_series(0, {teams} - 1) n JOIN user_roles ON user_id = pg_temp.id('crowd', n) AND role_id = :'developer';
        -- PostgreSQL rightly reads a table of a few pages whole.
        INSERT INTO group_roles (group_name, role_id) SELECT 'empty ' || n, :'developer' FROM generate_series(1, 500) n;
        UPDATE user_roles SET from_group = true WHERE role_id = :'developer' AND user_id IN (SELECT user_id FROM scim_users);
        VACUUM ANALYZE scim_groups, scim_members, group_roles, user_roles""")
    read_sources_of_roles(stage)


@repeated
def directory(stage):
    scim, name = Directory(stage), stage.name()
    user = {"schemas": [SCHEMA + "User"], "userName": name + "@example.org", "externalId": name, "active": True}
    user_id = scim("POST Users", user)["id"]
    user_path, group_path = "Users/" + user_id, "Groups/" + scim("POST Groups", group_of(name, range(10)))["id"]
    role, _ = stage.create("group-roles", group_name=name, role_id=stage.roles["approver"], scope={"project_id": stage.team.project_id})
    scim("PUT " + group_path, group_of(name + " renamed", range(5, 15)))
    scim.patch(group_path, op="add", path="members", value=[{"value": user_id}])
    scim.patch(group_path, op="remove", path=f'members[value eq "{id_of("crowd", 5)}"]')
    scim("PUT " + user_path, user | {"displayName": "New"})
    scim.patch(user_path, op="replace", path="active", value=False)
    for path in (user_path, group_path, "Users", "Groups", "Users?filter=" + quote(f'userName eq "{user["userName"]}"'), "Schemas",
                 f"Schemas/{SCHEMA}User", "ResourceTypes", "ResourceTypes/User", "ServiceProviderConfig"):
        scim("GET " + path)
    scim("DELETE " + user_path)
    stage.api("DELETE " + role)
    scim("DELETE " + group_path)
    for route in ("GET group-roles", "GET scim-tokens", "DELETE " + scim.token_path):
        stage.api(route)


def browse(stage, claims, **query):
    """Returns the body with which a program ends a login at the identity provider."""
    def redirect_of(page, query, cookie=""):
        headers, _ = stage.exchange(encode("GET", f"{API}auth/oidc/{page}?{urlencode(query)}", {"Cookie": cookie}))
        return dict(parse_qsl(urlsplit(headers["Location"]).query)), headers.get("Set-Cookie", "").split(";")[0]

    asked, cookie = redirect_of("start", {"challenge": encoded(hashlib.sha256(VERIFIER.encode()).digest()), "state": "s" * 43,
                                          "port": stage.provider.server_port, **query})
    stage.provider.tokens["code"] = stage.provider.sign(claims | {"nonce": asked["nonce"], "auth_time": int(time.time())})
    return {"code": redirect_of("callback", {"state": asked["state"], "code": "code"}, cookie)[0]["code"], "verifier": VERIFIER}


@repeated
def provider_login(stage):
    name = stage.name()
    claims = {"sub": name, "email": name + "@example.org", "email_verified": True, "groups": ["group 1"]}
    login = stage.api("POST auth/oidc/token", browse(stage, claims), {})
    stage.api("POST auth/oidc/fresh-login", browse(stage, claims, max_age=60), bearer(login["token"]))
    stage.api("POST auth/oidc/browser-login", browse(stage, claims | {"groups": ["group 2"]}), BROWSER)
    form = "logout_token=" + stage.provider.sign({"sub": name, "events": {"http://schemas.openid.net/event/backchannel-logout": {}}})
    stage.exchange(encode("POST", API + "auth/oidc/logout", {"Content-Type": "application/x-www-form-urlencoded", "Content-Length": len(form)})
                   + form.encode())
    path = f"users/{login['user']['id']}/identity"
    stage.api("GET " + path)
    stage.api("DELETE " + path)
    stage.api("PUT " + path, {"subject": name})
    for page in ("second-factor/security-keys/challenge", "oidc/end-session", "oidc/result?outcome=ok"):
        stage.api("GET auth/" + page, who={})
