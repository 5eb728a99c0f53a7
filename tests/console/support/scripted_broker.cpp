#include "tests/console/support/scripted_broker.h"

#include <QTcpSocket>

using namespace Qt::StringLiterals;

namespace sb::test {

namespace {

constexpr int timeout = 50;

QByteArray startOf(const ScriptedRequest &request)
{
    return request.method + ' ' + request.target;
}

} // namespace

QByteArray json(QByteArray text)
{
    return text.replace('\'', '"');
}

QByteArray requestId(int number)
{
    return "1f0c2b6e-8f6a-4f0e-9a54-" + QByteArray::number(number).rightJustified(12, '0');
}

QByteArray requestOf(int number, const QByteArray &status)
{
    return json("{'id':'" + requestId(number) + "','type':'patch','status':'" + status +
                "','requester_id':'7d444840-9dc0-11d1-b245-5ffdce74fad2','target_provider_type':'"
                "file','target_secret_ref':'a',"
                "'created_at':'2026-01-01T00:00:00Z'}");
}

QByteArray waitingRequests(int count)
{
    QByteArrayList all;
    for (int number = 0; number < count; ++number)
        all.append(requestOf(number, "pending"));
    return '[' + all.join(',') + ']';
}

ScriptedBroker::ScriptedBroker(const QSslConfiguration &tls)
    : m_responses{{"POST /api/v1/auth/login",
                   {.body = json("{'token':'t','expires_at':'2030-01-01T00:00:00Z','user':{'id':"
                                 "'7d444840-9dc0-11d1-b245-5ffdce74fad2','email':'a@b',"
                                 "'display_name':''}}")}},
                  {"GET /api/v1/users/me",
                   {.body = json("{'id':'7d444840-9dc0-11d1-b245-5ffdce74fad2','email':'a@b',"
                                 "'permissions':['secret.approve'],'grants':[]}")}},
                  {"", {.body = "[]"}}},
      server(
          [this](const ScriptedRequest &request) {
              const std::scoped_lock lock(m_mutex);
              for (const auto &[start, given] : m_responses) {
                  if (startOf(request).startsWith(start))
                      return given;
              }
              return ScriptedResponse{.status = 404};
          },
          tls)
{}

void ScriptedBroker::setResponse(int status, const QByteArray &body)
{
    setResponse(""_ba, {.status = status, .body = body});
}

void ScriptedBroker::setResponse(const QByteArray &start, const ScriptedResponse &given)
{
    const std::scoped_lock lock(m_mutex);
    m_responses[start] = given;
}

int ScriptedBroker::count(const QByteArray &start) const
{
    int found = 0;
    for (const ScriptedRequest &each : server.requests())
        found += startOf(each).startsWith(start) ? 1 : 0;
    return found;
}

SpoilingProxy::SpoilingProxy(const QUrl &to)
    : m_server(to), server([this](const ScriptedRequest &request) { return responseTo(request); })
{}

void SpoilingProxy::spoil(const QByteArray &start, const ScriptedResponse &instead)
{
    const std::scoped_lock lock(m_mutex);
    m_spoiled[start] = instead;
}

void SpoilingProxy::delay(const QByteArray &start, std::chrono::milliseconds by)
{
    const std::scoped_lock lock(m_mutex);
    m_delays[start] = by;
}

void SpoilingProxy::spoilNothing()
{
    const std::scoped_lock lock(m_mutex);
    m_spoiled.clear();
    m_delays.clear();
}

std::vector<ScriptedRequest> SpoilingProxy::requests(const QByteArray &start) const
{
    std::vector<ScriptedRequest> found;
    for (const ScriptedRequest &each : server.requests()) {
        if (startOf(each).startsWith(start))
            found.push_back(each);
    }
    return found;
}

std::vector<ScriptedRequest> SpoilingProxy::submissions() const
{
    std::vector<ScriptedRequest> found = requests("POST /api/v1/requests");
    std::erase_if(found, [](const ScriptedRequest &each) {
        return each.target != "/api/v1/requests" && each.target != "/api/v1/requests/read";
    });
    return found;
}

ScriptedResponse SpoilingProxy::responseTo(const ScriptedRequest &request)
{
    if (request.target.startsWith("/api/v1/events"))
        return {.status = 404};
    ScriptedResponse response = pass(request);
    // A form asks for a preview before it submits, so the path of submissions does not mean that.
    const auto matches = [call = startOf(request)](const QByteArray &start) {
        return call.startsWith(start) &&
               !(start == "POST /api/v1/requests" && call.startsWith(start + "/preview"));
    };
    const std::scoped_lock lock(m_mutex);
    for (const auto &[start, instead] : m_spoiled) {
        if (matches(start))
            return instead;
    }
    for (const auto &[start, by] : m_delays) {
        if (matches(start))
            response.delay = by;
    }
    return response;
}

ScriptedResponse SpoilingProxy::pass(const ScriptedRequest &request) const
{
    QTcpSocket socket;
    socket.connectToHost(m_server.host(), static_cast<quint16>(m_server.port()));
    QByteArray text = startOf(request) + " HTTP/1.1\r\nConnection: close\r\n";
    for (const auto &[name, value] : request.headers) {
        if (name != "connection")
            text += name + ": " + value + "\r\n";
    }
    socket.write(text + "\r\n" + request.body);
    while (!m_isClosing && socket.state() != QAbstractSocket::UnconnectedState)
        static_cast<void>(socket.waitForReadyRead(timeout));
    const QByteArray all = socket.readAll();
    const qsizetype headEnd = all.indexOf("\r\n\r\n");
    if (headEnd < 0)
        return {.status = 502};
    const QList<QByteArray> lines = all.first(headEnd).split('\n');
    ScriptedResponse response{.status = lines.first().split(' ').value(1).toInt(),
                              .body = all.mid(headEnd + 4)};
    for (const QByteArray &line : lines.mid(1)) {
        const qsizetype colon = line.indexOf(':');
        const QByteArray name = line.first(colon).toLower();
        if (name != "content-length" && name != "connection")
            response.headers.emplace_back(name, line.mid(colon + 1).trimmed());
    }
    return response;
}

ScriptedConsole::ScriptedConsole(const console::ConnectionProfile &profile, const QString &email,
                                 const QString &password)
    : app({.settingsPath = settings.filePath(u"console.ini"_s)})
{
    // The usual size, whatever the screen of the test.
    app.window().resize(1280, 840);
    app.window().show();
    app.store().save(profile);
    app.session().signIn(profile, email,
                         core::SecretBytes::copyOf(std::string_view(password.toStdString())));
}

} // namespace sb::test
