#!/usr/bin/python3
"""mail_server.py USER PASSWORD CERTIFICATE KEY MAILDIR: a company's mail server on 127.0.0.1:587, made of aiosmtpd.

It takes mail only after STARTTLS and a login.
"""

import signal
import ssl
import sys

from aiosmtpd.controller import Controller
from aiosmtpd.handlers import Mailbox
from aiosmtpd.smtp import AuthResult

USER, PASSWORD, CERTIFICATE, KEY, MAILDIR = sys.argv[1:]


def check_login(_server, _session, _envelope, _mechanism, login):
    return AuthResult(success=(login.login.decode(), login.password.decode()) == (USER, PASSWORD), handled=False)


tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
tls.load_cert_chain(CERTIFICATE, KEY)
Controller(Mailbox(MAILDIR), hostname="127.0.0.1", port=587, server_hostname="mail.example.org", tls_context=tls, require_starttls=True,
           authenticator=check_login, auth_required=True).start()
signal.pause()
