#!/usr/bin/env python3
"""The RPMs and archives of `scripts/package --bundle`, on two systems that are older than this one.

The RPMs are installed on Debian 11 with systemd. The archives run in a tree that has only the glibc of AlmaLinux 8, a rebuild of
RHEL 8, and its places for root certificates. On both, sbctl requests a change, the console approves it, and the agent writes it
to OpenBao. All connections use TLS and the system's root certificates. Pictures of the console are left in tests/bundle of the build.
"""

import ctypes
import glob
import json
import os
import platform
import shutil
import ssl
import subprocess
import sys
import tempfile
import unittest
import urllib.request

import openbao
from broker import Broker
from debian_machine import DebianMachine
from harness import BUILD, SOURCE, wait_for, wait_for_log
from package_fixture import make_next_version, run

BUNDLE = f"{SOURCE}/build/bundle"
# conda-forge's sysroot_linux-64 2.28 holds the files of glibc-2.28-236.el8_9.13.x86_64.rpm from AlmaLinux 8.9.
ALMA_GLIBC = f"{BUNDLE}/conda/x86_64-conda-linux-gnu/sysroot"
PROGRAMS = {"agent": "sb-agent", "cli": "sbctl", "console": "sb-console"}
# Beside glibc: the shell for scriptlets, and the package with useradd, which Fedora's own packages require under this name.
OFFERED = ("/bin/sh", "shadow-utils")
# Features of rpm itself. The packages of CentOS 7 and Fedora 27 require the same, as `rpm --query --requires` shows there.
FEATURES = ("rpmlib(CompressedFileNames)", "rpmlib(FileDigests)", "rpmlib(PayloadFilesHavePrefix)", "rpmlib(PayloadIsXz)")
RPM = "rpm --force-debian"
VAULT = "https://127.0.0.1:8200"


def offers_of_the_base():
    return [*run("/usr/lib/rpm/elfdeps", "--provides", f"{ALMA_GLIBC}/lib64/libc-2.28.so").split(), *OFFERED]


