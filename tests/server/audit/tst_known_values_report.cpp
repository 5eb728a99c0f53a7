// GET /reports/known-values: its rows from real requests, its pages, rights and audit events, and
// where the names of unchanged keys stay.
#include "shared/core/uuid_text.h"
#include "tests/support/broker/played_agent.h"
#include "tests/support/json_text.h"

#include <QJsonArray>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::PlayedAgent;
using test::Reply;

namespace {

const QString reportPath = u"/api/v1/reports/known-values"_s;
const QString ofDeveloper = reportPath + u"?email=developer@example.org"_s;
const QString developer = u"developer"_s;
const QString colleague = u"colleague"_s;
const QString keyA = u"A"_s;
const QString keyB = u"B"_s;
const QJsonObject typedA{{keyA, u"typed"_s}};
const QJsonObject compared{{u"unchanged_keys"_s, QJsonArray()}};

/// A server with the Vault “eu”. The functions act on the secret `path` in the store of `agent`.
struct Firm : BrokerFixture
{
    Firm() { addUser(colleague, {developer}); }

    QString submit(const QString &route, const QString &who, QJsonObject body)
    {
        if (!route.endsWith("/undo"_L1)) {
            body.insert(u"target_provider_type"_s, u"vault"_s);
            body.insert(u"cluster_name"_s, store);
            body.insert(u"target_secret_ref"_s, path);
        }
        body.insert(u"justification"_s, u"because"_s);
        const Reply reply = post(u"/api/v1/requests"_s + route, who, test::jsonText(body));
        if (reply.status != 201)
            qFatal("submit: %s", reply.body.constData());
        return reply.object().value("id"_L1).toString();
    }

    QString submitChange(const QString &who, const QJsonObject &values)
    {
        return submit({}, who, {{u"key_values"_s, values}});
    }

    QJsonObject claimOf(const QString &request, const QString &jobType)
    {
        const Reply vote = post(u"/api/v1/requests/%1/approve"_s.arg(request), u"admin"_s);
        if (vote.status != 200)
            qFatal("approve: %s", vote.body.constData());
        return agent->claim(jobType);
    }

    int &version() { return versions.try_emplace(store + path, 1).first->second; }

    QJsonObject state() { return test::secretWith(version(), {keyA, keyB}); }

    /// Reads A and B, and reveals only these keys.
    QString reveal(const QString &who, const QStringList &keys)
    {
        const QString id = submit(u"/read"_s, who, {});
        const QJsonObject job = claimOf(id, u"read"_s);
        for (const QString &key : {keyA, keyB})
            agent->sendValue(job, key);
        agent->complete(job, {{u"secret"_s, state()}});
        const QString wraps = u"/api/v1/requests/%1/wraps"_s.arg(id);
        for (const QJsonValue wrap : get(wraps, who).json().toArray()) {
            if (keys.contains(wrap[u"key_name"].toString()) &&
                get(wraps + u'/' + wrap[u"id"].toString(), who).status != 200)
                qFatal("cannot reveal");
        }
        return id;
    }

    /// Returns the job, which the agent is about to write.
    QJsonObject begin(const QString &request)
    {
        const QJsonObject job = claimOf(request, u"patch"_s);
        if (agent->call(job, u"write"_s, {{u"version"_s, QString::number(version())}}).status !=
            204)
            qFatal("cannot record the write");
        return job;
    }

    QString execute(const QString &request, QJsonObject report = compared)
    {
        const QJsonObject job = begin(request);
        report.insert(u"version_before"_s, QString::number(version()));
        report.insert(u"secret_before"_s, state());
        report.insert(u"version_after"_s, QString::number(++version()));
        report.insert(u"secret"_s, state());
        agent->complete(job, report);
        return request;
    }

    QJsonObject report(const QString &address = ofDeveloper)
    {
        return get(address, u"auditor"_s).object();
    }

