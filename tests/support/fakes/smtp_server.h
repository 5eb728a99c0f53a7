// A small SMTP server in its own thread that keeps all received mails.
#pragma once

#include "tests/support/fakes/event_thread.h"

#include <atomic>
#include <chrono>
#include <mutex>
#include <vector>

#include <QByteArray>
#include <QSslConfiguration>

namespace sb::test {

struct ReceivedMail
{
    QByteArray from = {};
    QByteArray to = {};
    QByteArray content = {};
    bool wasEncrypted = false;
    /// The user of AUTH PLAIN or LOGIN, or empty.
    QByteArray user = {};
    /// The method of the login, and the client's name in EHLO.
    QByteArray method = {};
    QByteArray client = {};

    /// Returns the decoded part of this media type. Empty if the mail has none.
    [[nodiscard]] QByteArray part(const QByteArray &type) const;
};

class SmtpServer
{
public:
    /// Listens on a free port of 127.0.0.1. Offers STARTTLS if `tls` holds a certificate.
    explicit SmtpServer(const QSslConfiguration &tls = {});
    SmtpServer(const SmtpServer &) = delete;
    SmtpServer &operator=(const SmtpServer &) = delete;
    ~SmtpServer();

    [[nodiscard]] quint16 port() const { return m_port; }

    [[nodiscard]] std::vector<ReceivedMail> mails() const;

    /// The server offers these. PLAIN, LOGIN and CRAM-MD5 work, with any password.
    std::atomic<const char *> loginMethods = "PLAIN";
    /// The answers to the password, RCPT TO and MAIL FROM.
    std::atomic<const char *> loginReply = "235 in";
    std::atomic<const char *> recipientReply = "250 recipient";
    std::atomic<const char *> senderReply = "250 sender";
    /// Delay before the server confirms a complete mail.
    std::atomic<std::chrono::milliseconds> thinkingTime = std::chrono::milliseconds(0);
    /// If false, the server never answers QUIT.
    std::atomic<bool> saysGoodbye = true;

private:
    class Listener;

    bool m_offersTls;
    quint16 m_port = 0;
    mutable std::mutex m_mutex;
    std::vector<ReceivedMail> m_mails;
    Listener *m_listener = nullptr;
    EventThread m_thread;
};

} // namespace sb::test
