// The details, the history and the due date of a secret.
#include "server/platform/database/search_patterns.h"
#include "tests/support/broker/secret_fixture.h"
#include "tests/support/json_text.h"

#include <QDateTime>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::eachOf;
using test::PlayedAgent;
using test::SecretFixture;
using test::secretWith;

namespace {

constexpr int secondsOfDay = 24 * 3600;

QString inDays(int days)
{
    return QDateTime::currentDateTimeUtc().addDays(days).toString(Qt::ISODate);
}

int daysUntil(const QJsonValue &time)
{
    const auto seconds =
        QDateTime::currentDateTimeUtc().secsTo(QDateTime::fromString(time.toString(), Qt::ISODate));
    return qRound(static_cast<double>(seconds) / secondsOfDay);
}

} // namespace

class TestSecretPages : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();

    void cleanup()
    {
        m_agent.reset();
        m_fixture.reset();
    }

    void detailsShowLocationKeysAndApprovers();
    void historyListsChangesReadsAndUndos();
    void historyListsOnlyRequestsVisibleToCaller();
    void requestsAndAuditEventsAreFilteredBySecret();
    void knownKeysAreKeptIfVersionIsUnchanged();
    void searchMatchesKeyNamesOnlyWhenRequested();
    void searchesIgnoreTheCaseOfAllLetters();
    void nameWithSpecialCharactersWaitsForCapableAgent();
    void onlyCapableAgentInspectsNameWithSpecialCharacters();
    void awsManagedSecretIsReadOnly();
    void caseFoldingTableStaysSmallForManyDistinctLetters();
    void searchMatchesPercentEscapesAndDoubleSlashesLiterally();
    void detailsExplainWhyNameCannotBeRequested();
    void customDueDateOverridesStoreExpiryAndMaxAge();
    void googleExpiryCanOnlyMoveDueDateEarlier();
    void onlyNewValuesResetDueDate();
    void undoRestoresPreviousDueDate();
    void undoOverwritesOnlyOutsideChangeItWarnedAbout();
    void inexactAgeIsShownAsLowerBound();
    void dueDateOfPatchAppliesOnlyAfterExecution();
    void dueDateAndMonitoringAreEditableOnlyWithinScope();

private:
    QString change(const QStringList &keys, const QJsonObject &more = {})
    {
        ++m_version;
        return m_fixture->change(*m_agent, SecretFixture::patchOf(u"shop/db"_s, keys, more),
                                 secretWith(m_version - 1, {u"A"_s, u"B"_s}),
                                 secretWith(m_version, {u"A"_s, u"B"_s}));
    }

    QString undo(const QString &id)
    {
        QString undoId = m_fixture
                             ->send("POST", u"/requests/%1/undo"_s.arg(id),
                                    {{u"justification"_s, u"wrong"_s}}, u"developer"_s)
                             .object()
                             .value("id"_L1)
                             .toString();
        m_fixture->approve(undoId);
        ++m_version;
        m_agent->write(m_agent->claim(u"patch"_s), secretWith(m_version - 1, {u"A"_s, u"B"_s}),
                       secretWith(m_version, {u"A"_s, u"B"_s}));
        return undoId;
    }

    QString readA()
    {
        QString id = m_fixture->submitApproved(SecretFixture::readOf(u"shop/db"_s, {u"A"_s}));
        const QJsonObject job = m_agent->claim(u"read"_s);
        m_agent->sendValue(job, u"A"_s);
        m_agent->complete(job, {{u"secret"_s, secretWith(m_version, {u"A"_s, u"B"_s})}});
        return id;
    }

    void list(QJsonObject item)
    {
        item.insert(u"secret_ref"_s, u"shop/db"_s);
        item.insert(u"version"_s, QString::number(m_version));
        m_agent->discover({}, {{u"items"_s, QJsonArray{item}}});
    }

    int dueInDays() { return daysUntil(m_fixture->details(m_secret).value("due_at"_L1)); }

    std::unique_ptr<SecretFixture> m_fixture;
    std::unique_ptr<PlayedAgent> m_agent;
    QString m_secret;
    QString m_path;
    int m_version = 1;
};

