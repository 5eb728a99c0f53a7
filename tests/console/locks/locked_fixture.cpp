#include "tests/console/locks/locked_fixture.h"

#include "console/locks/known_locks.h"
#include "console/locks/locks_dialog.h"
#include "shared/core/clock.h"
#include "shared/lock/lock_yaml.h"
#include "shared/lock/order_request.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/settle.h"
#include "tests/support/programs/crypto_vectors.h"

#include <QClipboard>
#include <QDateTime>
#include <QFileDialog>
#include <QJsonDocument>

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

QByteArray vaultPathOf(const QString &ref)
{
    return "kv/data/" + ref.toUtf8();
}

api::Location locationOf(const QString &ref)
{
    return {.providerType = u"vault"_s,
            .clusterName = u"eu"_s,
            .kvMount = u"kv"_s,
            .effectiveRef = ref};
}

/// An undo checks the time of a version, and that of Kv2Server is fixed.
std::optional<ScriptedResponse> recentVersion(const Kv2Server &vault, const ScriptedRequest &call)
{
    const qsizetype query = call.target.indexOf("?version=");
    if (query < 0)
        return {};
    const QByteArray number = call.target.mid(call.target.indexOf('=', query) + 1);
    const auto versions = vault.history(call.target.first(query).mid("/v1/"_ba.size()));
    return ScriptedResponse{
        .body = R"({"data":{"data":)" + versions.at(number.toUInt() - 1) +
                R"(,"metadata":{"version":)" + number + R"(,"created_time":")" +
                QDateTime::currentDateTimeUtc().toString(Qt::ISODate).toLatin1() + R"("}}})"};
}

} // namespace

LockedFixture::LockedFixture() : m_carlKey(crypto::SystemRandom().bytes(lock::signingKeyBytes))
{
    for (const QString &name : {u"dora"_s, u"carl"_s})
        broker.addUser(name, {u"developer"_s, u"approver"_s});
    broker.sql("UPDATE workflow_definitions SET emergency_role_id = "
               "(SELECT id FROM roles WHERE name = 'approver')");
    vault.intercept([this](const ScriptedRequest &call) { return recentVersion(vault, call); });
    signIn(u"dora"_s);
    QDialog *locks = openLocks();
    clickOn(locks, u"copyKey"_s);
    const auto *result = child<console::Banner>(locks, u"result"_s);
    if (!waitFor([&] { return result->isVisible(); }) || !result->text().startsWith("Copied"_L1))
        qFatal("there is no key: %s", qPrintable(result->text()));
    doraKey = QGuiApplication::clipboard()->text();
    startAgent();
    addLockFile(locks, m_lockPath);
    if (result->text() != "Lock file added."_L1)
        qFatal("the lock file is not added: %s", qPrintable(result->text()));
    locks->reject();
}

void LockedFixture::startAgent()
{
    std::map<QString, QString> variables{
        {u"SB_AGENT_PRIVATE_KEY_FILE"_s, m_folder.filePath(u"agent.key"_s)}};
    AgentProcess printer(variables, {u"--print-key"_s});
    if (printer.exitCode() != 0)
        qFatal("the agent prints no key: %s", printer.output().constData());
    m_agentKey = QString::fromLatin1(printer.output().trimmed().split('\n').last());
    m_lockPath = writeLockFile(u"lock.yaml"_s, u"prod/"_s);
    const auto minted = broker.mintAgent(R"({"cluster":"eu"})");
    variables.insert({{u"SB_CP_ENDPOINT"_s, broker.application->url()},
                      {u"SB_INSECURE_TRANSPORT"_s, u"true"_s},
                      {u"SB_AGENT_ID"_s, minted.id},
                      {u"SB_AGENT_SECRET"_s, QString::fromLatin1(minted.secret)},
                      {u"SB_CLUSTER_NAME"_s, u"eu"_s},
                      {u"SB_VAULT_ADDR"_s, vault.url().toString()},
                      {u"SB_VAULT_TOKEN"_s, QString::fromLatin1(vault.token())},
                      {u"SB_LOCAL_ADDR"_s, u"127.0.0.1:0"_s},
                      {u"SB_CLAIM_INTERVAL"_s, u"50ms"_s}});
    m_agent = std::make_unique<AgentProcess>(
        variables,
        QStringList{u"--lock"_s, m_lockPath, u"--journal"_s, m_folder.filePath(u"journal"_s)});
    if (!waitFor([&] { return broker.count("current_locks") == 1; }))
        qFatal("the agent reports no lock: %s", m_agent->output().constData());
    // An order has whole seconds, and must be younger than the journal.
    const std::int64_t started = core::SystemClock().now().seconds();
    waitFor([&] { return core::SystemClock().now().seconds() > started + 1; });
}

