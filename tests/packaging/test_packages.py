#!/usr/bin/env python3
"""The Debian packages of the current build.

Checks contents, modes, dependencies, units, pages, settings and bill of materials.
"""

import glob
import gzip
import json
import os
import re
import shutil
import subprocess
import tempfile
import unittest

from harness import BUILD, SOURCE, wait_for
from package_fixture import IS_LONG_RUN, ONE_PACKAGE, QUICKLY_PACKED, built_commit, cached, make_packages, run
from settings_page import settings_of

DAEMONS = ("server", "agent")
PROGRAMS = {"server": "sb-server", "agent": "sb-agent", "cli": "sbctl", "console": "sb-console"}
WITH_SETTINGS = ("server", "agent", "cli")
# Debian 13 renamed library packages for the change to 64-bit times.
T64 = "(?:t64)?"
# The highest exposure level that systemd-analyze may report.
MOST_EXPOSURE = 2.5


class Packages(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.directory = tempfile.mkdtemp(prefix="sb-packages-")
        cls.packages = make_packages("DEB", f"{cls.directory}/made", *QUICKLY_PACKED)
        cls.trees = {}
        for name, path in cls.packages.items():
            cls.trees[name] = f"{cls.directory}/{name}"
            run("dpkg-deb", "--raw-extract", path, cls.trees[name])

    @classmethod
    def tearDownClass(cls):
        shutil.rmtree(cls.directory)

    def field(self, name, field):
        return run("dpkg-deb", "--field", self.packages[name], field).strip()

    def modes(self, name):
        """Returns the mode and owner of each path in the archive."""
        found = {}
        for line in run("dpkg-deb", "--contents", self.packages[name]).splitlines():
            mode, owner, _, _, _, path = line.split(maxsplit=5)
            found[path.split(" -> ")[0].removeprefix(".")] = (mode, owner)
        return found

    def test_each_program_has_package(self):
        for name, program in PROGRAMS.items():
            self.assertIn(name, self.packages)
            self.assertEqual(self.modes(name)[f"/usr/bin/{program}"], ("-rwxr-xr-x", "root/root"))

    def test_files_are_owned_and_writable_only_by_root(self):
        for name in self.packages:
            for path, (mode, owner) in self.modes(name).items():
                self.assertEqual(owner, "root/root", path)
                self.assertNotIn("w", mode[4:], path)

    def test_packaged_docs_have_no_broken_links(self):
        for name in self.packages:
            folder = f"{self.trees[name]}/usr/share/doc/secret-broker-{name}"
            pages = glob.glob(f"{folder}/**/*.md", recursive=True)
            expected = ["console.md", "reference/console.md"] if name == "console" else ["README.md", "SECURITY.md", "reference/glossary.md"]
            self.assertLessEqual({f"{folder}/{page}" for page in (*expected, "reference/older-versions.md")}, set(pages))
            for path in pages:
                with open(path, encoding="utf-8") as page:
                    links = set(re.findall(r"\]\((?!https?:)([^)#\s]+)", page.read()))
                for link in links:
                    self.assertTrue(os.path.exists(f"{os.path.dirname(path)}/{link}"), f"{path}: {link}")

    def test_each_package_has_changelog_for_its_version(self):
        for name in self.packages:
            with open(f"{self.trees[name]}/usr/share/doc/secret-broker-{name}/CHANGELOG.md", encoding="utf-8") as changes:
                text = changes.read()
            self.assertIn(f"\n## {self.field(name, 'Version')}", text)
            self.assertIn("](reference/older-versions.md", text)
            with gzip.open(f"{self.trees[name]}/usr/share/doc/secret-broker-{name}/changelog.gz", "rt", encoding="utf-8") as changes:
                newest = changes.read().split("\n -- ")[0]
            self.assertEqual(newest.count("\n  * "), 1, "Changes belong in CHANGELOG.md only.")

    @unittest.skipUnless(built_commit(), "these sources name no commit")
    def test_each_package_records_its_commit(self):
        for name in self.packages:
            self.assertIn(f"Built from commit {built_commit()}.", self.field(name, "Description"))
            with open(f"{self.trees[name]}/usr/share/doc/secret-broker-{name}/sbom.spdx.json", encoding="utf-8") as bill:
                self.assertEqual(json.load(bill)["packages"][0]["sourceInfo"], f"built from commit {built_commit()}")

    def test_packages_have_no_conffiles(self):
        """The packages contain no conffiles.

        An upgrade without a terminal stops at a changed conffile, and every installation changes
        its settings.
        """
        for name in self.packages:
            self.assertFalse(os.path.exists(f"{self.trees[name]}/DEBIAN/conffiles"), name)
            owned = [path for path in glob.glob(f"{self.trees[name]}/etc/**", recursive=True) if os.path.exists(path)]
            # Without the directory, dpkg complains when it upgrades a package that owned one.
            wanted = ("/etc/", "/etc/secret-broker") if name in DAEMONS else ()
            self.assertEqual(owned, [f"{self.trees[name]}{path}" for path in wanted])

    def test_haproxy_example_is_valid(self):
        """Checks the packaged file, with the files that it refers to."""
        with open(f"{self.trees['server']}/usr/share/doc/secret-broker-server/examples/haproxy.cfg", encoding="utf-8") as example:
            text = example.read()
        for line in ("user haproxy", "group haproxy", "chroot /var/lib/haproxy", "option forwardfor"):
            self.assertIn(f"\n    {line}\n", text)
        servers = re.findall(r"^    server .*$", text, re.M)
        self.assertEqual(len([line for line in servers if " ssl verify required ca-file " in line]), 3)
        run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "2", "-subj", "/CN=broker.example.org",
            "-keyout", f"{self.directory}/key", "-out", f"{self.directory}/secret-broker-servers.crt")
        run("sh", "-c", "cat secret-broker-servers.crt key >secret-broker.pem", cwd=self.directory)
        with open(f"{self.directory}/haproxy.cfg", "w", encoding="utf-8") as file:
            file.write(text.replace("/etc/haproxy/", f"{self.directory}/"))
        run("haproxy", "-c", "-f", f"{self.directory}/haproxy.cfg", env={**os.environ, "PATH": f"{os.environ['PATH']}:/usr/sbin"})

    def test_settings_file_lists_every_setting_and_sets_no_undocumented_value(self):
        with open(f"{SOURCE}/docs/configuration.md", encoding="utf-8") as page:
            page = page.read()
        for name in DAEMONS:
            with open(f"{self.trees[name]}/usr/share/secret-broker/{name}.env", encoding="utf-8") as file:
                lines = file.read().splitlines()
            listed = [line.lstrip("#").split("=", 1) for line in lines if re.match(r"#?[A-Z0-9_]+=", line)]
            settings = settings_of(page, f"sb-{name}")
            self.assertEqual([setting for setting, _ in listed], [setting.name for setting in settings])
            defaults = {setting.name: setting.default.strip("`") for setting in settings if setting.has_literal_default}
            for setting, value in listed:
                if f"#{setting}={value}" in lines:
                    self.assertEqual(value, defaults.get(setting, ""), setting)
            chosen = [line for line in lines if line and not line.startswith("#")]
            self.assertEqual(chosen, {"server": [], "agent": [
                "SB_AGENT_PRIVATE_KEY_FILE=/var/lib/secret-broker-agent/agent.key"]}[name])

    def test_unconfigured_server_reports_missing_setting(self):
        done = subprocess.run([f"{self.trees['server']}/usr/bin/sb-server", "check-config"], env={}, capture_output=True,
                              text=True, check=False)
        self.assertEqual(done.returncode, 2)
        self.assertIn("SB_JWT_SECRET", done.stderr)

    def test_packages_declare_expected_dependencies(self):
        for name in self.packages:
            self.assertRegex(self.field(name, "Depends"), r"libc6 \(>= [0-9.]+\)")
            self.assertRegex(self.field(name, "Depends"), rf"libqt6core6{T64} \(>= 6\.")
            self.assertIn("libgcc-s1", self.field(name, "Depends"))
        server = self.field("server", "Depends")
        for wanted in ("libqt6sql6-psql", "libqt6httpserver6", "libpq5", "libsodium23", "libssl3", "libfido2-1", "libzxcvbn0", "adduser"):
            self.assertRegex(server, rf"\b{wanted}{T64}\b")
        self.assertNotRegex(server, r"\bpostgresql\b")
        self.assertIn("postgresql", self.field("server", "Suggests"))
        self.assertIn("adduser", self.field("agent", "Depends"))
        self.assertNotIn("libpq5", self.field("agent", "Depends"))

    def test_programs_import_only_what_debian_provides(self):
        """The build machine may have the runtime of a newer GCC, which would hide a program that can't start anywhere else."""
        for name, program in PROGRAMS.items():
            path = f"{self.trees[name]}/usr/bin/{program}"
            self.assertNotRegex(run("readelf", "--dynamic", "--version-info", path), r"GLIBCXX|CXXABI|libstdc\+\+|RPATH|RUNPATH", program)
            debian = os.path.dirname(re.search(r"(/\S+/libc\.so\.6) ", run("ldd", path))[1])
            loaded = run("ldd", "--function-relocs", path, env={**os.environ, "LD_LIBRARY_PATH": debian})
            self.assertNotRegex(loaded, "not found|undefined symbol", program)
            folders = {os.path.realpath(folder) for folder in re.findall(r"=> (/\S+)/[^/ ]+ ", loaded)}
            self.assertEqual(os.path.commonpath(folders), os.path.realpath(debian), folders)

    def test_programs_hide_their_standard_library(self):
        """Otherwise Debian's libraries would use parts of it together with their own."""
        for name, program in PROGRAMS.items():
            exported = run("nm", "--dynamic", "--defined-only", f"{self.trees[name]}/usr/bin/{program}")
            self.assertNotRegex(exported, "__cxa_throw|__gxx_personality|_ZNSt6locale", program)

    def test_systemd_units_are_valid_and_hardened(self):
        for name in DAEMONS:
            unit = f"{self.trees[name]}{cached('SB_UNIT_DIR')}/sb-{name}.service"
            # The programs are not installed here, so errors about missing programs are expected.
            output = run("systemd-analyze", "verify", "--man=no", "--recursive-errors=no", unit, check=False)
            faults = [line for line in output.splitlines()
                      if f"sb-{name}" in line and "is not executable" not in line and "/usr/bin/sb-" not in line]
            self.assertEqual(faults, [])
            output = run("systemd-analyze", "security", "--offline=true", f"--threshold={int(MOST_EXPOSURE * 10)}", unit)
            level = float(re.search(r"Overall exposure level for \S+: ([0-9.]+)", output).group(1))
            self.assertLessEqual(level, MOST_EXPOSURE)
            with open(unit, encoding="utf-8") as text:
                text = text.read()
            for line in ("Type=notify", "WatchdogSec=30s", f"EnvironmentFile=/etc/secret-broker/{name}.env", "LimitCORE=0"):
                self.assertIn(f"\n{line}\n", text)
            self.assertRegex(text, r"\nLimitMEMLOCK=\d+M\n")
            self.assertIn(f"User=secret-broker{'-agent' if name == 'agent' else ''}\n", text)

    def test_man_pages_match_help_output(self):
        sections = {"server": 8, "agent": 8, "cli": 1, "console": 1}
        pages = {}
        for name, program in PROGRAMS.items():
            path = f"{self.trees[name]}/usr/share/man/man{sections[name]}/{program}.{sections[name]}.gz"
            with gzip.open(path, "rt", encoding="utf-8") as page:
                page = page.read()
            required = ("NAME", "SYNOPSIS", "DESCRIPTION", "SEE ALSO")
            for section in required + (("ENVIRONMENT", "EXIT STATUS") if name in WITH_SETTINGS else ()):
                self.assertIn(f"\n.SH {section}\n", page)
            pages[name] = words = page.replace("\\-", "-").replace("\\e", "\\")
            shown = run(f"{BUILD}/bin/{program}", "--help", env={**os.environ, "QT_QPA_PLATFORM": "offscreen"})
            for term in set(re.findall(r"--[a-z-]+", shown)):
                self.assertIn(term, words, f"{program} {term}")
            with open(f"{SOURCE}/docs/configuration.md", encoding="utf-8") as text:
                for setting in settings_of(text.read(), program) if name in WITH_SETTINGS else ():
                    self.assertIn(f"\n.B {setting.name}\n", page)
        self.assertIn(".SS request patch\n", pages["cli"])
        self.assertIn("--value-stdin", pages["cli"])

    def test_console_has_valid_desktop_entry_and_icon(self):
        share = f"{self.trees['console']}/usr/share"
        self.assertEqual(run("desktop-file-validate", f"{share}/applications/sb-console.desktop"), "")
        output = run("appstreamcli", "validate", "--no-net", f"{share}/metainfo/org.secret_broker.console.metainfo.xml")
        self.assertIn("successful", output)
        with open(f"{share}/applications/sb-console.desktop", encoding="utf-8") as entry:
            icon = re.search(r"^Icon=(.*)$", entry.read(), re.M).group(1)
        self.assertTrue(os.path.exists(f"{share}/icons/hicolor/scalable/apps/{icon}.svg"))

    def test_the_console_runs(self):
        place = f"{self.directory}/some où else"
        os.makedirs(place)
        tree = f"{self.trees['console']}/usr"
        surroundings = {"QT_QPA_PLATFORM": "offscreen", "HOME": place, "LC_ALL": "C.UTF-8"}
        self.assertRegex(run(f"{tree}/bin/sb-console", "--version", env=surroundings), r"^sb-console \d")
        # --help must also work in a login without a display.
        self.assertIn("--server", run(f"{tree}/bin/sb-console", "--help", env={"HOME": place, "LC_ALL": "C.UTF-8"}))
        output = run(f"{tree}/bin/sb-console", env={"HOME": place, "LC_ALL": "C.UTF-8"}, check=False)
        self.assertIn("no display found", output)
        command = [f"{tree}/bin/sb-console", "--settings", f"{place}/console.ini"]
        with subprocess.Popen(command, env=surroundings) as console:
            try:
                wait_for(lambda: os.path.exists(f"{place}/console.ini.instance"), "the console has started")
                # A second instance passes its link to the first one. It exits with 0 only after an
                # answer.
                run(*command, "sbroker://request/7d444840-9dc0-11d1-b245-5ffdce74fad2", env=surroundings)
                self.assertIsNone(console.poll())
            finally:
                console.terminate()

    def test_completion_is_loaded_by_shells(self):
        share = f"{self.trees['cli']}/usr/share"
        surroundings = {"PATH": f"{self.trees['cli']}/usr/bin:{os.environ['PATH']}", "HOME": self.directory, "LC_ALL": "C.UTF-8"}
        path = f"{share}/bash-completion/completions/sbctl"
        output = run("bash", "-c", f"source {path} && complete -p sbctl && COMP_WORDS=(sbctl request '') COMP_CWORD=2 "
                     "COMP_LINE='sbctl request ' COMP_POINT=14 && _sbctl sbctl '' request && echo ${COMPREPLY[*]}", env=surroundings)
        self.assertIn("-F _sbctl sbctl", output)
        self.assertIn("patch", output)
        path = f"{share}/zsh/vendor-completions"
        output = run("zsh", "-f", "-c", f"fpath=({path} $fpath); autoload -Uz compinit; compinit -u -D; echo $_comps[sbctl]", env=surroundings)
        self.assertEqual(output.strip(), "_sbctl")
        path = f"{share}/fish/vendor_completions.d/sbctl.fish"
        self.assertIn("patch", run("fish", "-c", f"source {path}; complete -C 'sbctl request '", env=surroundings))

    def test_bill_of_materials_matches_libraries_and_binary(self):
        for name, program in PROGRAMS.items():
            with open(f"{self.trees[name]}/usr/share/doc/secret-broker-{name}/sbom.spdx.json", encoding="utf-8") as text:
                bill = json.load(text)
            self.assertEqual(bill["spdxVersion"], "SPDX-2.3")
            named = {package["name"]: package["versionInfo"] for package in bill["packages"]}
            for wanted in ("libqt6core6", "libc6", *(() if name == "console" else ("libssl3",))):
                (library,) = (package for package in named if re.fullmatch(wanted + T64, package))
                installed = run("dpkg-query", "--show", "--showformat", "${Version}", library)
                self.assertEqual(named[library], installed)
            self.assertEqual(named["libstdc++"], run("g++", "-dumpfullversion").strip())
            self.assertEqual("libqt6sql6-psql" in named, name == "server")
            sums = {sum["algorithm"]: sum["checksumValue"] for sum in bill["files"][0]["checksums"]}
            shipped = run("sha256sum", f"{self.trees[name]}/usr/bin/{program}").split()[0]
            self.assertEqual(sums["SHA256"], shipped)
            ids = {"SPDXRef-DOCUMENT", *(item["SPDXID"] for item in bill["packages"] + bill["files"])}
            for relation in bill["relationships"]:
                self.assertLessEqual({relation["spdxElementId"], relation["relatedSpdxElement"]}, ids)

    def test_maintainer_matches_build_setting(self):
        contact = cached("SB_PACKAGE_CONTACT")
        for name in self.packages:
            self.assertEqual(self.field(name, "Maintainer"), contact)

    def test_lintian_finds_no_error(self):
        # Tests may run as root, which lintian rejects by default.
        # The server's package has everything that lintian checks: a service, scripts, a user and a manual page.
        packages = self.packages.values() if IS_LONG_RUN else [self.packages["server"]]
        output = run("lintian", "--allow-root", "--fail-on", "error", "--display-info", *packages, check=False)
        errors = [line for line in output.splitlines() if line.startswith("E:")]
        self.assertEqual(errors, [])
        self.assertNotIn("internal error", output)

    def test_repackaging_same_build_gives_identical_bytes(self):
        again = make_packages("DEB", f"{self.directory}/again", *ONE_PACKAGE, *QUICKLY_PACKED)
        self.assertIn("cli", again)
        for name, path in again.items():
            self.assertEqual(run("sha256sum", path).split()[0], run("sha256sum", self.packages[name]).split()[0], name)

    @unittest.skipUnless(os.environ["SB_BUILD_TYPE"] == "Release", "only release builds remove the build path")
    def test_no_build_path_is_leaked(self):
        for name, program in PROGRAMS.items():
            with open(f"{self.trees[name]}/usr/bin/{program}", "rb") as binary:
                self.assertFalse(SOURCE.encode() in binary.read(), f"{program} contains {SOURCE}")


if __name__ == "__main__":
    unittest.main(verbosity=2)
