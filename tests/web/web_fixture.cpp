#include "tests/web/web_fixture.h"

#include "tests/architecture/source_tree.h"
#include "tests/support/broker/notified_workflows.h"
#include "tests/support/deadline.h"
#include "tests/support/programs/serve_process.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QTest>

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

void writeWithFolder(const QString &path, const QByteArray &content)
{
    QDir().mkpath(QFileInfo(path).path());
    QFile file(path);
    if (!file.open(QIODevice::WriteOnly) || file.write(content) != content.size())
        qFatal("cannot write %s", qPrintable(path));
}

QString idOfNew(const Reply &reply)
{
    if (reply.status != 201)
        qFatal("%d %s", reply.status, reply.body.constData());
    return reply.object().value("id"_L1).toString();
}

QJsonObject requestBody(const QString &ref, const QJsonValue &keys, const QString &justification,
                        const QJsonObject &otherMembers)
{
    QJsonObject body{{u"target_provider_type"_s, u"file"_s},
                     {u"target_secret_ref"_s, ref},
                     {u"cluster_name"_s, u"eu-1"_s},
                     {u"justification"_s, justification},
                     {keys.isArray() ? u"target_keys"_s : u"key_values"_s, keys}};
    for (const QString &name : otherMembers.keys())
        body.insert(name, otherMembers[name]);
    return body;
}

} // namespace

WebFixture::WebFixture() : mail(receiverIdentity().configuration)
{
    const quint16 proxyPort = freePort();
    publicUrl = u"http://localhost:%1/broker"_s.arg(proxyPort);
    broker = std::make_unique<BrokerFixture>(
        [this](config::ServerConfig &config) { configure(config); });
    directUrl = u"http://localhost:%1"_s.arg(QUrl(broker->application->url()).port());
    broker->sql(
        "UPDATE users SET display_name = CASE display_name WHEN 'developer' THEN 'Sven Okafor' "
        "WHEN 'approver' THEN 'Marta Lindqvist' ELSE display_name END");
    startProxy(proxyPort);
    addProject();
    startAgent();
}

WebFixture::~WebFixture()
{
    m_proxy.kill();
    m_proxy.waitForFinished(deadlineMs);
}

void WebFixture::configure(config::ServerConfig &config) const
{
    if (m_strictPort != 0) {
        config.listen.port = m_strictPort;
        config.publicUrl = u"http://localhost:%1"_s.arg(m_strictPort);
        config.requiresSecondFactor = true;
        return;
    }
    allowReceivers(config);
    config.publicUrl = config.pagesUrl = publicUrl;
    config.notifications.mail.url = QUrl(u"smtp://localhost:%1"_s.arg(mail.port()));
    config.notifications.mail.from = u"sb@example.org"_s;
    config.providerLogin.client = {
        .issuer = provider.issuer(),
        .clientId = ScriptedProvider::clientId,
        .clientSecret = core::SecretBytes::copyOf(ScriptedProvider::clientSecret.toStdString())};
    config.providerLogin.name = u"Example Corp"_s;
    config.providerLogin.scopes = u"openid email"_s;
}

QString WebFixture::startStrictServer()
{
    m_strictPort = freePort();
    m_strict = broker->startAnother();
    return u"http://localhost:%1"_s.arg(m_strictPort);
}

void WebFixture::startProxy(quint16 port)
{
    const QStringList rules = sourceText(u"docs/reference/proxies.md"_s)
                                  .split(u'\n')
                                  .filter(QRegularExpression(u"^ +http-request .*/broker"_s));
    const QString file = m_folder.filePath(u"haproxy.cfg"_s);
    writeWithFolder(
        file,
        u"global\n maxconn 100\nlisten pages\n mode http\n timeout connect 1m\n timeout client 1m\n"
        " timeout server 1m\n bind 127.0.0.1:%1\n server one 127.0.0.1:%2\n%3\n"_s.arg(port)
            .arg(QUrl(directUrl).port())
            .arg(rules.join(u'\n'))
            .toUtf8());
    m_proxy.start(u"/usr/sbin/haproxy"_s, {u"-f"_s, file});
    HttpCaller probe(QUrl(u"http://127.0.0.1:%1"_s.arg(port)));
    if (!waitUntil([&] { return probe.send({.path = u"/broker/healthz"_s}).status == 200; }))
        qFatal("haproxy does not forward: %s", m_proxy.readAllStandardError().constData());
}

void WebFixture::addProject()
{
    m_project = idOfNew(broker->post(u"/api/v1/projects"_s, u"admin"_s, R"({"name":"shop"})"));
    for (const QString &name : {u"prod"_s, u"staging"_s}) {
        const QJsonObject environment{
            {u"name"_s, name},
            {u"type"_s, name},
            {u"project_id"_s, m_project},
            {u"targets"_s,
             QJsonArray{QJsonObject{{u"provider_type"_s, u"file"_s},
                                    {u"secret_ref_prefix"_s, u"shop/%1/"_s.arg(name)}}}}};
        idOfNew(broker->post(u"/api/v1/environments"_s, u"admin"_s,
                             QJsonDocument(environment).toJson()));
    }
}

