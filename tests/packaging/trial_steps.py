"""Types the first sections of docs/install.md as they stand, on a clean machine without PostgreSQL."""

import os
import re

from debian_machine import DebianMachine, in_tree
from package_fixture import commands_of

PASSWORD = "a long enough password"
VALUE = "the first value"
NEW_PASSWORD = (("New password: ", PASSWORD), ("New password again: ", PASSWORD))
ADA = ("Password of ada@example.org: ", PASSWORD)
BEN = ("Password of ben@example.org: ", PASSWORD)


def clean_machine(suite, packages, *installed):
    """Returns a booted machine with the packages in /root/packages. `installed` names packages of Debian that it has already."""
    machine = DebianMachine(suite)
    try:
        for path in packages:
            machine.put(path, f"/root/packages/{os.path.basename(path)}")
        # The machine has no network, and only what the packages need is fetched for it.
        in_tree(machine.tree, "apt-get purge --yes 'postgresql*' && echo 'APT::Install-Recommends false;' >/etc/apt/apt.conf.d/only-needed")
        if installed:
            in_tree(machine.tree, f"apt-get update && apt-get install --yes {' '.join(installed)}")
        machine.fetch("/root/packages/*.deb", "postgresql")
        machine.boot()
    except BaseException:
        machine.end()
        raise
    return machine


def first_request(test, machine):
    patch, approve, read, reveal = commands_of("install", "A first request")

    def approved(said):
        request = re.search(r"Requested ([0-9a-f]{8})", said).group(1)
        machine.run_at_terminal(approve.replace("ID", request), (BEN, ADA))
        return request

    written = approved(machine.run_at_terminal(patch, (("PASSWORD: ", VALUE), ("PASSWORD again: ", VALUE))))
    wanted = approved(machine.run_at_terminal(read.replace("ID", written), ()))
    test.assertIn(VALUE, machine.run("cat /var/lib/secret-broker-agent/secrets/app/db.json"))
    test.assertIn(VALUE, machine.run_at_terminal(reveal.replace("ID", wanted), ()))


def try_out(test, suite, packages):
    machine = clean_machine(suite, packages)
    test.addCleanup(machine.end)
    (commands,) = commands_of("install", "First run")
    said = machine.run_at_terminal(f"cd /root/packages; {commands}", (("[Y/n] ", ""), *NEW_PASSWORD, ADA))
    print(said[said.index("ok: "):], flush=True)
    test.assertIn("ada@example.org", machine.run("sbctl whoami"))
    test.assertEqual(machine.run("systemctl is-enabled sb-server sb-agent").split(), ["enabled", "enabled"])
    test.assertNotIn("FAIL", machine.run("sb-server doctor"))
    first_request(test, machine)

    test.assertIn("Ending the trial", machine.fails("sb-server init --trial ada@example.org"))
    machine.run("".join(commands_of("install", "Ending the trial")) + "rm /var/lib/secret-broker-agent/secrets/app/db.json")
    machine.run_at_terminal(commands.split("\n", 1)[1], (*NEW_PASSWORD, ADA))
    first_request(test, machine)
