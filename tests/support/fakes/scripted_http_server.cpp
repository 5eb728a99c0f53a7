#include "tests/support/fakes/scripted_http_server.h"

#include <QDateTime>
#include <QLocale>
#include <QPointer>
#include <QSslServer>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTimer>

using namespace Qt::StringLiterals;

namespace sb::test {

namespace {

/// Removes the first complete request from `buffer` and returns it, or returns nullopt.
std::optional<ScriptedRequest> takeRequest(QByteArray &buffer)
{
    const auto headEnd = buffer.indexOf("\r\n\r\n");
    if (headEnd < 0)
        return std::nullopt;
    const QList<QByteArray> lines = buffer.first(headEnd).split('\n');
    const QList<QByteArray> start = lines.first().trimmed().split(' ');
    ScriptedRequest request{.method = start.value(0), .target = start.value(1)};
    for (const QByteArray &line : lines.mid(1)) {
        const auto colon = line.indexOf(':');
        request.headers.emplace_back(line.first(colon).toLower(), line.mid(colon + 1).trimmed());
    }
    const qsizetype length = request.header("content-length").toInt();
    if (buffer.size() < headEnd + 4 + length)
        return std::nullopt;
    request.body = buffer.mid(headEnd + 4, length);
    buffer.remove(0, headEnd + 4 + length);
    return request;
}

/// Clients know our server by its media types. An error without a code stays that of a proxy.
ScriptedResponse withUsualType(ScriptedResponse response, const ScriptedRequest &request)
{
    for (const auto &[name, value] : response.headers) {
        if (name.toLower() == "content-type")
            return response;
    }
    if (response.status >= 400 && response.body.contains(R"("error":)"))
        response.headers.emplace_back("Content-Type", "application/problem+json");
    else if (const QByteArray type = request.header("accept");
             response.status < 204 && !type.isEmpty() && !type.contains('*'))
        response.headers.emplace_back("Content-Type", type);
    return response;
}

QByteArray wireFormOf(const ScriptedResponse &response)
{
    QByteArray text = "HTTP/1.1 " + QByteArray::number(response.status) + " Scripted\r\n";
    bool hasDate = false;
    for (const auto &[name, value] : response.headers) {
        hasDate = hasDate || name.toLower() == "date";
        text += name + ": " + value + "\r\n";
    }
    if (!hasDate)
        text += "Date: " +
                QLocale::c()
                    .toString(QDateTime::currentDateTimeUtc(), u"ddd, dd MMM yyyy hh:mm:ss 'GMT'"_s)
                    .toLatin1() +
                "\r\n";
    if (response.status != 204)
        text += "Content-Length: " + QByteArray::number(response.body.size()) + "\r\n";
    return text + "\r\n" + response.body;
}

} // namespace

QByteArray ScriptedRequest::header(QByteArrayView lowerCaseName) const
{
    for (const auto &[name, value] : headers) {
        if (name == lowerCaseName)
            return value;
    }
    return {};
}

class ScriptedHttpServer::Listener : public QObject
{
public:
    Listener(ScriptedHttpServer &owner, const QSslConfiguration &tls) : m_owner(owner)
    {
        if (owner.m_isTls) {
            auto *secure = new QSslServer(this);
            secure->setSslConfiguration(tls);
            m_server = secure;
        } else {
            m_server = new QTcpServer(this);
        }
        connect(m_server, &QTcpServer::pendingConnectionAvailable, this, &Listener::accept);
    }

    void use(const QSslConfiguration &tls)
    {
        if (!tls.localCertificate().isNull())
            static_cast<QSslServer *>(m_server)->setSslConfiguration(tls);
    }

    quint16 listen(quint16 port)
    {
        if (!m_server->listen(QHostAddress::LocalHost, port))
            qFatal("the scripted server cannot listen: %s", qPrintable(m_server->errorString()));
        return m_server->serverPort();
    }

    void close()
    {
        m_server->close();
        dropConnections();
    }

    void dropConnections()
    {
        // Accepts those that wait in the kernel.
        m_server->waitForNewConnection();
        for (QTcpSocket *socket : m_server->findChildren<QTcpSocket *>())
            socket->abort();
    }

    [[nodiscard]] bool isOpen(int connection) const
    {
        return std::ranges::any_of(m_server->findChildren<QTcpSocket *>(), [&](QTcpSocket *socket) {
            return socket->property("number").toInt() == connection;
        });
    }

private:
    void accept()
    {
        while (QTcpSocket *socket = m_server->nextPendingConnection()) {
            socket->setProperty("number", ++m_connections);
            connect(socket, &QTcpSocket::disconnected, socket, &QObject::deleteLater);
            connect(socket, &QTcpSocket::readyRead, this, [this, socket] { read(socket); });
            read(socket);
        }
    }

    void read(QTcpSocket *socket)
    {
        QByteArray buffer = socket->property("buffer").toByteArray() + socket->readAll();
        while (auto request = takeRequest(buffer)) {
            request->connection = socket->property("number").toInt();
            {
                const std::scoped_lock lock(m_owner.m_mutex);
                m_owner.m_requests.push_back(*request);
            }
            const ScriptedResponse response = withUsualType(m_owner.m_handler(*request), *request);
            const QPointer<QTcpSocket> target(socket);
            QTimer::singleShot(response.delay, this, [target, response] {
                // A closed socket exists until the event loop deletes it.
                if (!target || !target->isOpen() || response.silent)
                    return;
                if (response.cut)
                    target->abort();
                else
                    target->write(wireFormOf(response));
            });
        }
        socket->setProperty("buffer", buffer);
    }

    ScriptedHttpServer &m_owner;
    QTcpServer *m_server = nullptr;
    int m_connections = 0;
};

ScriptedHttpServer::ScriptedHttpServer(Handler handler, const QSslConfiguration &tls)
    : m_handler(std::move(handler)), m_isTls(!tls.localCertificate().isNull())
{
    m_thread.run([this, &tls] {
        m_listener = new Listener(*this, tls);
        m_port = m_listener->listen(0);
    });
}

ScriptedHttpServer::~ScriptedHttpServer()
{
    m_thread.run([this] { delete m_listener; });
}

QUrl ScriptedHttpServer::url() const
{
    return QUrl(u"%1://127.0.0.1:%2"_s.arg(m_isTls ? u"https"_s : u"http"_s).arg(m_port));
}

std::vector<ScriptedRequest> ScriptedHttpServer::requests() const
{
    const std::scoped_lock lock(m_mutex);
    return m_requests;
}

bool ScriptedHttpServer::isOpen(int connection)
{
    bool isOpen = false;
    m_thread.run([&] { isOpen = m_listener->isOpen(connection); });
    return isOpen;
}

void ScriptedHttpServer::dropConnections()
{
    m_thread.run([this] { m_listener->dropConnections(); });
}

void ScriptedHttpServer::goAway()
{
    m_thread.run([this] { m_listener->close(); });
}

void ScriptedHttpServer::comeBack(const QSslConfiguration &tls)
{
    m_thread.run([this, &tls] {
        m_listener->use(tls);
        m_listener->listen(m_port);
    });
}

} // namespace sb::test
