"""A mail server on loopback that counts emails and discards them."""

import socketserver
import threading


class MailSink(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Conversation)
        self.count = 0
        self.lock = threading.Lock()
        self.settings = {"SB_SMTP_URL": f"smtp://127.0.0.1:{self.server_address[1]}", "SB_SMTP_FROM": "broker@example.org",
                         "SB_SMTP_REQUIRE_TLS": "false", "SB_PUBLIC_URL": "https://broker.example.org"}
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def stop(self) -> None:
        self.shutdown()
        self.server_close()


class Conversation(socketserver.StreamRequestHandler):
    server: MailSink

    def handle(self) -> None:
        self.wfile.write(b"220 sink\r\n")
        for line in self.rfile:
            command = line[:4].upper()
            if command == b"QUIT":
                self.wfile.write(b"221 bye\r\n")
                return
            if command == b"DATA":
                self.wfile.write(b"354 go on\r\n")
                if b".\r\n" not in self.rfile:
                    return
                with self.server.lock:
                    self.server.count += 1
            self.wfile.write(b"250 ok\r\n")
