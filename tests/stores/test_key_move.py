#!/usr/bin/env python3
"""A production server moves from its key file to the transit engine of a real OpenBao, also with a wrong secret ID at first."""

import os
import socket
import unittest
from pathlib import Path

from harness import BUILD, DEADLINE_SECONDS, JWT_SECRET
from keys.test_key_file import PREVIOUS, KeyFileTest
from openbao import OpenBao, program
from released_server import NEW


class KeyMove(KeyFileTest):
    def start_transit(self):
        bao = OpenBao(program(f"{BUILD}/tests"), self.folder)
        self.addCleanup(bao.stop)
        bao.must("POST", "sys/mounts/transit", {"type": "transit"})
        bao.must("POST", "transit/keys/broker")
        return bao, {"SB_KMS_BACKEND": "vault-transit", "SB_KMS_VAULT_ADDR": bao.url, "SB_KMS_VAULT_KEY": "broker"}

    def test_rejected_secret_id_delays_start_without_role_lockout(self):
        bao, transit = self.start_transit()
        bao.must("PUT", "sys/policies/acl/server", {"policy": 'path "transit/*" { capabilities = ["update"] }'})
        bao.must("POST", "sys/auth/approle", {"type": "approle"})
        role = "auth/approle/role/server"
        bao.must("POST", role, {"token_policies": "server", "secret_id_num_uses": 1})
        secret_id = self.create_key("secret-id")
        transit |= {"SB_KMS_VAULT_APPROLE_ROLE_ID": bao.must("GET", f"{role}/role-id")["data"]["role_id"],
                    "SB_KMS_VAULT_APPROLE_SECRET_ID_FILE": secret_id}

        def start_waiting(name, rounds):
            systemd = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
            self.addCleanup(systemd.close)
            systemd.bind(f"{self.folder}/{name}")
            systemd.settimeout(DEADLINE_SECONDS)
            server = self.start_process([f"{NEW}/sb-server", "serve"], name, self.settings("", self.old) | transit | {
                "DATABASE_URL": self.database.url("upgraded_app"), "API_ADDR": "127.0.0.1:0", "SB_JWT_SECRET": JWT_SECRET,
                "NOTIFY_SOCKET": systemd.getsockname()})
            for _ in range(rounds):
                self.assertEqual(systemd.recv(100), b"EXTEND_TIMEOUT_USEC=600000000")
            self.assertRegex(Path(f"{self.folder}/{name}.log").read_text(encoding="utf-8"), "Waiting for the key service.*Retrying at")
            return server, systemd

        server, _ = start_waiting("stopped", 1)
        server.terminate()
        self.assertEqual(server.wait(DEADLINE_SECONDS), 0)

        # A login in each round would lock the role.
        _, systemd = start_waiting("corrected", 6)
        right = Path(self.create_key("right"))
        right.write_text(bao.must("POST", f"{role}/secret-id")["data"]["secret_id"], encoding="utf-8")
        right.replace(secret_id)
        self.assertIn(b"READY=1", (systemd.recv(100) for _ in range(20)))

        # The secret ID is used up now.
        for command in ("doctor", "check-config"):
            self.assertIn("Vault rejected the login", self.command(1, command, "", self.old, **transit))

    def test_second_factors_and_pending_values_survive_move_to_transit(self):
        bao, transit = self.start_transit()
        transit["SB_KMS_VAULT_TOKEN"] = bao.token
        self.add_second_factor("approver")
        request = self.change("waiting")

        self.assertIn(PREVIOUS, self.command(78, "serve", self.old, **transit))
        self.serve("", self.old, self.port, **transit)
        self.rewrap()
        # The versions of the service's key still count while there is a previous key.
        bao.must("POST", "transit/keys/broker/rotate")
        self.rewrap()
        bao.must("POST", "transit/keys/broker/config", {"min_decryption_version": 2})
        os.remove(self.old)
        self.serve("", port=self.port, **transit)

        self.log_in_with_codes()
        self.carry_out(request)
        self.assertEqual(self.secret("waiting"), {"K": "value of waiting"})


if __name__ == "__main__":
    unittest.main(verbosity=2)
