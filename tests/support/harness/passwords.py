"""For tests that only need a login. The real cost of Argon2id would take a good part of their time."""

import ctypes
import ctypes.util

from .errors import ProgramError


def cheap_password_sql(email: str, password: str) -> str:
    """Returns SQL that stores the password with the cheapest hash. A hash contains its cost, so the server verifies it like any other."""
    sodium = ctypes.CDLL(ctypes.util.find_library("sodium"))
    text, given = ctypes.create_string_buffer(sodium.crypto_pwhash_strbytes()), password.encode()
    passes, memory = ctypes.c_ulonglong(sodium.crypto_pwhash_opslimit_min()), ctypes.c_size_t(sodium.crypto_pwhash_memlimit_min())
    if sodium.sodium_init() < 0 or sodium.crypto_pwhash_str(text, given, ctypes.c_ulonglong(len(given)), passes, memory) != 0:
        raise ProgramError("libsodium could not hash a password.")
    return f"UPDATE users SET password_hash = '{text.value.decode()}' WHERE email = '{email}';"
