"""Types the first sections of docs/install.md as they stand, on a clean machine without PostgreSQL."""

import os
import re

from debian_machine import DebianMachine
from debian_tree import in_tree
from package_fixture import commands_of

PASSWORD = "a long enough password"
VALUE = "the first value"
NEW_PASSWORD = (("New password: ", PASSWORD), ("New password again: ", PASSWORD))
ADA = ("Password for ada@example.org: ", PASSWORD)
BEN = ("Password for ben@example.org: ", PASSWORD)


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
    change, approve, read = commands_of("install", "A first request")

    def request_in(output):
        return re.search(r"Requested ([0-9a-f]{8})", output).group(1)

    def approve_elsewhere(output):
        """Ben has a login of his own, as in the browser, because Ada's command still waits."""
        machine.run(f"export XDG_RUNTIME_DIR=$(mktemp -d); printf %s '{PASSWORD}' | sbctl login ben@example.org --password-stdin; "
                    f"sbctl approve {request_in(output)} --yes")

    # A name needs the store, which the agent reports with its first heartbeat.
    machine.run("""timeout 60 sh -c 'until sbctl store list -o json | grep -q \\"file\\"; do sleep 0.2; done'""")
    # Whether sbctl asks about the new secret depends on when the agent has looked for it.
    written = request_in(machine.run_at_terminal(f"{change.strip()} --yes", (("PASSWORD: ", VALUE), ("PASSWORD again: ", VALUE))))
    machine.run_at_terminal(approve.replace("ID", f"{written} --yes"), (BEN, ADA))
    test.assertIn(VALUE, machine.run_at_terminal(read.replace("ID", written), (("Pending", approve_elsewhere),)))
    test.assertIn(VALUE, machine.run("cat /var/lib/secret-broker-agent/secrets/app/db.json"))


def try_out(test, suite, packages):
    machine = clean_machine(suite, packages)
    test.addCleanup(machine.end)
    (commands,) = commands_of("install", "First run")
    output = machine.run_at_terminal(f"cd /root/packages; {commands}", (("[Y/n] ", ""), *NEW_PASSWORD, ADA))
    print(output[output.index("ok: "):], flush=True)
    test.assertIn("ada@example.org", machine.run("sbctl whoami"))
    test.assertEqual(machine.run("systemctl is-enabled sb-server sb-agent").split(), ["enabled", "enabled"])
    test.assertNotIn("FAIL", machine.run("sb-server doctor"))
    first_request(test, machine)

    test.assertIn("Ending the trial", machine.fails("sb-server init --trial ada@example.org"))
    machine.run("".join(commands_of("install", "Ending the trial")) + "rm /var/lib/secret-broker-agent/secrets/app/db.json")
    machine.run_at_terminal(commands.split("\n", 1)[1], (*NEW_PASSWORD, ADA))
    first_request(test, machine)
