#!/usr/bin/env python3
"""The sources work on Debian testing, which has the newest Qt, Clang and PostgreSQL."""

import other_debian

other_debian.main("testing", "debian-*", "--full -- -LE '^long$'")
