#!/usr/bin/env python3
"""A production server moves from its key file to the transit engine of a real OpenBao."""

import os
import unittest

from broker import BUILD
from keys.test_key_file import PREVIOUS, KeyFileTest
from openbao import OpenBao, program


class KeyMove(KeyFileTest):
    def test_second_factors_and_waiting_values_survive(self):
        bao = OpenBao(program(f"{BUILD}/tests"), self.folder)
        self.addCleanup(bao.stop)
        bao.must("POST", "sys/mounts/transit", {"type": "transit"})
        bao.must("POST", "transit/keys/broker")
        transit = {"SB_KMS_BACKEND": "vault-transit", "SB_KMS_VAULT_ADDR": bao.url, "SB_KMS_VAULT_KEY": "broker", "SB_KMS_VAULT_TOKEN": bao.token}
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
