#!/usr/bin/env python3
"""The sources work on Debian 13."""

import other_debian

other_debian.main("trixie", "debian13", "core console")
