// What needs somebody among the secrets: order, tags and counts, the end of an alarm, and what the
// history says.
#include "server/inventory/secret_text.h"
#include "tests/support/broker/secret_fixture.h"

#include <QDateTime>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::eachOf;
using test::PlayedAgent;
using test::SecretFixture;
using test::secretWith;

namespace {

const QStringList bothKeys{u"A"_s, u"B"_s};

} // namespace

class TestSecretAlarms : public QObject
{
    Q_OBJECT

    void setDueIn(const QByteArray &ref, int hours)
    {
        m_fixture->sql("UPDATE secrets SET own_due_at = date_trunc('hour', now()) + interval '" +
                       QByteArray::number(hours) + " hours' WHERE secret_ref = '" + ref + '\'');
    }

    /// Follows the links of a list that has one secret on each page.
    QStringList paged(const QString &query, const QString &who)
    {
        QStringList refs;
        for (QString path = u"/api/v1/secrets?limit=1&"_s + query; !path.isEmpty();) {
            const test::Reply reply = m_fixture->get(path, who);
            refs += eachOf(reply.object().value(u"items"), u"secret_ref"_s);
            const QByteArray link = reply.header("link");
            path = QString::fromLatin1(link.mid(1, link.indexOf('>') - 1));
        }
        return refs;
    }

    QString summary(const QString &who = u"admin"_s)
    {
        return m_fixture->read(u"/secrets-summary"_s, who)[u"text"].toString();
    }

    QStringList tagsOfDb() { return eachOf(m_fixture->read(m_path)[u"tags"], u"text"_s); }

    QJsonValue mark() { return m_fixture->read(m_path + u"/details"_s)[u"changed_outside_at"]; }

    int acknowledge(const QJsonValue &time, const QString &who = u"admin"_s)
    {
        return m_fixture
            ->send("POST", m_path + u"/acknowledge"_s, {{u"changed_outside_at"_s, time}}, who)
            .status;
    }

    void changeOutside()
    {
        m_listing[u"shop/db"_s] = ++m_version;
        m_agent->discover(m_listing);
    }

    QString change(const QStringList &keys, const QJsonObject &more = {},
                   const QStringList &after = bothKeys)
    {
        ++m_version;
        return m_fixture->change(*m_agent, SecretFixture::patchOf(u"shop/db"_s, keys, more),
                                 secretWith(m_version - 1, bothKeys), secretWith(m_version, after));
    }

    QString read(const QStringList &keys)
    {
        QString id = m_fixture->submitApproved(SecretFixture::readOf(u"shop/db"_s, keys));
        const QJsonObject job = m_agent->claim(u"read"_s);
        for (const QString &key : bothKeys) {
            if (keys.isEmpty() || keys.contains(key))
                m_agent->sendValue(job, key);
        }
        m_agent->complete(job, {{u"secret"_s, secretWith(m_version, bothKeys)}});
        return id;
    }

    QJsonValue newestEntry() { return m_fixture->read(m_path + u"/history"_s)[0]; }

    std::unique_ptr<SecretFixture> m_fixture;
    std::unique_ptr<PlayedAgent> m_agent;
    PlayedAgent::Listing m_listing;
    QString m_path;
    int m_version = 1;

private Q_SLOTS:

    void init()
    {
        m_fixture = std::make_unique<SecretFixture>();
        m_agent =
            std::make_unique<PlayedAgent>(*m_fixture, test::servedVault(u"eu"_s, u"secret"_s));
        m_fixture->watchShop({{u"outside_changes"_s, true}});
        m_version = 1;
        m_listing = {{u"ads/db"_s, 1},
                     {u"shop/api"_s, 1},
                     {u"shop/db"_s, 1},
                     {u"shop/web"_s, 1},
                     {u"zoo/db"_s, 1}};
        m_agent->discover(m_listing);
        m_path = u"/secrets/"_s + m_fixture->secretId(u"shop/db"_s);
    }

    void cleanup()
    {
        m_agent.reset();
        m_fixture.reset();
    }