void TestSecretPages::init()
{
    m_fixture = std::make_unique<SecretFixture>();
    m_agent = std::make_unique<PlayedAgent>(*m_fixture, test::servedVault(u"eu"_s, u"secret"_s));
    m_fixture->watchShop({{u"max_age_seconds"_s, 90 * secondsOfDay}});
    m_version = 1;
    list({{u"updated_at_source"_s, inDays(-80)}});
    m_secret = m_fixture->secretId(u"shop/db"_s);
    m_path = u"/secrets/"_s + m_secret;
}

void TestSecretPages::detailsShowLocationKeysAndApprovers()
{
    change({u"A"_s});
    const QJsonValue strict =
        m_fixture->create(u"/workflows"_s, {{u"name"_s, u"strict"_s}, {u"min_approvers"_s, 2}})
            .value("id"_L1);
    const QJsonObject selector{{u"environment"_s, u"prod"_s}, {u"type"_s, u"read"_s}};
    m_fixture->create(
        u"/policies"_s,
        {{u"name"_s, u"prod"_s}, {u"workflow_id"_s, strict}, {u"selector"_s, selector}});
    const QJsonValue details = m_fixture->read(m_path + u"/details"_s, u"developer"_s);
    QCOMPARE(details["location"_L1]["kv_mount"_L1].toString(), u"secret"_s);
    QCOMPARE(details["project_name"_L1].toString(), u"shop"_s);
    QCOMPARE(eachOf(details["keys"_L1], u"name"_s), (QStringList{u"A"_s, u"B"_s}));
    QVERIFY(details["keys"_L1][0]["last_set_at"_L1].isString());
    QVERIFY(details["keys"_L1][1]["last_set_at"_L1].isUndefined());
    QVERIFY(details["change_approval_text"_L1].toString().startsWith("1 approval "_L1));
    QCOMPARE(details["read_approval_text"_L1].toString(), u"2 approvals from any approver."_s);
    QVERIFY(details["may_request"_L1].toBool() && !details["may_edit"_L1].toBool());
}

void TestSecretPages::historyListsChangesReadsAndUndos()
{
    const QString changed = change({u"A"_s, u"B"_s});
    readA();
    QVERIFY(m_fixture->read(m_path + u"/history"_s, u"developer"_s)[1]["may_undo"_L1].toBool());
    const QString undone = undo(changed);
    m_fixture->submit(SecretFixture::patchOf(u"shop/db"_s, {u"A"_s}));

    const QJsonValue history = m_fixture->read(m_path + u"/history"_s, u"developer"_s);
    QCOMPARE(eachOf(history, u"text"_s), (QStringList{u"developer undid a change to “A” and “B”."_s,
                                                      u"developer can still reveal “A”."_s,
                                                      u"developer changed “A” and “B”."_s}));
    QCOMPARE(history[2]["approval_text"_L1].toString(), u"Approved by approver."_s);
    QCOMPARE(history[2]["justification"_L1].toString(), u"because"_s);
    QCOMPARE(history[2]["undo"_L1]["request_id"_L1].toString(), undone);
    QVERIFY(!history[2]["may_undo"_L1].toBool());
    QVERIFY(
        m_fixture->request(changed).value("progress_text"_L1).toString().contains("Undone on"_L1));

    QCOMPARE(
        eachOf(m_fixture->read(m_path + u"/history?type=read&since="_s + inDays(-7)), u"kind"_s),
        QStringList{u"read"_s});
    QCOMPARE(m_fixture->read(m_path + u"/history?since="_s + inDays(1)), QJsonValue(QJsonArray()));
    const QByteArray link =
        m_fixture->get(u"/api/v1"_s + m_path + u"/history?limit=2"_s, u"admin"_s).header("link");
    const QString next = QString::fromLatin1(link.mid(1, link.indexOf('>') - 1));
    QCOMPARE(eachOf(m_fixture->get(next, u"admin"_s).json(), u"request_id"_s),
             QStringList{changed});
}

