"""A stopped `sb-server dev` for tests to copy. A first start creates a cluster, migrates it and hashes passwords, which takes seconds of CPU time.

For the C++ tests, `python3 -m harness.dev_instance FOLDER` prints the path of the instance that it keeps in FOLDER.
"""

import fcntl
import os
import shutil
import sys
from pathlib import Path

from .database import psql
from .deadline import PATIENT_SERVER
from .passwords import cheap_password_sql
from .paths import BIN, BUILD
from .processes import run
from .server import Server


def create_instance(folder: Path) -> None:
    folder.mkdir(parents=True)
    server = Server(str(folder), name="server").dev(PATIENT_SERVER)
    try:
        psql(server.database_url, "".join(cheap_password_sql(user["email"], user["password"]) for user in server.users.values()))
    finally:
        server.stop()
    # Tests kill processes, but the machine keeps running, so what they wrote needn't reach the disk.
    with (folder / "data/postgres/data/postgresql.auto.conf").open("a", encoding="utf-8") as settings:
        print("fsync = off", file=settings)


def kept_instance(place: Path) -> Path:
    """Returns a folder with the instance's `data` and the output of its first start. It's created once for each build of sb-server."""
    program = os.stat(f"{BIN}/sb-server")
    folder = place / f"{program.st_mtime_ns}-{program.st_size}"
    with place.with_suffix(".lock").open("wb") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not folder.exists():
            # Anything else here belongs to an earlier build.
            if place.exists():
                shutil.rmtree(place)
            unfinished = place / "unfinished"
            create_instance(unfinished)
            unfinished.rename(folder)
    return folder


def copy_instance(folder: str) -> None:
    """Lets a `Server` in `folder` skip its first start. Does nothing if it already has data. Not for servers that get their own keys."""
    if not Path(folder, "data").exists():
        # PostgreSQL requires the right owner and mode, so the copy keeps both.
        run(["cp", "-a", "--reflink=auto", str(kept_instance(Path(BUILD, "tests/instances")) / "data"), folder])


if __name__ == "__main__":
    print(kept_instance(Path(sys.argv[1])))