void WebFixture::startAgent()
{
    const QStringList refs{u"shop/prod/db"_s, u"shop/staging/db"_s, u"shop/staging/mailer"_s};
    for (const QString &ref : refs)
        writeSecret(ref, R"({"USER":"shop","PASSWORD":"<b>hunter2</b> & \"co\""})");
    const auto minted = broker->mintAgent(R"({"cluster":"eu-1"})");
    m_agent = std::make_unique<AgentProcess>(
        std::map<QString, QString>{{u"SB_CP_ENDPOINT"_s, broker->application->url()},
                                   {u"SB_INSECURE_TRANSPORT"_s, u"true"_s},
                                   {u"SB_AGENT_ID"_s, minted.id},
                                   {u"SB_AGENT_SECRET"_s, QString::fromLatin1(minted.secret)},
                                   {u"SB_CLUSTER_NAME"_s, u"eu-1"_s},
                                   {u"SB_FILE_ROOT"_s, m_folder.filePath(u"secrets"_s)},
                                   {u"SB_LOCAL_ADDR"_s, u"127.0.0.1:0"_s},
                                   {u"SB_CLAIM_INTERVAL"_s, u"50ms"_s}});
    // The server lists a new store by itself within seconds, and then not for an hour. That must
    // not happen during a test, because it changes secrets and sends events.
    waitForSecrets(refs);
}

void WebFixture::addSecrets(const QStringList &refs)
{
    for (const QString &ref : refs)
        writeSecret(ref, R"({"PASSWORD":"old"})");
    idOfNew(broker->post(u"/api/v1/jobs"_s, u"admin"_s,
                         R"({"job_type":"discover","agent_scope":{"cluster_name":"eu-1"},)"
                         R"("payload":{"target_provider_type":"file"}})"));
    waitForSecrets(refs);
}

void WebFixture::waitForSecrets(const QStringList &refs)
{
    const QByteArray found = "secrets WHERE status = 'present' AND secret_ref IN ('" +
                             refs.join(u"', '"_s).toUtf8() + "')";
    if (!waitUntil([&] { return broker->count(found) == refs.size(); }))
        qFatal("the agent finds no secrets: %s", m_agent->output().constData());
}

QString WebFixture::submit(const QString &who, const QString &ref, const QJsonValue &keys,
                           const QString &justification, const QJsonObject &otherMembers)
{
    const QJsonObject body = requestBody(ref, keys, justification, otherMembers);
    return idOfNew(broker->post(keys.isArray() ? u"/api/v1/requests/read"_s : u"/api/v1/requests"_s,
                                who, QJsonDocument(body).toJson()));
}

QStringList WebFixture::submitSet(const QStringList &refs, const QJsonValue &keys,
                                  const QJsonObject &otherMembers, const QString &who)
{
    QJsonArray members;
    for (const QString &ref : refs)
        members.append(requestBody(ref, keys, u"OPS-840: release 4.2"_s, otherMembers));
    const QJsonObject body{{u"type"_s, keys.isArray() ? u"read"_s : u"patch"_s},
                           {u"requests"_s, members}};
    const Reply reply = broker->post(u"/api/v1/request-sets"_s, who, QJsonDocument(body).toJson());
    if (reply.status != 201)
        qFatal("%d %s", reply.status, reply.body.constData());
    QStringList ids;
    for (const QJsonValue each : reply.json().toArray())
        ids.append(each[u"id"].toString());
    return ids;
}

void WebFixture::post(const QString &id, const QString &verb, const QString &who,
                      const QJsonObject &body) const
{
    const Reply reply =
        broker->post(u"/api/v1/requests/%1/%2"_s.arg(id, verb), who, QJsonDocument(body).toJson());
    QVERIFY2(reply.status < 300, reply.body.constData());
}

void WebFixture::withdrawAll() const
{
    const QString who = u"developer"_s;
    for (const QJsonValue each :
         broker->get(u"/api/v1/requests?status=pending&limit=1000"_s, who).json().toArray()) {
        // Withdrawing one member ends its whole set.
        if (const QString id = each[u"id"].toString(); broker->statusOf(id) == "pending"_L1)
            post(id, u"cancel"_s, who);
    }
}

QString WebFixture::linkInMailTo(const QByteArray &name) const
{
    static const QRegularExpression textPart(u"text/plain.*?\r\n\r\n([^-]*)"_s,
                                             QRegularExpression::DotMatchesEverythingOption);
    static const QRegularExpression link(u"http\\S+/requests/\\S+|(?<=Open Secret Broker: )\\S+"_s);
    QString found;
    for (const ReceivedMail &each : mail.mails()) {
        const QString encoded = textPart.match(QString::fromLatin1(each.content)).captured(1);
        if (each.to.contains(name + '@'))
            found = link.match(QString::fromUtf8(QByteArray::fromBase64(encoded.toLatin1())))
                        .captured();
    }
    return found;
}

void WebFixture::writeSecret(const QString &ref, const QByteArray &content) const
{
    writeWithFolder(m_folder.filePath(u"secrets/%1.json"_s.arg(ref)), content);
}

QJsonObject WebFixture::secret(const QString &ref) const
{
    QFile file(m_folder.filePath(u"secrets/%1.json"_s.arg(ref)));
    return file.open(QIODevice::ReadOnly) ? QJsonDocument::fromJson(file.readAll()).object()
                                          : QJsonObject();
}

} // namespace sb::test
