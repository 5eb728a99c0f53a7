"""The parts of the `cryptography` package that tests and benchmarks use. Importing this module installs the package if needed."""

from pathlib import Path

from .paths import SOURCE
from .pypi import make_importable

PINS = [line for line in Path(__file__).with_name("requirements.txt").read_text(encoding="utf-8").splitlines() if not line.startswith("#")]
FOLDER = make_importable(f"{SOURCE}/build/pypi", *PINS)

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, padding, rsa, utils
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PrivateKey, X25519PublicKey
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.kdf.hkdf import HKDF
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

__all__ = ["AESGCM", "FOLDER", "HKDF", "Ed25519PrivateKey", "Encoding", "PublicFormat", "X25519PrivateKey", "X25519PublicKey", "ec", "ed25519",
           "hashes", "padding", "rsa", "serialization", "utils", "x509"]