void TestSecretPages::historyListsOnlyRequestsVisibleToCaller()
{
    change({u"A"_s});
    readA();
    m_fixture->addUser(u"colleague"_s, {u"developer"_s});
    QCOMPARE(eachOf(m_fixture->read(m_path + u"/history"_s, u"colleague"_s), u"kind"_s),
             QStringList{u"changed"_s});
    QCOMPARE(m_fixture->read(m_path + u"/history"_s, u"auditor"_s).toArray().size(), 2);
    m_fixture->grant(m_fixture->addUser(u"stranger"_s), u"developer"_s,
                     R"({"secret_ref_prefix":"hr/"})");
    for (const QString &part : {u"/history"_s, u"/details"_s})
        QCOMPARE(m_fixture->get(u"/api/v1"_s + m_path + part, u"stranger"_s).status, 404);
    QCOMPARE(m_fixture->read(u"/requests?secret_id="_s + m_secret, u"stranger"_s),
             QJsonValue(QJsonArray()));
}

void TestSecretPages::requestsAndAuditEventsAreFilteredBySecret()
{
    const QString done = change({u"A"_s});
    const QString open =
        m_fixture->submit(SecretFixture::patchOf(u"shop/db"_s, {u"A"_s})).value("id"_L1).toString();
    const QString other = m_fixture->submit(SecretFixture::patchOf(u"shop/web"_s, {u"A"_s}))
                              .value("id"_L1)
                              .toString();
    QCOMPARE(m_fixture->send("PUT", m_path + u"/due"_s, {{u"never_due"_s, true}}).status, 200);
    QCOMPARE(eachOf(m_fixture->read(u"/requests?secret_id="_s + m_secret), u"id"_s),
             (QStringList{open, done}));
    QCOMPARE(eachOf(m_fixture->read(u"/requests?open=true&secret_id="_s + m_secret), u"id"_s),
             QStringList{open});
    const QByteArray events =
        m_fixture->get(u"/api/v1/audit-events?secret_id="_s + m_secret, u"auditor"_s).body;
    for (const QString &part : {done, open, u"secret.due.set"_s, u"job.complete"_s})
        QVERIFY2(events.contains(part.toLatin1()), qPrintable(part));
    QVERIFY(!events.contains(other.toLatin1()));
}

void TestSecretPages::knownKeysAreKeptIfVersionIsUnchanged()
{
    m_fixture->inspect(*m_agent, m_secret, secretWith(1, {u"URL"_s}));
    const auto keysAfter = [&](const QString &version) {
        m_fixture->inspect(*m_agent, m_secret, {{u"exists"_s, true}, {u"version"_s, version}});
        return eachOf(m_fixture->details(m_secret).value("keys"_L1), u"name"_s);
    };
    QCOMPARE(keysAfter(u"1"_s), QStringList{u"URL"_s});
    QCOMPARE(m_fixture->count("sync_jobs WHERE payload ->> 'known_version' = '1'"), 1);
    QCOMPARE(m_fixture->count(
                 "secrets WHERE key_names = 'URL' AND keys_known_at > now() - interval '1 minute'"),
             1);
    QCOMPARE(keysAfter(u"2"_s), QStringList());
    m_fixture->inspect(*m_agent, m_secret, secretWith(2, {u"URL"_s}));
    QCOMPARE(m_fixture->count("sync_jobs WHERE payload ->> 'known_version' = '2'"), 0);
}

void TestSecretPages::searchMatchesKeyNamesOnlyWhenRequested()
{
    m_fixture->inspect(*m_agent, m_secret, secretWith(1, {u"STRIPE_KEY"_s, u"URL"_s}));
    QCOMPARE(m_fixture->listed(u"search=stripe"_s), QStringList());
    const QJsonValue found = m_fixture->read(u"/secrets?search=shop%20stripe&with_keys=true"_s);
    QCOMPARE(test::textsOf(found["items"_L1][0]["matching_keys"_L1]), QStringList{u"STRIPE_KEY"_s});
    QCOMPARE(m_fixture->listed(u"search=paypal&with_keys=true"_s), QStringList());
}