    void tagsShowDaysOverdueOrDaysUntilDue()
    {
        const auto now = core::Timestamp::fromSeconds(1'800'000'000);
        const auto tags = [&](std::int64_t hours, bool mayBeEarlier = false) {
            QStringList texts;
            const domain::Due due{.at = now.plusSeconds(hours * 3600),
                                  .mayBeEarlier = mayBeEarlier};
            for (const api::RequestTag &tag : domain::secretTags({.due = due}, now))
                texts.append(tag.level + u' ' + tag.text);
            return texts.join(u", "_s);
        };
        QCOMPARE(tags(-7445), u"warning 310 days overdue"_s);
        QCOMPARE(tags(-24, true), u"warning at least 1 day overdue"_s);
        QCOMPARE(tags(0), u"warning overdue"_s);
        QCOMPARE(tags(23), u"info due within a day"_s);
        QCOMPARE(tags(167, true), u"info due in 7 days or earlier"_s);
        QCOMPARE(tags(721), QString());
    }

    void sortingByDueDateOrProjectAppliesAcrossPages()
    {
        m_fixture->sql(R"(
            WITH project AS (INSERT INTO projects (name) VALUES ('animals') RETURNING id),
                 environment AS (INSERT INTO environments (project_id, name, type) SELECT id, 'prod', 'prod' FROM project RETURNING id)
            INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix) SELECT id, 'vault', 'zoo/' FROM environment)");
        m_fixture->grant(m_fixture->addUser(u"team"_s), u"developer"_s,
                         R"({"environment":"prod"})");
        m_fixture->sql("UPDATE secrets SET own_due_at = '2020-01-01' WHERE secret_ref IN "
                       "('shop/db', 'zoo/db')");
        m_fixture->sql(
            "UPDATE secrets SET own_due_at = '1960-01-01' WHERE secret_ref = 'shop/web'");
        const auto order = [&](const QString &query, const QString &who = u"admin"_s) {
            return paged(query, who).join(u' ');
        };
        QCOMPARE(order(u"sort=due"_s), u"shop/web shop/db zoo/db ads/db shop/api"_s);
        QCOMPARE(order(u"sort=due&search=db"_s, u"team"_s), u"shop/db zoo/db"_s);
        QCOMPARE(order(u"sort=project"_s), u"zoo/db shop/api shop/db shop/web ads/db"_s);
        QCOMPARE(order(u"sort=project"_s, u"team"_s), u"zoo/db shop/api shop/db shop/web"_s);
        QCOMPARE(order(u"sort=name"_s, u"team"_s), u"shop/api shop/db shop/web zoo/db"_s);
        const QJsonValue first = m_fixture->read(u"/secrets?sort=project"_s)[u"items"][0];
        QCOMPARE(first[u"project_name"], u"animals"_s);
        QCOMPARE(first[u"environment_type"], u"prod"_s);
        QCOMPARE(m_fixture->get(u"/api/v1/secrets?sort=age"_s, u"admin"_s).status, 400);
    }

    void summaryIncludesOnlySecretsVisibleToCaller()
    {
        m_fixture->grant(m_fixture->addUser(u"team"_s), u"developer"_s,
                         R"({"secret_ref_prefix":"ads/"})");
        QCOMPARE(summary(), QString());
        setDueIn("shop/db", -7445);
        setDueIn("shop/web", 100);
        setDueIn("ads/db", -1);
        changeOutside();
        QCOMPARE(summary(), u"2 overdue. 1 changed outside."_s);
        // Neither gives the secret a new value.
        m_fixture->submit(SecretFixture::readOf(u"shop/db"_s, {}));
        m_fixture->submit(
            SecretFixture::patchOf(u"shop/db"_s, {}, SecretFixture::removing(u"B"_s)));
        QCOMPARE(tagsOfDb(), (QStringList{u"310 days overdue"_s, u"changed outside"_s}));

        for (const QString &ref : {u"shop/db"_s, u"shop/db"_s, u"shop/web"_s})
            m_fixture->submit(SecretFixture::patchOf(ref, {u"A"_s}));
        QCOMPARE(summary(), u"2 overdue, 1 of which has a pending change. 1 changed outside."_s);
        QCOMPARE(summary(u"team"_s), u"1 overdue."_s);
        QCOMPARE(tagsOfDb().at(1), u"change pending"_s);
        QCOMPARE(m_fixture->read(m_path + u"/details"_s)[u"tags"],
                 m_fixture->read(m_path)[u"tags"]);
        m_fixture->sql("UPDATE access_requests SET expires_at = now()");
        QCOMPARE(summary(), u"2 overdue. 1 changed outside."_s);
    }

