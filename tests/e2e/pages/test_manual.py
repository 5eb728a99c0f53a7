#!/usr/bin/env python3
"""Types recipes of the manual on a trial, and follows each to an executed request."""

import base64
import csv
import json
import os
import re
import socketserver
import ssl
import sys
import threading
import unittest

from harness import free_port, wait_for
from manual_pages import assert_shows, blocks_of, section_of
from trial_machine import TrialTest

MAIL_PASSWORD = "the-password-for-mail"


class MailSession(socketserver.StreamRequestHandler):
    """Takes mail only after STARTTLS and a login, and notes its recipient."""

    def send_line(self, reply):
        self.request.sendall(f"{reply}\r\n".encode())

    def handle(self):
        self.send_line("220 mail")
        offer, is_known, recipient = "STARTTLS", False, None
        while line := self.rfile.readline().decode().strip():
            verb = line.split()[0]
            if verb == "EHLO":
                self.send_line(f"250-mail\r\n250 {offer}")
            elif verb == "STARTTLS":
                self.send_line("220 go on")
                self.request = self.server.tls.wrap_socket(self.request, server_side=True)
                self.rfile, offer = self.request.makefile("rb"), "AUTH PLAIN"
            elif verb == "AUTH":
                self.send_line("334 ")
                is_known = base64.b64decode(self.rfile.readline()).decode().split("\0")[1:] == ["broker", MAIL_PASSWORD]
                self.send_line("235 welcome" if is_known else "535 5.7.8 wrong password")
            elif verb == "QUIT":
                self.send_line("221 bye")
            elif not is_known:
                self.send_line("530 5.7.0 log in first")
            elif verb == "DATA":
                self.send_line("354 go on")
                while self.rfile.readline() not in (b".\r\n", b""):
                    pass
                self.server.recipients.append(recipient)
                self.send_line("250 kept")
            else:
                recipient = re.search("<(.*)>", line).group(1)
                self.send_line("550 5.1.1 no such mailbox" if recipient.startswith("mistyped@") else "250 ok")
        self.request.close()