void TestSecretPages::searchesIgnoreTheCaseOfAllLetters()
{
    const std::map<QString, QString> wordsByName{
        {u"Ügyfélkapu/db"_s, u"ügyfél"_s}, {u"shop/Zürich"_s, u"ZÜRICH SHOP"_s},
        {u"Ключи/db"_s, u"кЛЮЧИ"_s},       {u"οδός"_s, u"ΟΔΌΣ"_s},
        {u"iznik"_s, u"İZNİK"_s},          {u"İzmir/db"_s, u"izmir"_s},
        {u"kırmızı"_s, u"KIRMIZI"_s},      {u"ISPARTA"_s, u"ısparta"_s}};
    PlayedAgent::Listing listing{{u"shop/db"_s, 1}};
    for (const auto &[name, words] : wordsByName)
        listing.emplace(name, 1);
    m_agent->discover(listing);
    const auto query = [](const QString &words) {
        return u"search="_s + QString::fromLatin1(words.toUtf8().toPercentEncoding());
    };
    for (const auto &[name, words] : wordsByName)
        QCOMPARE(m_fixture->listed(query(words)), QStringList{name});
    QCOMPARE(m_fixture->listed(query(u"zurich"_s)), QStringList());

    m_fixture->inspect(*m_agent, m_secret, secretWith(1, {u"SCHLÜSSEL"_s, u"URL"_s}));
    const QJsonValue found = m_fixture->read(u"/secrets?with_keys=true&"_s + query(u"schlüssel"_s));
    QCOMPARE(test::textsOf(found["items"_L1][0]["matching_keys"_L1]), QStringList{u"SCHLÜSSEL"_s});

    QJsonObject body = SecretFixture::readOf(u"shop/db"_s, {});
    body.insert(u"justification"_s, u"Änderung am Shop in İzmir"_s);
    const QJsonObject request = m_fixture->submit(body);
    QCOMPARE(eachOf(m_fixture->read(u"/requests?"_s + query(u"änderung SHOP"_s)), u"id"_s),
             QStringList{request["id"_L1].toString()});
    QCOMPARE(eachOf(m_fixture->read(u"/requests?search=izmir"_s), u"id"_s),
             QStringList{request["id"_L1].toString()});
    QCOMPARE(eachOf(m_fixture->read(u"/requests?"_s + query(u"önderung"_s)), u"id"_s),
             QStringList());
}

void TestSecretPages::nameWithSpecialCharactersWaitsForCapableAgent()
{
    const QString name = u"shop/no#1?100%\\x"_s;
    const QString id =
        m_fixture->submit(SecretFixture::patchOf(name, {u"A"_s}))["id"_L1].toString();
    const auto isWarned = [&] {
        return m_fixture->request(id)["warnings"_L1].toArray().contains(u"no_agent_for_name"_s);
    };
    QVERIFY(isWarned());
    m_fixture->approve(id);
    for (QJsonObject job = m_agent->claim(); !job.isEmpty(); job = m_agent->claim())
        QCOMPARE(job["job_type"_L1].toString(), u"discover"_s);
    PlayedAgent able(*m_fixture, test::servedVault(u"eu"_s, u"secret"_s),
                     PlayedAgent::allAbilities() << u"any_names"_s);
    QVERIFY(!isWarned());
    const QJsonValue job = able.claim(u"patch"_s);
    QCOMPARE(job["payload"_L1]["target_secret_ref"_L1].toString(), name);
}

void TestSecretPages::onlyCapableAgentInspectsNameWithSpecialCharacters()
{
    m_agent->discover({{u"odd/no#1"_s, 1}});
    const QString id = m_fixture->read(u"/secrets?search=odd"_s)["items"_L1][0]["id"_L1].toString();
    const auto refresh = [&] {
        return m_fixture->send("POST", u"/secrets/%1/refresh"_s.arg(id), {}).status;
    };
    QVERIFY(refresh() < 300);
    QCOMPARE(m_fixture->count("sync_jobs WHERE status = 'queued'"), 0);
    PlayedAgent able(*m_fixture, test::servedVault(u"eu"_s, u"secret"_s),
                     PlayedAgent::allAbilities() << u"any_names"_s);
    QVERIFY(refresh() < 300);
    QCOMPARE(m_agent->claim(), QJsonObject());
    const QJsonValue job = able.claim();
    QCOMPARE(job["payload"_L1]["secret_ref"_L1].toString(), u"odd/no#1"_s);
}