class Bundle(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.directory = tempfile.mkdtemp(prefix="sb-bundle-")
        cls.addClassCleanup(shutil.rmtree, cls.directory)
        os.chmod(cls.directory, 0o755)
        subprocess.run([f"{SOURCE}/scripts/package", f"{cls.directory}/made", "--bundle"], check=True)
        cls.rpms, cls.archives = ({name: glob.glob(f"{cls.directory}/made/secret-broker-{name}-*{end}")[0] for name in PROGRAMS}
                                  for end in (".x86_64.rpm", "-linux-x86_64.tar.xz"))
        cls.next_agent = make_next_version("RPM", f"{cls.directory}/next", "-D", "CPACK_COMPONENTS_ALL=agent", build=BUNDLE)["agent"]
        bao = openbao.program(f"{BUILD}/tests")
        cls.machine = DebianMachine("bullseye")
        cls.addClassCleanup(cls.machine.end)
        cls.machine.fetch("rpm", "ca-certificates", "fontconfig-config")
        cls.machine.boot()
        cls.machine.run("apt-get install --yes --no-install-recommends rpm ca-certificates fontconfig-config")
        cls.unpacked = f"{cls.machine.tree}/alma/opt/some où else"
        os.makedirs(cls.unpacked)
        for archive in cls.archives.values():
            run("tar", "--extract", "--strip-components=1", "--directory", cls.unpacked, "--file", archive)
        # From here on, this process and its children share the machine's loopback.
        with open(cls.machine.network(), "rb") as network:
            assert ctypes.CDLL(None).setns(network.fileno(), 0) == 0
        cls.start_servers(bao)
        cls.start_screen()

    @classmethod
    def start(cls, name, *command):
        with open(f"{cls.directory}/{name}.log", "w", encoding="utf-8") as log:
            process = subprocess.Popen(command, stdout=log, stderr=log)
        cls.addClassCleanup(process.wait)
        cls.addClassCleanup(process.terminate)

    @classmethod
    def start_servers(cls, bao):
        """OpenBao creates an issuer and a certificate for 127.0.0.1, which sb-server uses too."""
        cls.start("bao", bao, "server", "-dev-tls", f"-dev-tls-cert-dir={cls.directory}", "-dev-root-token-id=root", "-dev-no-store-token")
        wait_for_log(f"{cls.directory}/bao.log", "Root Token")
        cls.issuer = f"{cls.directory}/vault-ca.pem"
        cls.broker = Broker(cls.directory, "vault", ca_file=cls.issuer, SB_TLS_CERT_FILE=f"{cls.directory}/vault-cert.pem",
                            SB_TLS_KEY_FILE=f"{cls.directory}/vault-key.pem")
        cls.addClassCleanup(cls.broker.stop)
        cls.users = cls.broker.users

    @classmethod
    def start_screen(cls):
        # Only by TCP, because the machine does not see the files of this one.
        os.environ["DISPLAY"] = "127.0.0.1:0"
        cls.start("screen", "Xvfb", ":0", "-nolock", "-listen", "tcp", "-nolisten", "unix", "-nolisten", "local", "-noreset",
                  "-extension", "MIT-SHM", "-screen", "0", "1366x860x24")
        wait_for(lambda: "1366" in run("xdotool", "getdisplaygeometry", check=False), "the screen is ready")
        cls.start("windows", "openbox", "--sm-disable")
        wait_for(lambda: run("xdotool", "get_desktop", check=False) == "0\n", "openbox is ready")

    def test_rpms_need_only_base_system_and_provide_no_libraries(self):
        self.assertEqual(len(os.listdir(f"{self.directory}/made")), 2 * len(PROGRAMS))
        for name, path in self.rpms.items():
            offers, needs = ({line.split()[0] for line in run("rpm", "--query", "--package", what, path).splitlines()}
                             for what in ("--provides", "--requires"))
            self.assertIn("libc.so.6(GLIBC_2.28)(64bit)", needs)
            self.assertLessEqual(needs - offers, {*offers_of_the_base(), *FEATURES})
            self.assertEqual([offer for offer in offers if f"secret-broker-{name}" not in offer], [])
            # Directories of the distribution must not belong to these packages.
            for file in run("rpm", "--query", "--package", "--list", path).splitlines():
                self.assertRegex(file, r"secret.broker|sb-agent|sbctl|sb-console")

    def test_every_library_loads_with_the_glibc_of_almalinux(self):
        """Also those that the other tests do not load, such as the plugin for Wayland."""
        libraries = glob.glob(f"{self.unpacked}/lib/secret-broker-*/**/*.so*", recursive=True)
        self.assertIn("libqwayland.so", map(os.path.basename, libraries))
        for path in libraries:
            output = run(f"{ALMA_GLIBC}/lib64/ld-2.28.so", "--inhibit-cache", "--library-path", f"{ALMA_GLIBC}/lib64", "--list", path)
            for line in output.splitlines():
                self.assertTrue(any(place in line for place in (self.unpacked, ALMA_GLIBC, "linux-vdso", "statically linked")), f"{path}: {line}")

    def test_no_file_contains_build_path(self):
        self.assertEqual(run("grep", "--recursive", "--files-with-matches", "--fixed-strings", BUNDLE, self.unpacked, check=False), "")

    def test_libraries_come_with_licences_and_a_bill_of_materials(self):
        special = {"agent": {"libcurl", "yaml-cpp"}, "cli": {"qrencode", "yaml-cpp"}, "console": {"qtkeychain", "libsecret", "yaml-cpp"}}
        for name in PROGRAMS:
            with open(f"{self.unpacked}/share/doc/secret-broker-{name}/sbom.spdx.json", encoding="utf-8") as bill:
                named = {package["name"] for package in json.load(bill)["packages"][1:]}
            self.assertLessEqual({"qt6-main", "openssl", "libsodium", "libstdcxx", "rapidjson", *special[name]}, named)
            self.assertNotIn("libpq", named)
            for library in named:
                self.assertTrue(os.listdir(f"{self.unpacked}/share/licenses/secret-broker-{name}/{library}"), library)

    def test_rpms_run_and_uninstall_on_debian_11(self):
        machine = self.machine
        for path in self.rpms.values():
            machine.put(path, f"/root/rpms/{os.path.basename(path)}")
        self.assertIn("libc.so.6(GLIBC_2.28)(64bit) is needed", machine.fails(f"{RPM} --install /root/rpms/*.rpm"))
        self.register_the_base_with_rpm()
        # rpm would print a warning here if it unpacked files before their user exists.
        self.assertEqual(machine.run(f"{RPM} --install /root/rpms/*.rpm"), "")
        self.assertEqual(machine.run(f"{RPM} --verify --all 'secret-broker-*'"), "")
        self.assertRegex(machine.run("getent passwd secret-broker-agent"), r":/nonexistent:/usr/sbin/nologin$")
        self.assertEqual(machine.run("stat -c %a:%U:%G /etc/secret-broker/agent.env").strip(), "640:root:secret-broker-agent")
        self.assertEqual((self.unit("UnitFileState"), self.unit("ActiveState")), ("disabled", "inactive"))

        self.assertIn("certificate", machine.fails(self.login("")))
        machine.put(self.issuer, "/usr/local/share/ca-certificates/test.crt")
        machine.run("update-ca-certificates")
        settings = "\n".join(self.agent_settings("debian", "/etc/secret-broker/identity.json"))
        machine.run(f"chown secret-broker-agent /etc/secret-broker/identity.json && echo '{settings}' >>/etc/secret-broker/agent.env && "
                    "systemctl enable --now sb-agent")
        self.change_a_secret("debian", "")

        pid = self.unit("MainPID")
        machine.put(self.next_agent, "/root/next.rpm")
        self.assertIn("/etc/secret-broker/agent.env.rpmnew", machine.run(f"{RPM} --upgrade /root/next.rpm"))
        self.assertIn(settings, machine.run("cat /etc/secret-broker/agent.env"))
        self.assertEqual((self.unit("UnitFileState"), self.unit("ActiveState")), ("enabled", "active"))
        self.assertNotIn(self.unit("MainPID"), (pid, "0"))

        machine.run(f"{RPM} --erase secret-broker-{{agent,cli,console}}")
        self.assertEqual((self.unit("LoadState"), self.unit("ActiveState")), ("not-found", "inactive"))
        left = machine.run("find /usr /etc -name '*secret-broker*' -o -name '*sb-agent*' -o -name '*sbctl*' -o -name 'sb-console*'")
        self.assertEqual(left.split(), ["/etc/secret-broker"])
        self.assertEqual(machine.run("ls /etc/secret-broker").split(), ["agent.env.rpmnew", "agent.env.rpmsave", "identity.json"])

    def test_archives_work_with_almalinux_glibc(self):
        machine = self.machine
        run("cp", "--archive", f"{ALMA_GLIBC}/lib64/.", f"{machine.tree}/alma/lib64")
        shutil.copytree(f"{ALMA_GLIBC}/usr/lib/locale/C.utf8", f"{machine.tree}/alma/usr/lib/locale/C.utf8")
        machine.run("cd /alma && mkdir -p dev proc root tmp && mount --bind /dev dev && mount -t proc proc proc && "
                    "cp --recursive --dereference --parents /etc/fonts /usr/share/fonts .")
        there = "PATH='/opt/some où else/bin' /usr/sbin/chroot /alma"
        self.assertIn("certificate", machine.fails(self.login(there)))
        # update-ca-trust(8) writes this file. The links are those of RHEL 8.
        machine.put(self.issuer, "/alma/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem")
        machine.run("cd /alma/etc && mkdir -p ssl pki/tls/certs && ln -s ../pki/tls/certs ssl/certs && "
                    "ln -s /etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem pki/tls/certs/ca-bundle.crt")
        settings = " ".join(self.agent_settings("alma", "/alma/root/identity.json"))
        agent = machine.run(f"{settings} SB_IDENTITY_FILE=/root/identity.json {there} sb-agent >/root/alma-agent.log 2>&1 & echo $!")
        self.addCleanup(machine.run, f"cat /root/alma-agent.log && kill {agent}")
        self.change_a_secret("alma", there)

    def register_the_base_with_rpm(self):
        """Installs an empty package that offers the same. rpm knows nothing of Debian's packages."""
        offers = " ".join(offers_of_the_base())
        with open(f"{self.directory}/base.spec", "w", encoding="utf-8") as spec:
            spec.write(f"Name: base\nVersion: 8\nRelease: 1\nSummary: base\nLicense: none\nProvides: {offers}\n%description\n%files\n")
        run("rpmbuild", "-bb", "--define", f"_topdir {self.directory}/base", f"{self.directory}/base.spec")
        self.machine.put(f"{self.directory}/base/RPMS/x86_64/base-8-1.x86_64.rpm", "/root/base.rpm")
        self.machine.run(f"{RPM} --install /root/base.rpm")

    def unit(self, field):
        return self.machine.run(f"systemctl show --property {field} --value sb-agent").strip()

    def agent_settings(self, name, identity):
        """Creates an agent for the cluster of that name, with its identity on the machine."""
        self.broker.sbctl("admin", "agent", "create", name, "--provider", "vault", "--cluster", name, "--identity-file", self.machine.tree + identity)
        return [f"SB_CP_ENDPOINT={self.broker.url}", f"SB_IDENTITY_FILE={identity}", f"SB_CLUSTER_NAME={name}", "SB_LOCAL_ADDR=127.0.0.1:0",
                f"SB_VAULT_ADDR={VAULT}", "SB_VAULT_TOKEN=root", "SB_VAULT_KV_MOUNT=secret"]

    def login(self, there):
        user = self.users["developer"]
        return f"SB_SERVER={self.broker.url} {there} sbctl login {user['email']} --password-stdin <<<'{user['password']}'"

    def change_a_secret(self, name, there):
        """`there` stands before each command."""
        self.machine.run(self.login(there))
        sbctl = f"SB_SERVER={self.broker.url} {there} sbctl -o json"
        wait_for(lambda: f'"{name}"' in self.broker.sbctl("admin", "store", "list"), "the agent has reported its store")
        # The machine's output also has standard error, where sbctl warns of the new secret.
        self.machine.run(f"printf tülip | {sbctl} request patch vault {name}/db --cluster {name} --value-stdin PASSWORD --justification Grüße "
                         ">/root/request.json")
        request = json.loads(self.machine.run("cat /root/request.json"))["id"]
        self.approve_in_the_console(request, name, there)
        ended = self.broker.ended(request)
        self.assertEqual(ended["status"], "executed", ended)
        call = urllib.request.Request(f"{VAULT}/v1/secret/data/{name}/db", headers={"X-Vault-Token": "root"})
        with urllib.request.urlopen(call, context=ssl.create_default_context(cafile=self.issuer)) as response:
            self.assertEqual(json.load(response)["data"]["data"], {"PASSWORD": "tülip"})

    def approve_in_the_console(self, request, name, there):
        def is_active(title):
            return title in run("xdotool", "getactivewindow", "getwindowname", check=False)

        def press_until(key, is_so, what):
            wait_for(lambda: is_so() or run("xdotool", "key", key, "sleep", "1"), what)

        user = self.users["approver"]
        console = self.machine.run(f"DISPLAY={os.environ['DISPLAY']} {there} sb-console --server {self.broker.url} --email {user['email']} "
                                   ">/root/console.log 2>&1 & echo $!").strip()
        try:
            wait_for(lambda: is_active("Secret Broker"), "the console asks for the password")
            run("xdotool", "sleep", "2", "type", "--", user["password"])
            run("xdotool", "key", "Return")
            wait_for(lambda: is_active("(1) Secret Broker"), "the inbox has the request")
            press_until("a", lambda: is_active("Approve"), "the console asks for a confirmation")
            press_until("Return", lambda: self.broker.status(request)["status"] != "pending", "the request is approved")
        finally:
            os.makedirs(f"{BUILD}/tests/bundle", exist_ok=True)
            run("import", "-window", "root", f"{BUILD}/tests/bundle/{name}.png")
            print(self.machine.run(f"cat /root/console.log; kill {console}; tail --pid {console} --follow /dev/null"), flush=True)


if __name__ == "__main__":
    if os.geteuid() != 0 or platform.machine() != "x86_64" or not shutil.which("micromamba"):
        print("needs root on x86-64, and micromamba")
        sys.exit(77)
    unittest.main(verbosity=2)