    void keySearchReportsCountOfSecretsWithUnknownKeys()
    {
        m_fixture->grant(m_fixture->addUser(u"team"_s), u"developer"_s,
                         R"({"secret_ref_prefix":"shop/db"})");
        m_fixture->inspect(*m_agent, m_fixture->secretId(u"shop/db"_s),
                           secretWith(1, {u"SASL_PASSWORD"_s}));
        const auto note = [&](const QString &query, const QString &who = u"admin"_s) {
            return m_fixture->read(u"/secrets?search=sasl"_s + query, who)[u"note"].toString();
        };
        QCOMPARE(note(u"&with_keys=true"_s), u"Keys are unknown for 4 secrets."_s);
        QCOMPARE(note(u"&with_keys=true&ref_prefix=shop/"_s), u"Keys are unknown for 2 secrets."_s);
        QCOMPARE(note(u"&with_keys=true"_s, u"team"_s), QString());
        QCOMPARE(note({}), QString());
    }

    void acknowledgingRequiresLatestOutsideChangeAndPermission()
    {
        m_fixture->sql(
            R"(INSERT INTO roles (name, permissions) VALUES ('team', '["project.edit"]'))");
        m_fixture->grant(m_fixture->addUser(u"theirs"_s, {u"developer"_s}), u"team"_s,
                         R"({"environment":"dev"})");
        m_fixture->addUser(u"blind"_s, {u"team"_s});
        changeOutside();
        const QJsonValue first = mark();
        changeOutside();
        QCOMPARE(acknowledge(first), 412);
        const QJsonValue second = mark();
        QCOMPARE(acknowledge(second, u"theirs"_s), 403);
        QCOMPARE(acknowledge(second, u"blind"_s), 404);
        QCOMPARE(m_fixture->listed(u"changed_outside=true"_s), QStringList{u"shop/db"_s});

        QCOMPARE(acknowledge(second), 200);
        QCOMPARE(acknowledge(second), 412);
        QCOMPARE(m_fixture->listed(u"changed_outside=true"_s), QStringList());
        QVERIFY(newestEntry()[u"later_text"].toString().startsWith(
            u"admin marked this as expected on {time:"_s));
        QCOMPARE(m_fixture->count(
                     "audit_events WHERE action = 'secret.acknowledge' AND status = 'success'"),
                 1);
        const QJsonValue next = m_fixture->submit(SecretFixture::patchOf(u"shop/db"_s, {u"A"_s}));
        QVERIFY(!test::textsOf(next[u"warnings"]).contains(u"changed_outside"_s));
        changeOutside();
        QVERIFY(mark().isString());
    }

    void changingAllKeysClearsOutsideChangeFlagUntilUndone()
    {
        changeOutside();
        const QJsonValue noticed = mark();
        change({u"A"_s});
        QCOMPARE(mark(), noticed);
        const QString whole = change({u"A"_s}, SecretFixture::removing(u"B"_s), {u"A"_s});
        QVERIFY(mark().isUndefined());

        const test::Reply undo =
            m_fixture->send("POST", u"/requests/%1/undo"_s.arg(whole),
                            {{u"justification"_s, u"wrong"_s}}, u"developer"_s);
        m_fixture->approve(undo.object().value(u"id").toString());
        ++m_version;
        m_agent->write(m_agent->claim(u"patch"_s), secretWith(m_version - 1, {u"A"_s}),
                       secretWith(m_version, bothKeys));
        QCOMPARE(mark(), noticed);
    }

    void patchDoesNotClearOutsideChangeThatItDetected()
    {
        ++m_version;
        change(bothKeys);
        QVERIFY(mark().isString());
    }

    void historyShowsWhoRevealedWhichKeys()
    {
        const QString id = read({});
        QCOMPARE(newestEntry()[u"text"], u"developer can still reveal “A” and “B”."_s);
        QVERIFY(newestEntry()[u"later_text"].toString().startsWith(u"Available until {time:"_s));
        m_fixture->sql("UPDATE access_requests SET finished_at = now() - interval '3 hours'");
        const QString lastHour =
            m_path + u"/history?since="_s +
            QDateTime::currentDateTimeUtc().addSecs(-3600).toString(Qt::ISODate);
        QCOMPARE(m_fixture->read(lastHour).toArray().size(), 0);

        const QString wrap = m_fixture->value("SELECT id FROM secret_wraps WHERE key_name = 'B'");
        QCOMPARE(
            m_fixture->post(u"/api/v1/requests/%1/wraps/%2/consume"_s.arg(id, wrap), u"developer"_s)
                .status,
            200);
        m_fixture->sql("UPDATE secret_wraps SET expires_at = now()");
        QCOMPARE(newestEntry()[u"text"], u"developer saw “B”, and did not reveal “A”."_s);
        QVERIFY(m_fixture->read(lastHour)[0][u"revealed_at"].isString());

        read({u"X"_s});
        QCOMPARE(newestEntry()[u"text"],
                 u"developer did not see any values. The secret did not contain “X”."_s);
    }