void TestSecretPages::awsManagedSecretIsReadOnly()
{
    const auto inAws = [](QJsonObject body) {
        body.insert(u"target_provider_type"_s, u"aws-sm"_s);
        return body;
    };
    const test::Reply refused =
        m_fixture->trySubmit(inAws(SecretFixture::patchOf(u"rds!db-1"_s, {u"A"_s})));
    QVERIFY2(refused.status == 422 && refused.body.contains("can only read"),
             refused.body.constData());
    const QJsonObject read = m_fixture->submit(inAws(SecretFixture::readOf(u"rds!db-1"_s, {})));
    const QJsonObject details = m_fixture->details(read["secret_id"_L1].toString());
    QVERIFY(details["change_approval_text"_L1].toString().contains(u"can only read"_s));
    QCOMPARE(m_fixture->trySubmit(SecretFixture::patchOf(u"rds!db-1"_s, {u"A"_s})).status, 201);
}

void TestSecretPages::caseFoldingTableStaysSmallForManyDistinctLetters()
{
    QString name;
    for (char16_t letter = u'Ѐ'; letter < u'Ӏ'; ++letter) {
        if (QChar::isUpper(letter))
            name += QChar(letter);
    }
    QVERIFY(name.size() > 80);
    QVERIFY(storage::wordSearchFor({name}).letters.from.size() < 60);
    m_agent->discover({{name, 1}, {name.mid(1) + u'x', 1}});
    for (const QString &word : {name, name.toLower()})
        QCOMPARE(m_fixture->listed(u"search="_s +
                                   QString::fromLatin1(word.toUtf8().toPercentEncoding())),
                 QStringList{name});
}

void TestSecretPages::searchMatchesPercentEscapesAndDoubleSlashesLiterally()
{
    const QString escaped = u"literal/x%41"_s;
    const QString doubled = u"literal//y"_s;
    m_agent->discover({{escaped, 1}, {doubled, 1}});
    const auto found = [&](const QByteArray &word) {
        return m_fixture->listed(u"search="_s + QString::fromLatin1(word.toPercentEncoding()));
    };
    QCOMPARE(found("literal/x%41"), QStringList{escaped});
    QCOMPARE(found("literal/x%2541"), QStringList{escaped});
    QCOMPARE(found("literal//y"), QStringList{doubled});
}

void TestSecretPages::detailsExplainWhyNameCannotBeRequested()
{
    const std::map<QString, QString> rules{{u"shop/a%2Fb"_s, u"percent-encoded characters"_s},
                                           {u"shop/..\\hr"_s, u"backslashes"_s},
                                           {u"shop//db"_s, u"consecutive slashes"_s}};
    PlayedAgent::Listing listing;
    for (const auto &[name, rule] : rules)
        listing.emplace(name, 1);
    m_agent->discover(listing);
    for (const auto &[name, rule] : rules) {
        const QJsonValue listed = m_fixture->read(
            u"/secrets?ref_prefix="_s + QString::fromLatin1(name.toUtf8().toPercentEncoding()));
        const QJsonObject details = m_fixture->details(listed["items"_L1][0]["id"_L1].toString());
        const QString text = details["read_approval_text"_L1].toString();
        QVERIFY2(text.contains(u"name cannot be used in a request"_s) && text.contains(rule),
                 qPrintable(text));
        QVERIFY(!details["may_request"_L1].toBool());
        const test::Reply refused = m_fixture->trySubmit(SecretFixture::readOf(name, {}));
        QVERIFY2(refused.status == 422 && refused.body.contains(rule.toUtf8()),
                 refused.body.constData());
    }
}