    /// Returns these members of the rows of all pages.
    QString rows(QString address = ofDeveloper,
                 const QStringList &members = {u"key"_s, u"known_by"_s, u"state"_s, u"note"_s})
    {
        QStringList lines;
        while (!address.isEmpty()) {
            const Reply reply = get(address, u"auditor"_s);
            if (reply.status != 200)
                qFatal("report: %s", reply.body.constData());
            for (const QJsonValue row : reply.object().value("items"_L1).toArray()) {
                QStringList cells;
                for (const QString &member : members)
                    cells.append(row[member].toString());
                lines.append(cells.join(u' ').trimmed());
            }
            const QString link = QString::fromLatin1(reply.header("link"));
            address = link.isEmpty() ? QString() : link.mid(1, link.indexOf(u'>') - 1);
        }
        return lines.join(u", "_s);
    }

    QString summary(const QString &address = ofDeveloper)
    {
        return report(address).value("summary"_L1)[u"text"].toString();
    }

    QString store = u"eu"_s;
    QString path = u"shop/db"_s;
    std::map<QString, int> versions;
    PlayedAgent eu{*this, test::servedVault(u"eu"_s, u"kv"_s)};
    PlayedAgent *agent = &eu;
};

} // namespace

class TestKnownValuesReport : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void rowHasFieldsNeededToReplaceValue()
    {
        Firm firm;
        const QString read = firm.reveal(developer, {keyA});
        // There is no limit of age.
        firm.sql("UPDATE secret_wraps SET consumed_at = '2020-03-02 09:30Z' WHERE consumed_at IS "
                 "NOT NULL");
        firm.submitChange(developer, typedA);
        const QString open = firm.submitChange(colleague, typedA);
        const QJsonArray items = firm.report().value("items"_L1).toArray();
        QCOMPARE(items.size(), 1);
        QJsonObject row = items.first().toObject();
        QVERIFY(core::uuidFromText(row.take(u"id"_s).toString()));
        QCOMPARE(row, (QJsonObject{{u"user"_s, u"developer@example.org"_s},
                                   {u"secret"_s, u"shop/db"_s},
                                   {u"key"_s, keyA},
                                   {u"all_keys"_s, false},
                                   {u"known_by"_s, u"revealed"_s},
                                   {u"known_at"_s, u"2020-03-02T09:30:00Z"_s},
                                   {u"state"_s, u"current"_s},
                                   {u"open_change_id"_s, open},
                                   {u"request_id"_s, read},
                                   {u"provider"_s, u"vault"_s},
                                   {u"store"_s, u"eu"_s},
                                   {u"kv_mount"_s, u"kv"_s},
                                   {u"path"_s, u"shop/db"_s},
                                   {u"secret_id"_s, firm.value("SELECT id FROM secrets")},
                                   {u"user_id"_s, core::toText(firm.idOf(developer))}}));
        // A change of a disabled user is not written.
        firm.sql("UPDATE users SET enabled = false WHERE email LIKE 'colleague@%'");
        QCOMPARE(firm.rows(ofDeveloper, {u"key"_s, u"open_change_id"_s}), keyA);
    }

    void rowStateTracksChangesUndosAndOutsideChanges()
    {
        Firm firm;
        firm.reveal(developer, {keyA, keyB});
        const QString pasted =
            firm.execute(firm.submitChange(colleague, {{keyA, u"a"_s}, {keyB, u"b"_s}}),
                         {{u"unchanged_keys"_s, QJsonArray{keyA}}});
        QCOMPARE(firm.rows(), u"A revealed current, B revealed replaced"_s);
        QCOMPARE(firm.summary(), u"developer@example.org knows 1 value that is in use."_s);
        firm.execute(firm.submit(u"/%1/undo"_s.arg(pasted), colleague, {}));
        QCOMPARE(firm.rows(), u"A revealed current, B revealed current"_s);
        firm.execute(firm.submitChange(colleague,
                                       {{keyA, u"a"_s}, {keyB, QJsonObject{{u"remove"_s, true}}}}),
                     {});
        QCOMPARE(firm.rows(), u"A revealed unclear not compared, B revealed replaced"_s);
        firm.execute(firm.submitChange(colleague, typedA));
        QCOMPARE(firm.rows(), u"A revealed replaced, B revealed replaced"_s);
        // No environment watches this secret.
        firm.agent->discover({{firm.path, firm.version() + 1}});
        QCOMPARE(firm.rows(),
                 u"A revealed unclear changed outside, B revealed unclear changed outside"_s);
        firm.agent->discover({});
        QVERIFY(firm.rows().endsWith(u"unclear secret is missing"_s));
    }

    void changeWithUnknownOutcomeIsReportedAsUnclear()
    {
        Firm firm;
        const QJsonObject refused = firm.begin(firm.submitChange(developer, typedA));
        QCOMPARE(firm.rows(), u"A typed unclear outcome unknown"_s);
        firm.agent->fail(refused, u"denied"_s, {{u"wrote_nothing"_s, true}});
        QCOMPARE(firm.rows(), QString());
        firm.agent->fail(firm.begin(firm.submitChange(developer, typedA)), u"no answer"_s);
        QCOMPARE(firm.rows(), u"A typed unclear outcome unknown"_s);
    }

    void suppliedValueIsAttributedToSupplierNotRequester()
    {
        Firm firm;
        const QJsonObject ask{{u"ask"_s, QJsonObject{{u"email"_s, u"developer@example.org"_s}}}};
        const QString id = firm.submitChange(colleague, {{keyA, ask}});
        const QJsonObject entry{{u"key_name"_s, keyA}, {u"value"_s, u"v"_s}};
        QCOMPARE(
            firm.post(u"/api/v1/requests/%1/values"_s.arg(id), developer, test::jsonText(entry))
                .status,
            204);
        firm.execute(id);
        QCOMPARE(firm.rows(), u"A entered current"_s);
        QCOMPARE(firm.rows(reportPath + u"?email=colleague@example.org"_s), QString());
    }

    void changeInAnotherStoreDoesNotMarkValueReplaced()
    {
        Firm firm;
        PlayedAgent us(firm, test::servedVault(u"us"_s, u"kv"_s));
        firm.reveal(developer, {keyA});
        firm.agent = &us;
        firm.store = u"us"_s;
        firm.reveal(developer, {keyA});
        firm.execute(firm.submitChange(colleague, typedA));
        QStringList rows = firm.rows(ofDeveloper, {u"secret"_s, u"state"_s}).split(u", "_s);
        rows.sort();
        QCOMPARE(rows, (QStringList{u"eu:shop/db current"_s, u"us:shop/db replaced"_s}));
    }

    void reportDefaultsToDisabledUsersAndIsPaged()
    {
        Firm firm;
        for (const QString &path : {u"b"_s, u"a"_s}) {
            firm.path = path;
            firm.reveal(developer, {keyA, keyB});
            firm.reveal(colleague, {keyB});
        }
        QCOMPARE(firm.rows(reportPath), QString());
        firm.sql("UPDATE users SET enabled = false WHERE email ~ '^(developer|colleague)@'");
        const QStringList members{u"secret"_s, u"key"_s, u"user"_s};
        for (const int limit : {1, 2, 4, 6, 100})
            QCOMPARE(firm.rows(reportPath + u"?limit=%1"_s.arg(limit), members)
                         .remove(u"@example.org"_s),
                     u"a A developer, a B colleague, a B developer, b A developer, b B colleague, "
                     "b B developer"_s);
        QCOMPARE(firm.summary(reportPath + u"?limit=1"_s),
                 u"Disabled users know 4 values that are in use."_s);
        // One event for each export, whatever its number of pages.
        QCOMPARE(firm.count("audit_events WHERE action = 'report.known_values'"), 7);
    }

    void countsAllSecretsAcrossQueryBatches()
    {
        Firm firm;
        firm.execute(firm.submitChange(developer, typedA));
        firm.sql("INSERT INTO secrets (id, store_id, cluster_name, provider_type, secret_ref) "
                 "SELECT md5(n::text)::uuid, store_id, cluster_name, provider_type, 'many/' || n "
                 "FROM secrets, generate_series(1, 250) n;"
                 "INSERT INTO access_requests SELECT (jsonb_populate_record(r, "
                 "jsonb_build_object('id', md5(n::text), 'secret_id', md5(n::text)))).* "
                 "FROM access_requests r, generate_series(1, 250) n");
        QCOMPARE(firm.report(ofDeveloper + u"&limit=1"_s).value("summary"_L1)[u"current"].toInt(),
                 251);
        QStringList names = firm.rows(ofDeveloper + u"&limit=120"_s, {u"path"_s}).split(u", "_s);
        QCOMPARE(names.removeDuplicates(), 0);
        QCOMPARE(names.size(), 251);
    }

    void unknownUserReturns404InsteadOfEmptyReport()
    {
        Firm firm;
        const auto statusOf = [&](const QString &query) {
            return firm.get(reportPath + query, u"auditor"_s).status;
        };
        const QString id = core::toText(firm.idOf(developer));
        QCOMPARE(statusOf(u"?email=nobody.else@example.org"_s), 404);
        QCOMPARE(statusOf(u"?email="_s), 404);
        QCOMPARE(statusOf(u"?user_id="_s + core::toText(QUuid::createUuid())), 404);
        QCOMPARE(statusOf(u"?user_id=developer"_s), 400);
        QCOMPARE(statusOf(u"?email=developer@example.org&user_id="_s + id), 400);
        QCOMPARE(statusOf(u"?cursor=x"_s), 400);
        QCOMPARE(statusOf(u"?email=Developer@Example.org"_s), 200);
        QCOMPARE(statusOf(u"?user_id="_s + id), 200);
        QCOMPARE(firm.count("audit_events WHERE action = 'report.known_values' AND metadata ->> "
                            "'user_id' = '" +
                            id.toLatin1() + "'"),
                 2);
    }

    void requiresAuditReadAndRequestReadAll()
    {
        Firm firm;
        for (const auto &[permissions, status] :
             {std::pair("[\"audit.read\"]", 403), std::pair("[\"request.read_all\"]", 403),
              std::pair("[\"audit.read\",\"request.read_all\"]", 200)}) {
            firm.sql("UPDATE roles SET permissions = '"_ba + permissions +
                     "' WHERE name = 'auditor'");
            QCOMPARE(firm.get(ofDeveloper, u"auditor"_s).status, status);
        }
        QCOMPARE(firm.count("audit_events WHERE status = 'denied'"), 2);
    }

    void reportWarnsIfUserPredatesArchive()
    {
        Firm firm;
        firm.sql(
            "UPDATE users SET created_at = '2019-01-01' WHERE email LIKE 'developer@%';"
            "INSERT INTO audit_events (actor, action, resource, status, correlation_id, metadata) "
            "VALUES ('system', 'archive.create', 'archive:a', 'success', gen_random_uuid(), "
            "jsonb_build_object('before', '2020-01-01', 'requests', 1))");
        QVERIFY(firm.report().value("archive_note"_L1).toString().contains(u"2020-01-01"_s));
        QVERIFY(firm.summary().contains(u"may be too low"_s));
        QCOMPARE(firm.summary(reportPath + u"?email=colleague@example.org"_s),
                 u"colleague@example.org knows no values that are in use."_s);
    }

    void largeHistoriesAreLoadedSeparatelyUpToALimit()
    {
        Firm firm;
        for (const QString &path : {u"app/first"_s, u"app/second"_s}) {
            firm.path = path;
            (void)firm.execute(firm.submitChange(developer, typedA), compared);
            (void)firm.execute(firm.submitChange(colleague, {{keyB, u"typed"_s}}), compared);
        }
        const auto inflate = [&](const QByteArray &mebibytes) {
            firm.sql(
                "DELETE FROM unchanged_keys; INSERT INTO unchanged_keys (request_id, key_names) "
                "SELECT id, jsonb_build_array(repeat('k', " +
                mebibytes +
                " * 1024 * 1024)) "
                "FROM access_requests WHERE target_keys = '[\"B\"]'");
            return firm.get(ofDeveloper, u"admin"_s);
        };
        QCOMPARE(inflate("13").object().value("items"_L1).toArray().size(), 2);
        const Reply refused = inflate("25");
        QCOMPARE(refused.status, 409);
        QVERIFY2(refused.body.contains("app/first") && refused.body.contains("sb-server archive"),
                 refused.body.constData());
    }

    void oversizedListOfUnchangedKeysIsIgnored()
    {
        Firm firm;
        for (const int size : {64 * 1024 + 1, 64 * 1024}) {
            QCOMPARE(firm.count("unchanged_keys"), 0);
            (void)firm.execute(firm.submitChange(developer, typedA),
                               {{u"unchanged_keys"_s, QJsonArray{QString(size, u'k')}}});
        }
        QCOMPARE(firm.count("unchanged_keys"), 1);
    }

    /// Messages, webhooks and the event stream are made from the other tables.
    void unchangedKeysReportedByAgentDoNotLeakOutsideReport()
    {
        Firm firm;
        firm.sql("UPDATE workflow_definitions SET notification_channels = "
                 "jsonb_build_array('webhook:https://localhost/hook')");
        const QString wrong = firm.execute(firm.submitChange(developer, typedA));
        const QString right = firm.execute(firm.submitChange(developer, typedA),
                                           {{u"unchanged_keys"_s, QJsonArray{keyA, u"CANARY"_s}}});
        QVERIFY(firm.count("notification_outbox WHERE request_id = '" + right.toLatin1() + "'") >
                0);
        QCOMPARE(
            firm.value("SELECT string_agg(tablename, ' ') FROM pg_tables WHERE schemaname = "
                       "'public' AND CASE WHEN schemaname = 'public' THEN query_to_xml("
                       "'TABLE ' || quote_ident(tablename), true, false, '')::text ~ 'CANARY' END"),
            u"unchanged_keys"_s);

        const QString request = u"/api/v1/requests/"_s + right;
        const QString secret = u"/api/v1/secrets/"_s + firm.value("SELECT id FROM secrets");
        const QString job =
            u"/api/v1/jobs/"_s + firm.get(request, developer).json()[u"job_id"].toString();
        for (const QString &address :
             {request, QString(request + u"/timeline"_s), QString(request + u"/explain"_s), job,
              QString(secret + u"/details"_s), QString(secret + u"/history"_s),
              u"/api/v1/requests"_s, u"/api/v1/jobs"_s, u"/api/v1/audit-events"_s,
              u"/api/v1/reports/requests"_s}) {
            const Reply reply = firm.get(address, u"admin"_s);
            // The summary counts the keys that the request does not name.
            const QString body =
                QString::fromUtf8(reply.body)
                    .remove(QRegularExpression(uR"((\d+ keys?|Other keys) unchanged\.)"_s));
            QVERIFY2(reply.status == 200 && !body.contains(u"CANARY") &&
                         !body.contains(u"unchanged"),
                     qPrintable(address));
        }
        const auto resultOf = [&](const QString &id) {
            return firm.get(u"/api/v1/requests/"_s + id, developer)
                .json()[u"key_changes"][u"keys"]
                .toArray();
        };
        QCOMPARE(resultOf(right).size(), 1);
        QCOMPARE(resultOf(right), resultOf(wrong));
    }
};

QTEST_GUILESS_MAIN(TestKnownValuesReport)
#include "tst_known_values_report.moc"
