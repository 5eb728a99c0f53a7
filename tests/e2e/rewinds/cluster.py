"""Private PostgreSQL nodes that a test can crash, copy and promote. They only listen on sockets in their folder."""

import glob
import os
import pwd
import shutil
import signal
import tempfile
from pathlib import Path

from harness import Database, psql, run, start, wait_for

PROGRAMS = max(glob.glob("/usr/lib/postgresql/*/bin"), key=lambda path: int(Path(path).parent.name))
PRIMARY, COPY = 5001, 5002


class Cluster(Database):
    """One database on two nodes, which are known by their ports. Its URL reaches the one that accepts writes."""

    def __init__(self):
        self.host, self.name, self.nodes = tempfile.mkdtemp(prefix="sb-nodes-"), "broker", {}
        # PostgreSQL refuses to run as root.
        self.unprivileged = []
        if os.getuid() == 0:
            nobody = pwd.getpwnam("nobody")
            self.unprivileged = ["setpriv", f"--reuid={nobody.pw_uid}", f"--regid={nobody.pw_gid}", "--clear-groups", "--pdeathsig", "QUIT"]
            os.chown(self.host, nobody.pw_uid, nobody.pw_gid)
        self.run_program("initdb", "-D", str(PRIMARY), "-U", "sb_owner", "-A", "trust", "-E", "UTF8", "--no-locale", "--no-sync")
        self.start(PRIMARY)
        self.create()

    def url(self, role="sb_owner", name=None):
        return f"host={self.host},{self.host} port={PRIMARY},{COPY} user={role} dbname={name or self.name} target_session_attrs=read-write"

    def run_program(self, program, *arguments):
        run([*self.unprivileged, f"{PROGRAMS}/{program}", *arguments], cwd=self.host)

    def sql_on(self, node, statements):
        return psql(f"host={self.host} port={node} user=sb_owner dbname={self.name}", statements)

    def start(self, node, *settings):
        options = [f"--{setting}" for setting in ("listen_addresses=", "fsync=off", "wal_keep_size=256MB", *settings)]
        self.nodes[node] = start([*self.unprivileged, f"{PROGRAMS}/postgres", "-D", str(node), "-p", str(node), "-k", self.host, *options],
                                 log=f"{self.host}/{node}.log", cwd=self.host)
        wait_for(lambda: run([f"{PROGRAMS}/pg_isready", "-h", self.host, "-p", str(node)], code=None).returncode == 0,
                 lambda: "PostgreSQL accepts connections\n" + Path(self.host, f"{node}.log").read_text(encoding="utf-8"))

    def stop(self, node, how=signal.SIGINT):
        process = self.nodes.pop(node)
        process.send_signal(how)
        process.wait()

    def crash(self, node):
        """Stops without a checkpoint, so the next start has to recover from the log."""
        self.stop(node, signal.SIGQUIT)

    def take_base_backup(self, *options):
        self.run_program("pg_basebackup", "-h", self.host, "-p", str(PRIMARY), "-U", "sb_owner", "-D", str(COPY), "--checkpoint=fast", "--no-sync",
                         *options)

    def start_replica(self):
        self.take_base_backup("--write-recovery-conf")
        self.start(COPY)

    def wait_for_replica(self):
        position = self.sql_on(PRIMARY, "SELECT pg_current_wal_flush_lsn()")
        wait_for(lambda: self.sql_on(COPY, f"SELECT pg_last_wal_replay_lsn() >= '{position}'") == "t", "the replica has caught up")

    def promote(self):
        self.sql_on(COPY, "SELECT pg_promote()")

    def recover_to(self, restore_point):
        """Replays the stopped primary's log on the base backup, up to the restore point."""
        Path(self.host, str(COPY), "recovery.signal").touch(mode=0o644)
        self.start(COPY, f"restore_command=cp ../{PRIMARY}/pg_wal/%f %p", f"recovery_target_name={restore_point}", "recovery_target_action=promote")
        wait_for(lambda: self.sql_on(COPY, "SELECT pg_is_in_recovery()") == "f", "the recovery has ended")

    def drop(self):
        for node in list(self.nodes):
            self.crash(node)
        shutil.rmtree(self.host)