void TestSecretPages::customDueDateOverridesStoreExpiryAndMaxAge()
{
    // Details decide in C++, and lists in SQL.
    const auto isDueIn = [&](int days) {
        return dueInDays() == days && daysUntil(m_fixture->read(m_path)["due_at"_L1]) == days &&
               m_fixture->listed(u"due_before="_s + inDays(days + 1)).size() == 1 &&
               m_fixture->listed(u"due_before="_s + inDays(days - 1)).isEmpty();
    };
    QVERIFY(isDueIn(10));
    list({{u"expires_at_source"_s, inDays(40)}});
    QVERIFY(isDueIn(40));
    QCOMPARE(m_fixture->send("PUT", m_path + u"/due"_s, {{u"due_at"_s, inDays(3000)}}).status, 200);
    QVERIFY(isDueIn(3000));
    QCOMPARE(
        m_fixture
            ->send("PUT", m_path + u"/due"_s, {{u"never_due"_s, true}, {u"due_at"_s, inDays(1)}})
            .status,
        422);
    QCOMPARE(m_fixture->send("PUT", m_path + u"/due"_s, {{u"never_due"_s, true}})
                 .object()
                 .value("due_text"_L1)
                 .toString(),
             u"Never due."_s);
    QCOMPARE(m_fixture->listed(u"due_before="_s + inDays(9000)), QStringList());
    QCOMPARE(m_fixture->send("PUT", m_path + u"/due"_s, {}).status, 200);
    QVERIFY(isDueIn(40));
    // That was the expiry of the replaced version.
    change({u"A"_s});
    QVERIFY(isDueIn(90));
}

void TestSecretPages::googleExpiryCanOnlyMoveDueDateEarlier()
{
    m_agent = std::make_unique<PlayedAgent>(
        *m_fixture, QJsonObject{{u"provider_type"_s, u"gcp-sm"_s}, {u"cluster_name"_s, u"us"_s}});
    m_fixture->sql(
        "UPDATE environment_targets SET provider_type = 'gcp-sm', secret_ref_prefix = 'shop-'");
    for (const auto &[expiry, due] : {std::pair(400, 10), std::pair(5, 5)}) {
        const QJsonObject item{{u"secret_ref"_s, u"shop-db"_s},
                               {u"version"_s, u"1"_s},
                               {u"version_created_at"_s, inDays(-80)},
                               {u"expires_at_source"_s, inDays(expiry)}};
        m_agent->discover({}, {{u"items"_s, QJsonArray{item}}});
        m_secret = m_fixture->secretId(u"shop-db"_s);
        QCOMPARE(dueInDays(), due);
        QCOMPARE(m_fixture->listed(u"due_before="_s + inDays(due + 1)), QStringList{u"shop-db"_s});
        QCOMPARE(m_fixture->listed(u"due_before="_s + inDays(due - 1)), QStringList());
    }
}

void TestSecretPages::onlyNewValuesResetDueDate()
{
    list({{u"updated_at_source"_s, inDays(-1)}});
    QCOMPARE(dueInDays(), 10);
    change({}, SecretFixture::removing(u"B"_s));
    list({{u"updated_at_source"_s, inDays(0)}});
    QCOMPARE(dueInDays(), 10);
    const QString renewal = change({u"A"_s});
    QCOMPARE(dueInDays(), 90);
    undo(renewal);
    QCOMPARE(dueInDays(), 10);
    ++m_version;
    list({{u"updated_at_source"_s, inDays(-2)}});
    QCOMPARE(dueInDays(), 88);
}

void TestSecretPages::undoRestoresPreviousDueDate()
{
    QCOMPARE(m_fixture->send("PUT", m_path + u"/due"_s, {{u"due_at"_s, inDays(5)}}).status, 200);
    const QString renewal = change({u"A"_s}, {{u"due_at"_s, inDays(365)}});
    QCOMPARE(dueInDays(), 365);
    undo(renewal);
    QCOMPARE(dueInDays(), 5);
    QCOMPARE(daysUntil(m_fixture->details(m_secret).value("changed_at"_L1)), -80);
}