QString LockedFixture::writeLockFile(const QString &name, const QString &prefix)
{
    const QString text = uR"(agent: %1
people: {dora@example.org: [%2], carl@example.org: [%3]}
places:
- {provider_type: vault, cluster_name: eu, kv_mount: kv, secret_ref_prefix: %4, approvals: 1,
   request: [dora@example.org, carl@example.org], approve: [dora@example.org, carl@example.org],
   emergency: [dora@example.org]}
- {provider_type: vault, cluster_name: eu, kv_mount: kv, secret_ref_prefix: dev/,
   unsigned: [patch, read]}
)"_s.arg(m_agentKey, doraKey, lock::toText(lock::publicKeyOf(m_carlKey)), prefix);
    QFile file(m_folder.filePath(name));
    if (!file.open(QIODevice::WriteOnly) || file.write(text.toUtf8()) < 0)
        qFatal("cannot write %s", qPrintable(name));
    return file.fileName();
}

QDialog *LockedFixture::openLocks()
{
    triggerMenu(window(), u"Loc&ks…"_s);
    return dialog<console::LocksDialog>();
}

void LockedFixture::addLockFile(QDialog *locks, const QString &path)
{
    clickOn(locks, u"addLock"_s);
    auto *choice = locks->findChildren<QFileDialog *>().last();
    Q_EMIT choice->fileSelected(path);
    choice->reject();
    settle();
}

void LockedFixture::reset()
{
    while (auto *open = window().findChild<QDialog *>())
        delete open;
    proxy.spoilNothing();
    QDir(lock::ownFolder() + u"/locks"_s).removeRecursively();
    if (!lock::addOwnLock(lock::readLockFile(m_lockPath).value()))
        qFatal("the lock file is not added again");
    settle(session());
    m_earlierCalls = proxy.server.requests().size();
}

console::InboxPage &LockedFixture::requests()
{
    return *allRequests();
}

console::RequestDetail &LockedFixture::open(const QString &id)
{
    requests().open(id);
    settle(session());
    return *requests().findChild<console::RequestDetail *>();
}

void LockedFixture::press(const QString &id, const QString &button)
{
    auto *found = child<QPushButton>(&open(id), button);
    waitFor([&] { return found->isVisible() && found->isEnabled(); });
    click(found);
    settle(session());
}

console::SubmitRequestDialog *LockedFixture::openForm(const QString &ref)
{
    vault.put(vaultPathOf(ref), R"({"PASSWORD":"old-canary-4711","USER":"shop"})");
    auto *form = new console::SubmitRequestDialog(session(), store(), &window());
    api::AccessRequest wanted =
        lock::requestOf({.why = {u"OPS-812: rotation"_s}, .secret = locationOf(ref)});
    wanted.order.clear();
    form->startWith(wanted);
    requests().openSubmit(form);
    settle();
    return form;
}

void LockedFixture::enterValue(QWidget *form, const QByteArray &value)
{
    auto *keys = qobject_cast<console::KeyValueEditor *>(form);
    console::KeyRow &row =
        (keys ? keys : form->findChild<console::KeyValueEditor *>())->rowOf(u"PASSWORD"_s);
    row.become(console::KeyRow::Kind::Value);
    child<QLineEdit>(&row, u"value"_s)->setText(QString::fromUtf8(value));
}

void LockedFixture::pressSend(QWidget *dialog)
{
    auto *button = child<QPushButton>(dialog, u"send"_s);
    waitFor([&] { return button->isEnabled(); });
    click(button);
}

QString LockedFixture::send(QDialog *dialog)
{
    const QPointer<QDialog> open = dialog;
    pressSend(dialog);
    waitUntilClosed(open);
    return broker.value("SELECT id FROM access_requests ORDER BY created_at DESC LIMIT 1");
}

QString LockedFixture::requestChange(const QString &ref, const QByteArray &value)
{
    console::SubmitRequestDialog *form = openForm(ref);
    enterValue(form, value);
    return send(form);
}

QString LockedFixture::readOf(const QString &ref)
{
    console::SubmitRequestDialog *form = openForm(ref);
    form->findChildren<QRadioButton *>().last()->setChecked(true);
    child<QPlainTextEdit>(form, u"names"_s)->setPlainText(u"PASSWORD\nUSER"_s);
    QString id = send(form);
    execute(id);
    return id;
}