class Manual(TrialTest):
    def ask(self, secret, options="--justification OPS-1", store="file"):
        return json.loads(self.type(f"sbctl request patch {store} {secret} --generate PASSWORD {options} -o json 2>/dev/null"))

    def is_executed(self, request):
        """Waits for the agent, and checks the file that it writes."""
        self.type(f"timeout 60 sbctl request watch {request['id']}")
        self.type(f"grep PASSWORD $MACHINE/agent/secrets/{request['target_secret_ref']}.json")

    def carry_out(self, request):
        self.type(f"sbctl request approve {request['id']}", "ben")
        self.is_executed(request)

    def make_certificate(self):
        self.type("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 -subj /CN=localhost "
                  "-addext subjectAltName=DNS:localhost -keyout server.key -out server.crt; cp server.crt company-ca.crt")

    def back_up_before_and_after(self, project):
        """The first backup has a name of its own, which comes after every date. A backup's time is exact to the second."""
        (backup,) = blocks_of("backup", "Back up")
        nightly = re.search(r"(?m)^    0 3 \* \* \* root (.*)", section_of("backup", "Back up")).group(1).replace("\\%", "%")
        self.type(backup.splitlines()[0] + "; sb-server backup --file /var/backups/secret-broker/before-upgrade.dump")
        self.type(f"sleep 1; sbctl project create {project}; {nightly}")
        return backup

    def test_a_restore_uses_the_newest_backup(self):
        request = self.ask("app/db")
        backup = self.back_up_before_and_after("later")
        self.type("sbctl project create lost")
        output = self.type("".join(blocks_of("backup", "Restore")))
        self.log_in()
        self.assertEqual([project["name"] for project in json.loads(self.type("sbctl project list -o json"))], ["later"])
        assert_shows(blocks_of("backup", "Restore", "text")[0].splitlines(), output)
        self.assertNotIn("Warning", output)
        self.assertEqual(json.loads(self.type(f"sbctl request show {request['id']} -o json"))["status"], "expired")
        self.carry_out(self.ask("app/db"))
        # The nightly line has not taken the name.
        self.type(backup)

    def test_a_restore_warns_of_a_newer_backup(self):
        self.back_up_before_and_after("later")
        # As after a copy to another machine, the times of the files say nothing.
        self.type("touch /var/backups/secret-broker/before-upgrade.dump; echo text >/var/backups/secret-broker/other.dump; "
                  "touch --date yesterday /var/backups/secret-broker/other.dump")
        output = self.type(blocks_of("backup", "Restore")[0])
        self.assertRegex(output, r"restore: /var/backups/secret-broker/before-upgrade.dump was created at \d{4}-")
        self.assertRegex(output, r"Warning: This is not the newest backup. /var/backups/secret-broker/\d{4}-\S+ was created at")
        self.assertNotIn("sb-server", self.services)

    def test_restore_replaces_configured_database(self):
        """The manual of 0.3.0 has restored into `restored`, and left the earlier database."""
        self.systemctl("stop", "sb-server")
        self.sql("CREATE DATABASE restored TEMPLATE secret_broker OWNER sb_owner")
        self.type("sed --in-place '/^DATABASE_URL/s/secret_broker/restored/' /etc/secret-broker/server.env; systemctl start sb-server")
        self.type(blocks_of("backup", "Back up")[0] + "sbctl project create lost")
        output = self.type("".join(blocks_of("backup", "Restore")))
        self.log_in()
        self.assertEqual(json.loads(self.type("sbctl project list -o json")), [])
        aside = re.search(r"The old database restored was renamed to (\w+)", output).group(1)
        self.assertEqual(self.sql("SELECT name FROM projects", aside), "lost\n")
        self.assertEqual(self.sql("SELECT count(*) FROM users", "secret_broker"), "2\n")
        self.carry_out(self.ask("app/db"))

    def databases(self):
        return self.sql("SELECT datname FROM pg_database WHERE datname !~ '^(postgres|template.)$' ORDER BY 1").split()

    def test_failed_restore_leaves_database_unchanged(self):
        request = self.ask("app/db")
        # Through a pipe, the dump ends with data. In a file, pg_dump 17 appends a copy of its contents list, which nothing reads.
        self.type("(cd /; runuser -u postgres -- pg_dump --format custom secret_broker) | head --bytes -100 >cut.dump")
        # This backup can be read, but only a superuser could load it. The function might be one of ours.
        self.sql("CREATE FUNCTION sb_time() RETURNS timestamptz LANGUAGE internal AS 'now'", "secret_broker")
        self.type("sb-server backup --file refused.dump")
        restore = "sb-server restore --replace --file"
        # The command refuses before it loads anything.
        self.assertIn("stop all servers", self.type(f"{restore} refused.dump", exit_code=1))
        self.systemctl("stop", "sb-server")
        for file in ("cut.dump", "refused.dump"):
            output = self.type(f"{restore} {file}", exit_code=1)
            self.assertEqual(self.databases(), ["secret_broker"])
            self.assertIn(f"{file} could not be loaded. Nothing was restored, and the database secret_broker is unchanged.", output)
        self.systemctl("start", "sb-server")
        self.carry_out(request)

    def test_killed_restore_can_be_repeated_and_undone(self):
        self.type(blocks_of("backup", "Back up")[0] + "sbctl project create kept")
        restore, start = blocks_of("backup", "Restore")
        # The script starts pg_restore with `setpriv`. This one kills the command when the load begins.
        self.append("/root/setpriv", '#!/bin/sh\ncase $* in *--no-owner*) kill -KILL 0;; esac\nexec /usr/bin/setpriv "$@"\n')
        self.systemctl("stop", "sb-server")
        self.type("chmod +x setpriv; ! PATH=$PWD:$PATH setsid --wait sb-server restore --replace --file /var/backups/secret-broker/* "
                  "--env-file /etc/secret-broker/server.env --service-user root")
        self.assertRegex(" ".join(self.databases()), r"^sb_restoring_\w+ secret_broker$")
        aside = re.search(r"was renamed to (\w+)", self.type(restore)).group(1)
        self.assertEqual(self.databases(), ["secret_broker", aside])

        way_back = re.search(r"(?m)^(    .*\n)+", section_of("backup", "Undo a restore")).group()
        self.assertEqual(self.type(way_back.replace("NAME RENAME", f"{aside} RENAME") + start).replace("ALTER DATABASE\n", ""), "")
        self.assertEqual(self.databases(), ["secret_broker"])
        self.assertEqual([project["name"] for project in json.loads(self.type("sbctl project list -o json"))], ["kept"])

    def test_restore_works_with_remote_postgresql(self):
        """As on Azure, a role of the administrator owns the schema of a new database."""
        self.type(*blocks_of("backup", "Back up"))
        self.sql("CREATE ROLE cloud_admin; CREATE ROLE installer LOGIN CREATEDB PASSWORD 'its-password' IN ROLE sb_owner, cloud_admin; "
                 "ALTER DATABASE template0 ALLOW_CONNECTIONS true")
        self.sql("ALTER SCHEMA public OWNER TO cloud_admin", "template0")
        self.addCleanup(self.sql, "ALTER SCHEMA public OWNER TO pg_database_owner", "template0")
        self.replaced = {"db.example.org": "127.0.0.1", "password=…": "password=its-password", "--replace": "--replace --app-role sb_app",
                         "sslmode=verify-full": "sslmode=disable"}
        login = re.search("DATABASE_URL='.*?'", section_of("operations", "Migrate the database")).group()
        self.type(f"export {login}\n" + "".join(blocks_of("backup", "Restore")))
        self.log_in()
        self.carry_out(self.ask("app/db"))

    def test_tls_instructions_work_for_trial(self):
        self.make_certificate()
        port = free_port()
        self.replaced = {"broker.example.org:8443": f"localhost:{port}", "API_ADDR=:8443": f"API_ADDR=127.0.0.1:{port}"}
        (commands,) = blocks_of("install", "TLS")
        self.type(commands)
        self.type("".join(commands.splitlines(keepends=True)[:2]) + "sbctl login ben@example.org", "ben")
        request = self.ask("app/db")
        self.assertIn(f"https://localhost:{port}/requests/", self.type(f"sbctl request show {request['id']}"))
        self.carry_out(request)

    def start_mail_server(self):
        self.make_certificate()
        server = socketserver.ThreadingTCPServer(("127.0.0.1", 0), MailSession)
        server.daemon_threads, server.recipients, server.tls = True, [], ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        server.tls.load_cert_chain(f"{self.machine}/root/server.crt", f"{self.machine}/root/server.key")
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        self.replaced = {"mail.example.org:587": f"localhost:{server.server_address[1]}"}
        self.type("echo SB_OUTBOUND_CA_FILE=/root/company-ca.crt >>/etc/secret-broker/server.env")
        return server.recipients

    def test_email_is_delivered_after_smtp_password_is_corrected(self):
        recipients = self.start_mail_server()
        step = "5. Identity provider and email"
        # test_tutorial.py has an identity provider.
        commands = re.sub(r"(?m)^SB_OIDC_.*\n", "", blocks_of("tutorial", step)[0])
        output = self.type(f"touch oidc-secret; echo wrong >smtp-password\n{commands}", exit_code=1)
        self.assertRegex(output, "FAIL +mail +: Cannot send email through localhost.*Login denied")
        self.type(blocks_of("tutorial", "6. A rule for production")[0].splitlines()[-1])
        request = self.ask("app/db")
        wait_for(lambda: re.search("warn +messages +: 1 for the mail server failed.*Login denied", self.type("sb-server doctor", exit_code=1)),
                 "doctor names the mail that has failed")

        output = self.type(f"echo {MAIL_PASSWORD} >/etc/secret-broker/smtp-password; systemctl restart sb-server; sb-server doctor")
        assert_shows([line for line in blocks_of("tutorial", step, "text")[0].splitlines() if " mail " in line], output)
        wait_for(lambda: recipients, "Ben gets a mail")
        self.assertEqual(recipients, ["ben@example.org"])
        self.carry_out(request)
        wait_for(lambda: "ada@example.org" in recipients, "Ada gets a mail")
        self.assertRegex(self.type("sb-server doctor"), "ok +messages")

    def test_invitations_are_sent_by_email(self):
        recipients = self.start_mail_server()
        commands = re.sub(r"(?m)^SB_OIDC_.*\n", "", blocks_of("tutorial", "5. Identity provider and email")[0])
        self.type(f"touch oidc-secret; echo {MAIL_PASSWORD} >smtp-password\n{commands}")
        # The trial already has Ben.
        output = self.type(blocks_of("sign-in", "Invite people")[0].replace("ben@", "bea@"))
        assert_shows(blocks_of("sign-in", "Invite people", "text")[0].replace("ben@", "bea@").splitlines(), output)
        self.assertEqual(sorted(recipients), ["bea@example.org", "carl@example.org"])

    def test_doctor_reports_email_to_unknown_mailbox(self):
        self.start_mail_server()
        commands = re.sub(r"(?m)^SB_OIDC_.*\n", "", blocks_of("tutorial", "5. Identity provider and email")[0])
        self.type(f"touch oidc-secret; echo {MAIL_PASSWORD} >smtp-password\n{commands}")
        self.type(blocks_of("tutorial", "6. A rule for production")[0].splitlines()[-1])
        self.sql("UPDATE users SET email = 'mistyped@example.org' WHERE email = 'ben@example.org'", "secret_broker")
        self.ask("app/db")
        warning = "warn +messages +: 1 for the mail server failed in the last day and will not be retried.*no such mailbox"
        wait_for(lambda: re.search(warning, self.type("sb-server doctor")), "doctor names the mail that was given up")
        self.sql("UPDATE notification_outbox SET finished_at = finished_at - interval '1 day'", "secret_broker")
        self.assertRegex(self.type("sb-server doctor"), "ok +messages")

    def test_example_rules_skip_approval_only_for_development(self):
        commands = "".join(block for heading in ("Roles", "Projects and environments", "Scopes", "Policies and workflows",
                                                 "No approval for development")
                           for block in blocks_of("access", heading))
        # At a terminal, the reader confirms the weaker rule.
        self.type(commands.replace("policy create development", "policy create development --yes"))
        for secret, status in (("dev/db", "approved"), ("prod/db", "pending"), ("other/db", "pending")):
            self.assertEqual(self.ask(secret, "--kv-mount kv --justification x", "vault")["status"], status, secret)
        # The agent of a trial serves files.
        self.type(re.search(".*set-targets billing/dev.*", commands).group().replace("vault,kv_mount=kv", "file") + " --yes")
        self.is_executed(self.ask("dev/db"))

    def test_ticket_pattern_matches_only_ticket_numbers(self):
        self.type(blocks_of("access", "Ticket numbers")[0].replace("crm/prod", "standard"))
        for text in ("switch to SHA-256", "DEVOPS-1"):
            self.assertIn("Name the ticket", self.type(f"! sbctl request patch file app/db --generate A --justification '{text}'"))
        self.carry_out(self.ask("app/db", "--justification 'New RSA-4096 key after CVE-2026-41284, OPS-459'"))
        self.type("sbctl report requests -o csv >report.csv")
        with open(f"{self.machine}/root/report.csv", encoding="utf-8-sig") as report:
            self.assertEqual([row["ticket"] for row in csv.DictReader(report)], ["OPS-459"])


if __name__ == "__main__":
    if os.geteuid() != 0:
        print("needs root, whom PostgreSQL lets in as its administrator")
        sys.exit(77)
    unittest.main(verbosity=2)