    void historyListsChangedAddedAndRemovedKeys()
    {
        const QString id = change({}, SecretFixture::removing(u"X"_s));
        QCOMPARE(newestEntry()[u"text"],
                 u"developer removed nothing. The secret did not contain “X”."_s);
        QCOMPARE(m_fixture->request(id).value(u"progress_text"), u"An agent removed no keys."_s);
        change({u"A"_s, u"C"_s}, SecretFixture::removing(u"B"_s), {u"A"_s, u"C"_s});
        QCOMPARE(newestEntry()[u"text"], u"developer changed “A”, added “C”, and removed “B”."_s);
    }

    void historyNoteMentionsHiddenAndArchivedRequests()
    {
        m_fixture->grant(m_fixture->addUser(u"lead"_s, {u"developer"_s}), u"approver"_s,
                         R"({"secret_ref_prefix":"shop/"})");
        const auto note = [&](const QString &who) {
            return m_fixture->read(m_path + u"/details"_s, who)[u"history_note"].toString();
        };
        QCOMPARE(note(u"developer"_s), u"Other people's reads aren't shown."_s);
        QCOMPARE(note(u"lead"_s),
                 u"Other people's reads are only shown if you can approve them."_s);
        m_fixture->sql(
            R"(INSERT INTO roles (name, permissions) VALUES ('lister', '["secret.list"]'))");
        m_fixture->addUser(u"lister"_s, {u"lister"_s});
        m_fixture->grant(m_fixture->addUser(u"voter"_s, {u"lister"_s}), u"approver"_s,
                         R"({"secret_ref_prefix":"hr/"})");
        QCOMPARE(note(u"lister"_s), u"You can only see your own requests."_s);
        QCOMPARE(note(u"voter"_s),
                 u"You can only see your own requests and those you can approve."_s);
        QCOMPARE(note(u"auditor"_s), QString());
        m_fixture->sql(
            R"(INSERT INTO audit_events (actor, action, resource, status, correlation_id, metadata)
            VALUES ('system', 'archive.create', 'archive:a', 'success', gen_random_uuid(), '{"before": "2020-01-01", "requests": 1}'))");
        QCOMPARE(note(u"auditor"_s), u"Requests from before 2020-01-01 (UTC) were archived."_s);
    }

    void auditLogCanOmitJobSteps()
    {
        const QString id = read({u"A"_s});
        const QString wrap = m_fixture->value("SELECT id FROM secret_wraps");
        QCOMPARE(
            m_fixture->post(u"/api/v1/requests/%1/wraps/%2/consume"_s.arg(id, wrap), u"developer"_s)
                .status,
            200);
        const QString events = u"/audit-events?correlation_id="_s + id;
        const QStringList all = eachOf(m_fixture->read(events), u"action"_s);
        QVERIFY(all.contains(u"job.claim"_s) && all.contains(u"request.transition"_s));
        const QStringList actions =
            eachOf(m_fixture->read(events + u"&without_job_steps=true"_s), u"action"_s);
        QCOMPARE(actions.filter(u"job."_s) + actions.filter(u"wrap."_s),
                 QStringList{u"wrap.retrieve"_s});
        QVERIFY(actions.contains(u"request.approve"_s));
        QVERIFY(!actions.contains(u"request.transition"_s));

        m_fixture->sql(
            R"(INSERT INTO audit_events (actor, action, resource, status, correlation_id, metadata)
            SELECT 'system', action, 'step:1', status, gen_random_uuid(), metadata::jsonb
            FROM (VALUES ('dek.issue', 'success', '{}'), ('secret.inspect', 'success', '{}'), ('secret.inspect', 'denied', '{}'),
                         ('request.transition', 'success', '{"target": "failed"}')) AS steps (action, status, metadata))");
        QStringList shown =
            eachOf(m_fixture->read(u"/audit-events?resource=step:1&without_job_steps=true"_s),
                   u"action"_s);
        shown.sort();
        QCOMPARE(shown, (QStringList{u"request.transition"_s, u"secret.inspect"_s}));
    }
};

QTEST_GUILESS_MAIN(TestSecretAlarms)
#include "tst_secret_alarms.moc"