void TestSecretPages::undoOverwritesOnlyOutsideChangeItWarnedAbout()
{
    const QString changed = change({u"A"_s});
    ++m_version;
    list({});
    for (const bool isChangedAgain : {true, false}) {
        const QString id =
            m_fixture
                ->send("POST", u"/requests/%1/undo"_s.arg(changed),
                       {{u"justification"_s, u"wrong"_s}, {u"overwrite_newer"_s, true}},
                       u"developer"_s)
                .object()
                .value("id"_L1)
                .toString();
        const auto warnings = [&] {
            return test::textsOf(m_fixture->request(id).value("warnings"_L1));
        };
        QVERIFY(warnings().contains(u"changed_since"_s));
        m_version += isChangedAgain ? 1 : 0;
        list({});
        QCOMPARE(warnings().contains(u"undo_may_fail"_s), isChangedAgain);
        m_fixture->approve(id);
        const QJsonObject job = m_agent->claim(u"patch"_s);
        QCOMPARE(job["payload"_L1]["keep_newer"_L1].toBool(), isChangedAgain);
        m_agent->fail(job, u"Vault denies it."_s, {{u"wrote_nothing"_s, true}});
    }
}

void TestSecretPages::inexactAgeIsShownAsLowerBound()
{
    const auto doubts = [&] {
        int count = 0;
        for (const QJsonObject &secret :
             {m_fixture->details(m_secret), m_fixture->read(m_path).toObject()})
            count += int(secret["may_be_older"_L1].toBool()) +
                     int(secret["may_be_due_earlier"_L1].toBool());
        return count;
    };
    QCOMPARE(doubts(), 4);
    const QJsonObject bound = m_fixture->details(m_secret);
    QVERIFY(bound["changed_text"_L1].toString().endsWith(
        "or earlier. The value is at least 80 days old."_L1));
    QVERIFY(bound["due_text"_L1].toString().contains(
        "} or earlier (its environment's maximum age is "_L1));
    list({{u"version_created_at"_s, inDays(-400)}, {u"updated_at_source"_s, inDays(-1)}});
    QCOMPARE(dueInDays(), -310);
    QCOMPARE(doubts(), 0);
    QVERIFY(!m_fixture->details(m_secret).contains("changed_text"_L1));
}

void TestSecretPages::dueDateOfPatchAppliesOnlyAfterExecution()
{
    m_fixture->submit(SecretFixture::patchOf(u"shop/db"_s, {u"B"_s}, {{u"due_at"_s, inDays(500)}}));
    QCOMPARE(dueInDays(), 10);
    QCOMPARE(
        m_fixture
            ->trySubmit(SecretFixture::patchOf(u"shop/db"_s, {u"A"_s}, {{u"due_at"_s, inDays(-1)}}))
            .status,
        422);
    change({u"A"_s}, {{u"due_at"_s, inDays(300)}});
    QCOMPARE(dueInDays(), 300);
    change({u"A"_s});
    QCOMPARE(dueInDays(), 300);
    m_fixture->sql("UPDATE secrets SET own_due_at = now() - interval '1 day'");
    QVERIFY(m_fixture->details(m_secret).value("due_text"_L1).toString().startsWith("Overdue"_L1));
    change({u"A"_s});
    QCOMPARE(dueInDays(), 90);
}

void TestSecretPages::dueDateAndMonitoringAreEditableOnlyWithinScope()
{
    m_fixture->sql(R"(INSERT INTO roles (name, permissions) VALUES ('team', '["project.edit"]'))");
    m_fixture->grant(m_fixture->addUser(u"ours"_s, {u"developer"_s}), u"team"_s,
                     R"({"environment":"prod"})");
    m_fixture->grant(m_fixture->addUser(u"theirs"_s, {u"developer"_s}), u"team"_s,
                     R"({"environment":"dev"})");
    for (const auto &[part, body] :
         {std::pair(u"/due"_s, QJsonObject{{u"never_due"_s, true}}),
          std::pair(u"/watch"_s, QJsonObject{{u"outside_changes"_s, false}})}) {
        QCOMPARE(m_fixture->send("PUT", m_path + part, body, u"theirs"_s).status, 403);
        QCOMPARE(m_fixture->send("PUT", m_path + part, body, u"ours"_s).status, 200);
    }
    QCOMPARE(
        m_fixture->count("audit_events WHERE action LIKE 'secret.%.set' AND status = 'success'"),
        2);
}

QTEST_GUILESS_MAIN(TestSecretPages)
#include "tst_secret_pages.moc"
