#!/usr/bin/env python3
"""Runs the commands of the manual with the Debian packages on a clean machine.

The test installs, configures and uses them. It also covers a hung server, an upgrade with data, a
restore from a backup, and a purge.
"""

import os
import re
import shutil
import sys
import tempfile
import unittest

from debian_machine import DebianMachine
from harness import SOURCE
from package_fixture import NEXT_VERSION, commands_of, make_next_version, make_packages, make_with_conffiles, run

PEOPLE = {"admin": "ada", "approver": "ben", "developer": "dora"}
PASSWORD = "a long enough password"


class PackageLife(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.directory = tempfile.mkdtemp(prefix="sb-package-life-")
        cls.machine = DebianMachine()
        for make, target in ((make_packages, "old"), (make_next_version, "new")):
            made = make("DEB", f"{cls.directory}/{target}")
            for name, path in made.items():
                # The console is not installed on this machine, but its new package is in the same
                # directory during the upgrade.
                if (name, target) != ("console", "old"):
                    cls.machine.put(path, f"/root/{target}/{os.path.basename(path)}")
        for path in make_with_conffiles(made, f"{cls.directory}/conffiles"):
            cls.machine.put(path, f"/root/conffiles/{os.path.basename(path)}")
        for name in ("first", "second"):
            run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "2", "-subj", f"/CN={name}", "-addext",
                "subjectAltName=DNS:localhost,DNS:broker.example.org", "-keyout", f"{cls.directory}/{name}.key",
                "-out", f"{cls.directory}/{name}.crt")
            for end in ("key", "crt"):
                cls.machine.put(f"{cls.directory}/{name}.{end}", f"/root/{name}/server.{end}")
        cls.machine.put(f"{SOURCE}/tests/packaging/transit_server.py", "/root/transit_server.py")
        cls.machine.fetch("/root/old/*.deb")
        cls.machine.boot()

    @classmethod
    def tearDownClass(cls):
        cls.machine.end()
        shutil.rmtree(cls.directory)

    def script_of(self, role, command):
        name = PEOPLE[role]
        return f"mkdir -p --mode 0700 /run/people/{name}; export XDG_RUNTIME_DIR=/run/people/{name} {self.server}; {command}"

    def run_as(self, role, command):
        return self.machine.run(self.script_of(role, command))

    def log_in(self, role):
        self.run_as(role, f"sbctl login {PEOPLE[role]}@example.org --password-stdin <<<'{PASSWORD}'")

    def unit(self, name, field):
        return self.machine.run(f"systemctl show --property {field} --value sb-{name}").strip()

    def ask(self, kind, rest):
        """Submits and approves a request, waits for its execution and returns its id."""
        made = self.run_as("developer", f"sbctl request {kind} file {rest} --cluster prod-eu --justification 'package test, OPS-1' -o json")
        request = re.search(r'"id"\s*:\s*"([0-9a-f-]{36})"', made).group(1)
        self.run_as("approver", f"sbctl request approve {request}")
        self.run_as("developer", f"sbctl request watch {request}")
        return request

    def write_and_read(self, reference, value):
        self.ask("patch", f"{reference} --value-stdin PASSWORD <<<'{value}'")
        self.assertIn(value, self.machine.run(f"cat /srv/secrets/{reference}.json"))
        request = self.ask("read", f"{reference} --key PASSWORD")
        self.assertEqual(self.run_as("developer", f"sbctl reveal {request} --key PASSWORD").strip(), value)
        return request

    # Environment variables that select the server for sbctl.
    server = ""

    # The steps build on each other, so one test runs them in this order.
    def test_packages_install_run_upgrade_and_purge(self):
        for step in (self.conffiles, self.install, self.first_run, self.agent, self.access, self.life_cycle,
                     self.hang, self.slow_stop, self.database_comes_late, self.tls, self.production, self.upgrade, self.restore,
                     self.old_data, self.another_key_service, self.purge):
            print(f"   {step.__name__}", file=sys.stderr, flush=True)
            try:
                step()
            except AssertionError:
                print(self.machine.run("journalctl --no-pager --lines 60 --unit 'sb-*' || true"), file=sys.stderr)
                raise

    def conffiles(self):
        """Upgrades packages whose settings files were conffiles and have been changed.

        dpkg must ask nothing and keep the changes. A purge must remove the files.
        """
        self.machine.run("apt-get install --yes --no-install-recommends /root/conffiles/*.deb </dev/null")
        self.machine.run("for name in server agent; do echo LOG_LEVEL=warn >>/etc/secret-broker/$name.env; done")
        settings = self.machine.run("sha256sum /etc/secret-broker/*.env")
        self.assertNotIn("unable to delete", self.unattended_upgrade("/root/old/*.deb"))
        self.assertEqual(self.machine.run("sha256sum /etc/secret-broker/*.env"), settings)
        self.machine.run("for name in server agent; do cmp /usr/share/secret-broker/$name.env /etc/secret-broker/$name.env.dpkg-dist; done")
        self.machine.run("apt-get purge --yes 'secret-broker-*' </dev/null")
        self.machine.fails("ls /etc/secret-broker")

    def unattended_upgrade(self, packages):
        """Upgrades without a terminal or options for conffiles, like cloud-init and Ansible.

        Returns apt's output.
        """
        output = self.machine.run(f"apt-get install --yes --no-install-recommends {packages} </dev/null")
        self.assertNotIn("conffile", output)
        return output

    def install(self):
        self.machine.run("apt-get install --yes --no-install-recommends /root/old/*.deb")
        for name, program in (("server", "secret-broker"), ("agent", "secret-broker-agent")):
            self.assertRegex(self.machine.run(f"getent passwd {program}"), r":/nonexistent:/usr/sbin/nologin$")
            self.assertEqual(self.machine.run(f"stat -c %a:%U:%G /etc/secret-broker/{name}.env").strip(), f"640:root:{program}")
            self.assertEqual(self.unit(name, "ActiveState"), "inactive")
            self.assertEqual(self.unit(name, "UnitFileState"), "disabled")
            self.assertEqual(self.machine.run(f"systemd-analyze verify --man=no sb-{name}.service"), "")
        # Without settings the server does not start and reports what is missing.
        self.machine.fails("systemctl start sb-server")
        self.assertIn("SB_JWT_SECRET", self.machine.run("journalctl --unit sb-server"))
        self.stays_down("2")

    def stays_down(self, status):
        """After an error that a restart cannot fix, systemd must not restart the server.

        It would do so after 5 s.
        """
        self.machine.run("sleep 7")
        self.assertEqual(self.unit("server", "ExecMainStatus"), status)
        self.assertEqual(self.unit("server", "ActiveState"), "failed")
        self.assertEqual(self.unit("server", "NRestarts"), "0")

    def first_run(self):
        """test_trial.py types this part of the manual."""
        self.machine.run(f"sb-server init --trial ada@example.org --password-stdin <<<'{PASSWORD}'")
        self.assertEqual(self.unit("server", "ActiveState"), "active")
        self.assertEqual(self.unit("server", "StatusErrno"), "0")
        self.assertNotEqual(self.unit("server", "WatchdogTimestampMonotonic"), "0")
        # Run by root with an empty environment, both commands read the service's settings.
        for command in ("doctor", "check-config"):
            self.assertRegex(self.machine.run(f"sb-server {command}"), r"ok +listener *: API_ADDR 127.0.0.1:8080 is in use by the server")
        self.assertRegex(self.machine.run("sb-server doctor"), r"ok +service *: running since")
        for name in ("server", "agent"):
            self.machine.fails(f"echo 'LOG_LEVEL: warn' >>/etc/secret-broker/{name}.env; systemctl restart sb-{name}")
            self.assertIn("is not a setting or a comment", self.machine.run(f"journalctl --identifier sb-{name}"))
            self.machine.run(f"sed -i '$d' /etc/secret-broker/{name}.env; systemctl restart sb-{name}")
        self.machine.run("runuser -u postgres -- env DATABASE_URL=dbname=secret_broker sb-server user add "
                         f"--email dora@example.org --role developer --password-stdin <<<'{PASSWORD}'")
        for role in PEOPLE:
            self.log_in(role)

    def agent(self):
        create, identify, serve, discover = commands_of("agents", "An agent")
        self.run_as("admin", f"cd /root; {create}")
        # The trial has no TLS, and its settings of the agent allow that.
        serve = serve.replace("https://broker.example.org:8443", "http://127.0.0.1:8080")
        self.machine.run(f"cd /root; cp first/server.crt company-ca.crt; {identify}{serve}")
        self.assertIn("Found 0 secrets", self.run_as("admin", discover))
        self.assertEqual(self.unit("agent", "ActiveState"), "active")
        self.assertEqual(self.machine.run("stat -c %a:%U /var/lib/secret-broker-agent/agent.key").strip(), "600:secret-broker-agent")

    def access(self):
        """Runs the commands of the page about roles and approvals."""
        # A recipe changes the workflow of the page's protected folder.
        self.run_as("admin", "sbctl workflow create crm/prod --min-approvers 2")
        for heading in ("Roles", "Projects and environments", "Scopes", "Policies and workflows"):
            # A person would confirm this weaker rule at the terminal.
            commands = "".join(commands_of("access", heading)).replace("--workflow no-approval", "--workflow no-approval --yes")
            self.run_as("admin", "set -e; " + commands)

    def life_cycle(self):
        self.write_and_read("first", "a value with 'no' end".replace("'", ""))

    def hang(self):
        """The watchdog ends a server with a hung event loop, and the new process answers again."""
        self.machine.run("mkdir -p /run/systemd/system/sb-server.service.d && "
                         "printf '[Service]\\nWatchdogSec=2s\\nTimeoutAbortSec=1s\\n' >/run/systemd/system/sb-server.service.d/soon.conf && "
                         "systemctl daemon-reload && systemctl restart sb-server")
        before = self.unit("server", "MainPID")
        self.machine.run("systemctl reload sb-server")
        self.assertEqual(self.unit("server", "MainPID"), before)
        self.machine.run("systemctl kill --signal STOP --kill-who main sb-server; "
                         "for at in $(seq 60); do [ $(systemctl show -p NRestarts --value sb-server) = 0 ] || break; sleep 0.5; done; "
                         "for at in $(seq 60); do systemctl is-active --quiet sb-server && break; sleep 0.5; done")
        self.assertEqual(self.unit("server", "NRestarts"), "1")
        self.assertNotEqual(self.unit("server", "MainPID"), before)
        self.machine.run("rm -r /run/systemd/system/sb-server.service.d && systemctl daemon-reload")
        self.write_and_read("after-hang", "still here")

    def slow_stop(self):
        """systemd must wait for SB_DRAIN_DELAY (3 s), although the unit has a shorter timeout."""
        self.machine.run("mkdir -p /run/systemd/system/sb-server.service.d && "
                         "printf '[Service]\\nTimeoutStopSec=1s\\n' >/run/systemd/system/sb-server.service.d/soon.conf && "
                         "systemctl daemon-reload && systemctl stop sb-server")
        self.assertEqual(self.unit("server", "Result"), "success")
        self.machine.run("rm -r /run/systemd/system/sb-server.service.d && systemctl daemon-reload && systemctl start sb-server")

    def database_comes_late(self):
        """Starts the server before the database, as can happen at boot.

        It must retry until the database is up.
        """
        cluster = self.machine.run("pg_lsclusters --no-header | awk '{print \"postgresql@\" $1 \"-\" $2}'").strip()
        self.machine.run(f"systemctl stop sb-server postgresql {cluster}")
        self.machine.fails("systemctl start sb-server")
        self.machine.run(f"sleep 7; systemctl start {cluster}; "
                         "for at in $(seq 60); do systemctl is-active --quiet sb-server && break; sleep 0.5; done")
        self.assertEqual(self.unit("server", "ActiveState"), "active")
        self.write_and_read("after-late", "late")

    def tls(self):
        """Sets up TLS as in the documentation. A reload must activate a new certificate."""
        (commands,) = commands_of("install", "TLS")
        self.machine.run_at_terminal("cd /root/first; cp server.crt company-ca.crt; " + commands.replace("broker.example.org", "localhost"),
                                     (("Password for ada@example.org: ", PASSWORD),))
        self.server = "SB_SERVER=https://localhost:8443 SB_CA_FILE=/etc/ssl/company-ca.crt"
        for role in PEOPLE:
            self.log_in(role)
        self.write_and_read("by-tls", "sealed")
        pid = self.unit("server", "MainPID")
        self.machine.run("cd /root/second; install --mode 0600 --owner secret-broker server.key /etc/ssl/broker.key; "
                         "install --mode 0644 server.crt /etc/ssl/broker.crt; systemctl reload sb-server; sleep 1; "
                         "install --mode 0644 server.crt /etc/ssl/company-ca.crt; systemctl restart sb-agent")
        self.assertEqual(self.unit("server", "MainPID"), pid)
        self.write_and_read("by-new-tls", "sealed anew")
        self.machine.fails("SB_SERVER=https://localhost:8443 SB_CA_FILE=/root/first/server.crt XDG_RUNTIME_DIR=/run/people/ada sbctl whoami")

    def production(self):
        """Follows the tutorial's steps for the server on a machine that has run a trial before.

        It covers init, doctor and a second approver. Only init changes Debian's PostgreSQL.
        """
        self.machine.run("systemctl stop sb-agent; systemd-run --unit transit python3 /root/transit_server.py s.token secret-broker")
        trial, reset_agent = commands_of("install", "Ending the trial")
        (token,) = commands_of("tutorial", "2. The key service")
        init, login, _ = commands_of("tutorial", "3. The server")
        init = init.replace("https://vault.example.org:8200", "http://127.0.0.1:8200")
        # The key service accepts only the token that `vault` creates, not that of its administrator.
        output = self.machine.run(
            "export VAULT_TOKEN=s.administrator VAULT_ADDR=http://127.0.0.1:8200; vault() { printf s.token; }; cd /root/second\n"
            f"for at in $(seq 60); do (exec 3<>/dev/tcp/127.0.0.1/8200) 2>/dev/null && break; sleep 0.5; done\n{token}{trial}{init}")
        once = re.search(r"at the first login: (\S+)", output).group(1)
        self.assertEqual(self.machine.run("stat -c %a:%U /etc/secret-broker/server.env").strip(), "600:root")
        output = self.machine.run("sb-server doctor")
        for check in ("settings", "configuration", "certificate", "database", "clock", "schema", "sweepers", "agents", "kms", "disk"):
            self.assertRegex(output, rf"(ok|warn) +{check}")
        self.assertNotIn("SB_ENV", self.machine.run("cat /etc/secret-broker/server.env"))
        # test_tutorial.py sets up a second factor.
        self.machine.run("grep SB_SECOND_FACTOR=.required /etc/secret-broker/server.env; "
                         "echo SB_SECOND_FACTOR=optional >>/etc/secret-broker/server.env; systemctl restart sb-server")
        self.machine.run("echo 127.0.0.1 broker.example.org >>/etc/hosts; cp /etc/ssl/broker.crt /root/company-ca.crt")
        self.server = "SB_CA_FILE=/root/company-ca.crt"
        people = "".join(f"sbctl user add {PEOPLE[role]}@example.org; sbctl grant add {PEOPLE[role]}@example.org {role}\n"
                         for role in ("approver", "developer"))
        output = self.machine.run_at_terminal(
            self.script_of("admin", login + people),
            (("Password for ada@example.org: ", once), ("Current password: ", once), ("New password: ", PASSWORD),
             ("New password again: ", PASSWORD), ("Password for ada@example.org: ", PASSWORD)))
        self.server = "SB_SERVER=https://broker.example.org:8443 SB_CA_FILE=/etc/ssl/broker.crt"
        for role, made in zip(("approver", "developer"), re.findall(r"(?m)^password +(\S+)", output)):
            self.run_as(role, f"sbctl login {PEOPLE[role]}@example.org --password-stdin <<<'{made}'")
            self.run_as(role, f"printf '%s\\n%s\\n' '{made}' '{PASSWORD}' | sbctl passwd --password-stdin")
            self.log_in(role)
        create, identify, serve, discover = commands_of("agents", "An agent")
        self.run_as("admin", f"cd /root; {create}")
        self.machine.run(f"cd /root; {reset_agent}{identify}{serve}")
        self.assertRegex(self.run_as("admin", discover), r"Found [1-9]\d* secret")
        self.write_and_read("first", "no end of keys in Vault")
        self.assertIn("vault-transit", self.run_as("admin", "sbctl kms status"))

    def upgrade_with_typo(self):
        """Runs the packages' upgrade scripts, which must leave the services alone."""
        for name in ("server", "agent"):
            pid = self.unit(name, "MainPID")
            output = self.machine.run(f"echo SB_TYPO=1 >>/etc/secret-broker/{name}.env; "
                                      f"/var/lib/dpkg/info/secret-broker-{name}.postinst configure 0.1.0 2>&1; "
                                      f"sed -i '$d' /etc/secret-broker/{name}.env")
            self.assertRegex(output, "(?s)SB_TYPO is not a recognized setting.*the old one is still running")
            self.assertEqual(self.unit(name, "MainPID"), pid)

    def upgrade(self):
        self.upgrade_with_typo()
        request = self.ask("read", "first --key PASSWORD")
        pids = {name: self.unit(name, "MainPID") for name in ("server", "agent")}
        settings = self.machine.run("sha256sum /etc/secret-broker/*.env")
        output = self.unattended_upgrade(f"--only-upgrade /root/new/secret-broker-*_{NEXT_VERSION}*.deb")
        self.assertIn(f"({NEXT_VERSION})", output)
        self.machine.fails("dpkg-query --show secret-broker-console")
        self.assertIn("next version", self.machine.run("cat /etc/secret-broker/server.env.dpkg-dist"))
        # The server's role cannot change the schema, so the upgrade uses the owner's role.
        self.assertIn("Applied 1 migrations", output)
        self.assertIn("Access granted to sb_app", output)
        self.assertEqual(self.unit("server", "NRestarts"), "0")
        # Run by hand as root.
        (migrate,) = commands_of("operations", "Upgrade")
        self.assertIn("The schema is up to date", self.machine.run(migrate))
        # The migration kept all rows, and the server's role has access to the new table.
        self.assertRegex(self.machine.run("runuser -u postgres -- psql --no-align --tuples-only secret_broker <<<'SET ROLE sb_app; "
                                          "SELECT count(*) > 0 AND count(*) = (SELECT count(*) FROM access_requests) FROM next_version'"),
                         r"(?m)^t$")
        for name, pid in pids.items():
            self.assertNotIn(self.unit(name, "MainPID"), (pid, "0"), name)
            self.assertEqual(self.unit(name, "ActiveState"), "active")
        self.assertEqual(self.machine.run("sha256sum /etc/secret-broker/*.env"), settings)
        self.assertEqual(self.machine.run("stat -c %a:%U:%G /etc/secret-broker/server.env").strip(), "600:root:root")
        # Logins, keys and the unrevealed value from before the upgrade still work.
        self.assertIn("no end", self.run_as("developer", f"sbctl reveal {request} --key PASSWORD"))
        self.write_and_read("second", "after the upgrade")

    def restore(self):
        """Backs up and restores the database as in the documentation."""
        request = self.ask("read", "first --key PASSWORD")
        (backup,), (restore, start) = commands_of("backup", "Back up"), commands_of("backup", "Restore")
        self.machine.run(backup)
        self.assertNotIn("WARNING", self.machine.run(restore + start))
        for role in PEOPLE:
            self.log_in(role)
        self.assertNotIn("no end", self.run_as("developer", f"! sbctl reveal {request} --key PASSWORD"))
        self.write_and_read("third", "after the restore")

    def old_data(self):
        """Root archives as the owner, although the service's settings name another role."""
        self.machine.run("runuser -u postgres -- psql secret_broker <<<\"SET session_replication_role = replica; UPDATE audit_events "
                         "SET occurred_at = occurred_at - interval '3 years' WHERE action = 'agent.mint'\"")
        (archive,) = commands_of("operations", "Archive old data")
        self.assertIn("Deleted 0 requests, 0 other jobs and 1 audit event", self.machine.run(archive))
        self.assertEqual(self.machine.run("stat -c %a:%U /var/backups/secret-broker-archives/*").strip(), "600:root")
        checksum = self.machine.run("sha256sum /var/backups/secret-broker-archives/*").split()[0]
        self.assertIn(checksum, self.run_as("admin", "sbctl audit --action archive.create -o json"))

    def another_key_service(self):
        """A new key service works but cannot decrypt the stored keys.

        An operator must fix that, so systemd must not retry.
        """
        self.machine.run("systemctl stop transit; systemd-run --unit other-transit python3 /root/transit_server.py s.token secret-broker; "
                         "for at in $(seq 60); do (exec 3<>/dev/tcp/127.0.0.1/8200) 2>/dev/null && break; sleep 0.5; done")
        self.machine.fails("systemctl restart sb-server")
        self.stays_down("78")
        self.assertRegex(self.machine.fails("sb-server doctor"), r"FAIL +service *: failed at .*exit code 78")

    def purge(self):
        # The agent may also serve files from its own state directory, which needs no change to the
        # systemd unit.
        self.machine.run("cp --archive --no-target-directory /srv/secrets /var/lib/secret-broker-agent/secrets")
        # Credentials at the paths that docs/agents.md recommends must be removed.
        for name in ("vault-secret-id", "agent-vault-token"):
            self.machine.run(f"install --mode 0600 --owner secret-broker-agent /dev/null /etc/secret-broker/{name}")
        self.machine.run("apt-get purge --yes 'secret-broker-*'")
        # A service installed later must not get the user id that owns the remaining secrets and
        # keys.
        self.machine.run("adduser --system --group --no-create-home another-service")
        self.machine.fails("runuser --user another-service -- cat /srv/secrets/first.json")
        for name in ("secret-broker", "secret-broker-agent"):
            self.assertEqual(self.machine.run(f"getent shadow {name} | cut --delimiter : --fields 8").strip(), "1")
        left = self.machine.run("find / -xdev \\( -name '*secret-broker*' -o -name '*sb-server*' -o -name '*sb-agent*' -o -name 'sbctl*' \\) "
                                "-not -path '/root/*' -not -path '/proc/*' -not -path '/var/log/*' -not -path '/var/cache/*'").split()
        # Only the backups and the secrets remain. The agent's key is gone.
        self.assertEqual(sorted(left), ["/var/backups/secret-broker", "/var/backups/secret-broker-archives", "/var/lib/secret-broker-agent"])
        self.assertEqual(self.machine.run("ls --almost-all /var/lib/secret-broker-agent").split(), ["secrets"])
        self.machine.run("diff --recursive /srv/secrets /var/lib/secret-broker-agent/secrets")
        self.assertIn("secret_broker", self.machine.run("runuser -u postgres -- psql --list --tuples-only --no-align"))
        self.assertEqual(self.machine.run("ls /srv/secrets | wc -l").strip(), "7")


if __name__ == "__main__":
    if os.geteuid() != 0:
        print("needs root, for trees and namespaces of its own")
        sys.exit(77)
    unittest.main(verbosity=2)
