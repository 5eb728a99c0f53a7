"""Shared functions of the package tests to create and read packages of the current build."""

import glob
import os
import re
import subprocess
import textwrap

from harness import BUILD, SOURCE

NEXT_VERSION = "99.0.0"
# Set by `scripts/test --all`. Otherwise the tests of what all packages have in common make only one.
IS_LONG_RUN = "SB_TEST_ALL" in os.environ
ONE_PACKAGE = () if IS_LONG_RUN else ("-D", "CPACK_COMPONENTS_ALL=cli")
QUICKLY_PACKED = () if IS_LONG_RUN else ("-D", "CPACK_DEBIAN_COMPRESSION_TYPE=gzip")


def run(*command, **more):
    """Returns the command's output as text.

    CalledProcessError contains the text of both streams.
    """
    more.setdefault("check", True)
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, **more)
    return done.stdout


def cached(name):
    """Returns a value from the CMake cache of the build."""
    with open(f"{BUILD}/CMakeCache.txt", encoding="utf-8") as cache:
        return re.search(rf"^{name}:\w+=(.+)$", cache.read(), re.M).group(1)


def built_commit():
    """Returns the commit that the build has found, or an empty text."""
    with open(f"{BUILD}/generated/commit.txt", encoding="ascii") as file:
        return file.read().strip()


def date_of_packages():
    return run("dpkg-parsechangelog", "--file", f"{SOURCE}/packaging/debian/changelog", "--show-field", "Timestamp").strip()


def make_packages(generator, directory, *options, build=BUILD):
    """Packs the current build as "DEB", or a build of the bundle as "RPM".

    Returns a dictionary of paths by name without "secret-broker-".
    """
    try:
        run("cpack", "--config", f"{build}/CPackConfig.cmake", "-G", generator, "-B", directory, *options,
            env={**os.environ, "SOURCE_DATE_EPOCH": date_of_packages()})
    except subprocess.CalledProcessError as failure:
        raise SystemExit(f"cpack failed: {failure.stdout}") from failure
    paths = glob.glob(f"{directory}/*.{generator.lower()}")
    return {re.match(r"secret-broker-([a-z]+)", os.path.basename(path)).group(1): path for path in paths}


def make_next_version(generator, directory, *options, build=BUILD):
    """Packs a simulated next version with changed settings files and one more migration."""
    scripts = f"{SOURCE}/tests/packaging/next_version.cmake;{SOURCE}/packaging/before_packing.cmake"
    return make_packages(generator, directory, "-R", NEXT_VERSION, "-D", f"CPACK_PRE_BUILD_SCRIPTS={scripts}", *options, build=build)


def make_with_conffiles(packages, directory):
    """Creates server and agent packages like the first release, whose settings were conffiles.

    dpkg may ask about changed conffiles during an upgrade.
    """
    os.makedirs(directory)
    for name in ("server", "agent"):
        tree = f"{directory}/{name}"
        run("dpkg-deb", "--raw-extract", packages[name], tree)
        for script in ("postinst", "prerm", "postrm"):
            os.remove(f"{tree}/DEBIAN/{script}")
        settings = f"/etc/secret-broker/{name}.env"
        os.rename(f"{tree}/usr/share/secret-broker/{name}.env", f"{tree}{settings}")
        with open(f"{tree}{settings}", "a", encoding="utf-8") as file:
            file.write("# As it was.\n")
        with open(f"{tree}/DEBIAN/conffiles", "w", encoding="utf-8") as conffiles:
            conffiles.write(f"{settings}\n")
        run("sed", "--in-place", "s/^Version: .*/Version: 0.0.1/", f"{tree}/DEBIAN/control")
        run("dpkg-deb", "--build", "--root-owner-group", tree, f"{directory}/secret-broker-{name}.deb")
    return [f"{directory}/secret-broker-{name}.deb" for name in ("server", "agent")]


def commands_in(text, heading):
    """Returns the shell blocks of a section of a page."""
    section = re.search(rf"^## {heading}\n(.*?)(?=^## |\Z)", text, re.M | re.S).group(1)
    return re.findall(r"^```sh\n(.*?)^```", section, re.M | re.S)


def commands_of(page, heading):
    """Returns the shell blocks of a section of docs/PAGE.md."""
    with open(f"{SOURCE}/docs/{page}.md", encoding="utf-8") as file:
        return commands_in(file.read(), heading)


def container_blocks(heading, language="sh"):
    """Returns the blocks in docs/containers.md between a heading of any level and the next one."""
    with open(f"{SOURCE}/docs/containers.md", encoding="utf-8") as file:
        section = re.search(rf"^#+ {heading}\n(.*?)(?=^##|\Z)", file.read(), re.M | re.S).group(1)
    return [textwrap.dedent(block) for block in re.findall(rf"^ *```{language}\n(.*?)^ *```", section, re.M | re.S)]


def settings_in_docs(program):
    """Returns the settings of the program in docs/configuration.md, and those marked as secrets."""
    with open(f"{SOURCE}/docs/configuration.md", encoding="utf-8") as page:
        section = re.search(rf"^## {program}\n(.*?)(?=^## |\Z)", page.read(), re.M | re.S).group(1)
    rows = re.findall(r"^\| `([A-Z_]+)` \|([^|]*)\|", section, re.M)
    return {name for name, _ in rows}, {name for name, default in rows if "*secret*" in default}