QString LockedFixture::submitAsCarl(const QString &ref, const QString &undoneId)
{
    std::vector<client::PatchValue> values;
    values.push_back({.keyName = u"PASSWORD"_s, .value = secretOf("of Carl")});
    lock::OrderOptions options{.values = &values};
    if (undoneId.isEmpty())
        vault.put(vaultPathOf(ref), R"({"PASSWORD":"old"})");
    else
        options = {.undo = lock::idOf(lock::orderFrom(request(undoneId).order.toUtf8()).value())};
    crypto::SystemRandom random;
    const lock::NewOrder made = lock::makeOrder(console::ownLockAt(locationOf(ref)).value().value(),
                                                lock::publicKeyOf(m_carlKey),
                                                {{.justification = u"<b>Leaver</b>\nOPS-7"_s}},
                                                options, core::SystemClock().now(), random)
                                    .value();
    QJsonObject sealed;
    for (const QString &key : made.order.set)
        sealed.insert(key, QString::fromLatin1(made.draft.sealedValues.value(key).toBase64()));
    QJsonObject body{{u"order"_s, made.draft.order},
                     {u"signature"_s, lock::makeSshSignature(m_carlKey, u"request@secret-broker"_s,
                                                             made.draft.order.toUtf8())},
                     {u"sealed_values"_s, sealed}};
    if (!undoneId.isEmpty())
        body.insert(u"undoes_id"_s, undoneId);
    const Reply reply =
        broker.post(u"/api/v1/requests/signed"_s, u"carl"_s, QJsonDocument(body).toJson());
    if (reply.status != 201)
        qFatal("Carl cannot submit: %s", reply.body.constData());
    return reply.object().value("id"_L1).toString();
}

void LockedFixture::execute(const QString &id)
{
    const QJsonObject body{
        {u"signature"_s, lock::makeSshSignature(m_carlKey, u"approve@secret-broker"_s,
                                                request(id).order.toUtf8())}};
    const Reply reply = broker.post(u"/api/v1/requests/%1/approve"_s.arg(id), u"carl"_s,
                                    QJsonDocument(body).toJson());
    if (reply.status != 200)
        qFatal("Carl cannot approve: %s", reply.body.constData());
    waitUntilExecuted(id);
}

void LockedFixture::waitUntilExecuted(const QString &id)
{
    waitFor([&] { return statusOf(id) != "approved"_L1; });
    if (statusOf(id) != "executed"_L1)
        qFatal("the request is %s: %s", qPrintable(statusOf(id)), m_agent->output().constData());
}

api::AccessRequest LockedFixture::request(const QString &id)
{
    std::optional<api::AccessRequest> found;
    QObject here;
    session().requests().get(QUuid(id), &here,
                             [&](const auto &response) { found = response.value(); });
    waitFor([&] { return found.has_value(); });
    return found.value();
}

api::AccessRequest LockedFixture::listed(const QString &id)
{
    std::vector<api::AccessRequest> rows;
    QObject here;
    session().requests().list({}, {}, &here,
                              [&](const auto &response) { rows = response.value().items; });
    waitFor([&] { return !rows.empty(); });
    std::erase_if(rows, [&](const api::AccessRequest &row) { return row.id != QUuid(id); });
    return rows.at(0);
}

QString LockedFixture::statusOf(const QString &id) const
{
    return broker.value("SELECT status FROM access_requests WHERE id = '" + id.toUtf8() + "'");
}

QString LockedFixture::valueInVault(const QString &ref) const
{
    return QJsonDocument::fromJson(vault.content(vaultPathOf(ref)))[u"PASSWORD"].toString();
}

void LockedFixture::falsify(const QString &id, const QByteArray &changes)
{
    broker.sql("UPDATE access_requests SET " + changes + " WHERE id = '" + id.toUtf8() + "'");
}

std::size_t LockedFixture::calls(const QByteArray &start) const
{
    const std::vector<ScriptedRequest> all = proxy.server.requests();
    std::size_t count = 0;
    for (std::size_t at = m_earlierCalls; at < all.size(); ++at)
        count +=
            QByteArray(all[at].method + ' ' + all[at].target + '\n').startsWith(start) ? 1U : 0U;
    return count;
}

bool LockedFixture::hasReachedServer(const QByteArray &value) const
{
    QByteArray all =
        broker
            .value("SELECT string_agg(query_to_xml(format('SELECT t::text FROM %I t', tablename), "
                   "true, false, '')::text, '') FROM pg_tables WHERE schemaname = 'public'")
            .toUtf8();
    if (!all.contains("dora@example.org"))
        qFatal("the tables were not read");
    for (const ScriptedRequest &call : proxy.server.requests()) {
        all += call.target + call.body;
        for (const auto &[name, text] : call.headers)
            all += text;
    }
    return all.contains(value) || all.contains(value.toBase64(QByteArray::OmitTrailingEquals)) ||
           all.contains(value.toHex());
}

} // namespace sb::test
