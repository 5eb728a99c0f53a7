#include "tests/support/fakes/smtp_server.h"

#include <memory>
#include <utility>

#include <QSslSocket>
#include <QTcpServer>
#include <QTimer>

namespace sb::test {

QByteArray ReceivedMail::part(const QByteArray &type) const
{
    const qsizetype head = content.indexOf("\r\nContent-Type: " + type);
    if (head < 0)
        return {};
    const qsizetype body = content.indexOf("\r\n\r\n", head);
    return QByteArray::fromBase64(content.mid(body, content.indexOf("\r\n--", body) - body));
}

class SmtpServer::Listener : public QTcpServer
{
public:
    Listener(SmtpServer &owner, const QSslConfiguration &tls) : m_owner(owner), m_tls(tls) {}

protected:
    void incomingConnection(qintptr descriptor) override
    {
        auto *socket = new QSslSocket(this);
        socket->setSslConfiguration(m_tls);
        socket->setSocketDescriptor(descriptor);
        const auto talk = std::make_shared<Talk>(Talk{.socket = socket});
        connect(socket, &QSslSocket::readyRead, this, [this, talk] { read(*talk); });
        connect(socket, &QSslSocket::disconnected, socket, &QObject::deleteLater);
        socket->write("220 test\r\n");
    }

private:
    struct Talk
    {
        QSslSocket *socket = nullptr;
        bool inData = false;
        bool inLogin = false;
        ReceivedMail mail = {};
    };

    void read(Talk &talk)
    {
        while (talk.socket->canReadLine()) {
            const QByteArray line = talk.socket->readLine();
            if (talk.inData)
                takeData(talk, line);
            else if (const QByteArray response = responseTo(talk, line.trimmed());
                     !response.isEmpty())
                talk.socket->write(response + "\r\n");
            if (talk.socket->property("upgrade").toBool()) {
                talk.socket->setProperty("upgrade", false);
                talk.socket->flush();
                talk.socket->startServerEncryption();
            }
        }
    }

    void takeData(Talk &talk, const QByteArray &line)
    {
        if (line.trimmed() != ".") {
            talk.mail.content += line;
            return;
        }
        talk.inData = false;
        {
            const std::scoped_lock lock(m_owner.m_mutex);
            m_owner.m_mails.push_back(talk.mail);
        }
        QTimer::singleShot(m_owner.thinkingTime.load(), talk.socket,
                           [socket = talk.socket] { socket->write("250 kept\r\n"); });
    }

    /// Returns an empty value to send no response.
    QByteArray responseTo(Talk &talk, const QByteArray &line)
    {
        if (std::exchange(talk.inLogin, false)) {
            if (talk.mail.method == "LOGIN" && talk.mail.user.isEmpty()) {
                talk.mail.user = QByteArray::fromBase64(line);
                talk.inLogin = true;
                return "334 ";
            }
            if (talk.mail.method == "PLAIN")
                talk.mail.user = QByteArray::fromBase64(line).split('\0').value(1);
            return m_owner.loginReply.load();
        }
        const QByteArray verb = line.left(4).toUpper();
        if (verb == "EHLO") {
            talk.mail.client = line.mid(5);
            if (m_owner.m_offersTls && !talk.socket->isEncrypted())
                return "250-test\r\n250 STARTTLS";
            return QByteArray("250-test\r\n250 AUTH ") + m_owner.loginMethods.load();
        }
        if (verb == "STAR") {
            talk.socket->setProperty("upgrade", true);
            return "220 go";
        }
        if (verb == "AUTH") {
            talk.inLogin = true;
            talk.mail.method = line.mid(5);
            return "334 ";
        }
        if (verb == "MAIL") {
            talk.mail = {.from = line.mid(10),
                         .wasEncrypted = talk.socket->isEncrypted(),
                         .user = talk.mail.user,
                         .method = talk.mail.method,
                         .client = talk.mail.client};
            return m_owner.senderReply.load();
        }
        if (verb == "RCPT") {
            talk.mail.to = line.mid(8);
            return m_owner.recipientReply.load();
        }
        if (verb == "DATA") {
            talk.inData = true;
            return "354 go";
        }
        if (verb == "QUIT")
            return m_owner.saysGoodbye ? "221 bye" : "";
        return "500 unknown";
    }

    SmtpServer &m_owner;
    QSslConfiguration m_tls;
};

SmtpServer::SmtpServer(const QSslConfiguration &tls) : m_offersTls(!tls.localCertificate().isNull())
{
    m_thread.run([this, &tls] {
        m_listener = new Listener(*this, tls);
        if (!m_listener->listen(QHostAddress::LocalHost))
            qFatal("the SMTP server cannot listen");
        m_port = m_listener->serverPort();
    });
}

SmtpServer::~SmtpServer()
{
    m_thread.run([this] { delete m_listener; });
}

std::vector<ReceivedMail> SmtpServer::mails() const
{
    const std::scoped_lock lock(m_mutex);
    return m_mails;
}

} // namespace sb::test
