// GET /reports/access and /reports/requests: rows, filters, pages and audit events.
#include "tests/support/broker/broker_fixture.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

const QString accessPath = u"/api/v1/reports/access"_s;
const QString requestsPath = u"/api/v1/reports/requests"_s;
const QByteArray shop = "0a000000-0000-4000-8000-000000000001";
const QByteArray portal = "0a000000-0000-4000-8000-000000000002";

QString nextOf(const Reply &reply)
{
    const QString link = QString::fromLatin1(reply.header("link"));
    return link.isEmpty() ? QString() : link.mid(1, link.indexOf(u'>') - 1);
}

/// Returns the rows of all pages.
QList<QJsonObject> rowsOf(BrokerFixture &fixture, QString path)
{
    QList<QJsonObject> rows;
    while (!path.isEmpty()) {
        const Reply reply = fixture.get(path, u"auditor"_s);
        if (reply.status != 200)
            qFatal("report: %s", reply.body.constData());
        for (const QJsonValue &row : reply.object().value(u"items").toArray())
            rows.append(row.toObject());
        path = nextOf(reply);
    }
    return rows;
}

QJsonObject rowWith(const QList<QJsonObject> &rows, QStringView member, const QString &text)
{
    for (const QJsonObject &row : rows) {
        if (row[member] == text)
            return row;
    }
    return {};
}

void addProjects(BrokerFixture &fixture)
{
    fixture.sql("INSERT INTO projects (id, name) VALUES ('" + shop + "', 'shop'), ('" + portal +
                "', 'portal')");
}

/// Copies the only request. All copies have the same time.
void copyRequest(BrokerFixture &fixture, int count)
{
    fixture.sql("INSERT INTO access_requests SELECT (jsonb_populate_record(r, "
                "jsonb_build_object('id', md5(n::text)))).* "
                "FROM access_requests r, generate_series(1, " +
                QByteArray::number(count) + ") n");
}

} // namespace

class TestReportRoutes : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void grantRowIncludesUserAndLastActivity()
    {
        BrokerFixture fixture;
        addProjects(fixture);
        fixture.approve(fixture.submitPatch());
        fixture.addServiceAccount(u"ci"_s, {u"developer"_s});
        fixture.sql(R"(
            INSERT INTO api_tokens (user_id, name, token_hash, expires_at, revoked_at)
            SELECT id, name, sha256(name::bytea), now() + days * interval '1 day', revoked
            FROM users, (VALUES ('live', 1, NULL), ('expired', -1, NULL), ('revoked', 1, now())) t (name, days, revoked)
            WHERE kind = 'service')");
        fixture.sql(
            "INSERT INTO user_trusts (id, user_id, name, issuer, claims, keys, permissions) "
            "SELECT id, id, 'deploy', 'https://ci.example.org', '{}', '{}', '[]' FROM users WHERE "
            "kind = 'service'");
        const QUuid gone = fixture.addUser(u"gone"_s);
        const Reply granted = fixture.post(
            u"/api/v1/user-roles"_s, u"admin"_s,
            R"({"user_id":")" + gone.toByteArray(QUuid::WithoutBraces) + R"(","role_id":")" +
                fixture.value("SELECT id FROM roles WHERE name = 'auditor'").toUtf8() +
                R"(","ends_at":"2099-01-01T00:00:00Z","scope":{"environment":"prod","project_id":")" +
                shop + "\"}}");
        QCOMPARE(granted.status, 201);
        fixture.sql("UPDATE users SET enabled = false, second_factor = true WHERE email = "
                    "'gone@example.org'");

        const auto rows = rowsOf(fixture, accessPath);
        QCOMPARE(rows.size(), fixture.count("user_roles"));
        const QJsonObject scoped = rowWith(rows, u"email", u"gone@example.org"_s);
        QCOMPARE(scoped[u"enabled"], false);
        QCOMPARE(scoped[u"second_factor"], true);
        QCOMPARE(scoped[u"scope"], u"environment=prod, project=shop"_s);
        QCOMPARE(scoped[u"where_text"], u"Environment shop/prod"_s);
        // The other permissions of the role need a grant without a scope.
        QCOMPARE(scoped[u"permissions"], QJsonArray{u"secret.list"_s});
        QCOMPARE(scoped[u"granted_by"], u"admin@example.org"_s);
        QCOMPARE(scoped[u"ends_at"], u"2099-01-01T00:00:00Z"_s);
        const QJsonObject service = rowWith(rows, u"kind", u"service"_s);
        QCOMPARE(service[u"tokens"], 1);
        QCOMPARE(service[u"trusts"], 1);
        QCOMPARE(service[u"where_text"], u"Everywhere"_s);
        QCOMPARE(service[u"scope"], u"everywhere"_s);
        const QJsonObject developer = rowWith(rows, u"email", u"developer@example.org"_s);
        QVERIFY(developer.contains(u"last_login_at") && developer.contains(u"last_request_at"));
        QVERIFY(!developer.contains(u"last_vote_at"));
        QVERIFY(rowWith(rows, u"email", u"approver@example.org"_s).contains(u"last_vote_at"));
        QCOMPARE(rowsOf(fixture, accessPath + u"?limit=1"_s), rows);
    }

    void projectFilterKeepsEveryGrantThatCanApply()
    {
        BrokerFixture fixture;
        addProjects(fixture);
        fixture.sql(
            "INSERT INTO environments (project_id, name) VALUES ('" + shop +
            "', 'prod');"
            "INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix) "
            "SELECT id, 'file', 'a/' FROM environments");
        const QUuid ada = fixture.addUser(u"ada"_s, {u"developer"_s});
        for (const QByteArray &scope :
             QByteArrayList{R"({"project_id":")" + shop + "\"}",
                            R"({"project_id":")" + portal + "\"}", R"({"secret_ref_prefix":"a/"})",
                            R"({"secret_ref_prefix":"b/"})", R"({"environment":"ended"})"})
            fixture.grant(ada, u"approver"_s, scope);
        fixture.sql(
            "UPDATE user_roles SET ends_at = now() WHERE scope ->> 'environment' = 'ended'");
        QStringList scopes;
        for (const QJsonObject &row :
             rowsOf(fixture, accessPath + u"?limit=2&project_id="_s + QString::fromLatin1(shop))) {
            if (row[u"email"] == u"ada@example.org"_s)
                scopes.append(row[u"scope"].toString());
        }
        scopes.sort();
        QCOMPARE(scopes,
                 (QStringList{u"everywhere"_s, u"project=shop"_s, u"secret_ref_prefix=a/"_s}));
    }

    void grantRowListsSourceGroups()
    {
        BrokerFixture fixture;
        fixture.addUser(u"ada"_s, {u"approver"_s});
        fixture.sql(R"(
            INSERT INTO user_identities (user_id, issuer, subject, groups)
                SELECT id, 'https://id.example.org', 'a', '["leads", "staff"]' FROM users WHERE email = 'ada@example.org';
            INSERT INTO group_roles (group_name, role_id) SELECT g, id FROM roles, unnest('{leads,others}'::text[]) g WHERE name = 'approver';
            INSERT INTO group_roles (group_name, role_id) SELECT 'staff', id FROM roles WHERE name = 'developer')");
        const auto ada = [&] {
            return rowWith(rowsOf(fixture, accessPath), u"email", u"ada@example.org"_s);
        };
        QCOMPARE(ada().value(u"from_groups"), QJsonArray{u"leads"_s});
        fixture.sql("UPDATE user_roles SET from_group = true WHERE user_id IN (SELECT user_id FROM "
                    "user_identities)");
        QCOMPARE(ada().value(u"from_groups"), QJsonArray{u"leads"_s});
    }

    void keyCalledValueIsReportedAsAllKeysForAzureAndGcp()
    {
        BrokerFixture fixture;
        fixture.submitRead();
        for (const QByteArray &type : {"azure-kv"_ba, "gcp-sm"_ba, "file"_ba}) {
            fixture.sql(
                R"(UPDATE access_requests SET target_keys = '["value"]', target_provider_type = ')" +
                type + "'");
            QCOMPARE(rowsOf(fixture, requestsPath).at(0).value(u"all_keys"), type != "file");
        }
    }

    void requestRowIncludesVotesAndAnomalies()
    {
        BrokerFixture fixture;
        const QString usual = fixture.submitRead();
        fixture.approve(usual);
        fixture.sql("INSERT INTO secret_wraps (id, request_id, key_name, kms_key_id, byte_length, "
                    "expires_at, consumed_at, consumed_by_user, shredded_at) "
                    "SELECT id, id, 'K', 'k', 1, now(), '2030-01-02T03:04:05.6Z', requester_id, "
                    "now() FROM access_requests");
        fixture.grant(fixture.idOf(u"developer"_s), u"approver"_s, "{}");
        fixture.sql("UPDATE workflow_definitions SET allow_self_approval = true, emergency_role_id "
                    "= (SELECT id FROM roles WHERE name = 'approver')");
        const auto act = [&](const QString &id, const QString &verb, const QString &who,
                             const QByteArray &body) {
            return fixture.post(u"/api/v1/requests/%1/%2"_s.arg(id, verb), who, body).status;
        };
        const QString own = fixture.submitPatch();
        QCOMPARE(act(own, u"approve"_s, u"developer"_s, "{}"), 200);
        const QString urgent = fixture.submitPatch();
        QCOMPARE(act(urgent, u"emergency"_s, u"developer"_s, R"({"reason":"down"})"), 200);
        QCOMPARE(act(urgent, u"review"_s, u"approver"_s, R"({"comment":"fine"})"), 200);
        fixture.sql("UPDATE workflow_definitions SET min_approvers = 0");
        const QString free = fixture.submitPatch();

        const auto rows = rowsOf(fixture, requestsPath);
        QStringList marks;
        for (const QJsonObject &row : rows)
            marks.append(u"%1 %2 %3 %4"_s.arg(row[u"id"].toString())
                             .arg(int{row[u"no_approver"].toBool()})
                             .arg(int{row[u"self_approved"].toBool()})
                             .arg(row[u"emergency_by"].toString()));
        QCOMPARE(marks, (QStringList{free + u" 1 0 "_s, urgent + u" 0 1 developer@example.org"_s,
                                     own + u" 0 1 "_s, usual + u" 0 0 "_s}));
        QCOMPARE(rows[1][u"emergency_reason"], u"down"_s);
        QCOMPARE(rows[1][u"reviewed_by"], u"approver@example.org"_s);
        QCOMPARE(rows[1][u"review_comment"], u"fine"_s);
        QCOMPARE(rows[2][u"keys"], QJsonArray{u"K"_s});
        QCOMPARE(rows[2][u"all_keys"], false);
        const QJsonObject &read = rows[3];
        QCOMPARE(read[u"requester"], u"developer@example.org"_s);
        QCOMPARE(read[u"secret"], u"app/db"_s);
        QCOMPARE(read[u"all_keys"], true);
        QCOMPARE(read[u"justification"], u"because"_s);
        QCOMPARE(read[u"votes"][0][u"voter"], u"approver@example.org"_s);
        QCOMPARE(read[u"revealed_at"], u"2030-01-02T03:04:05Z"_s);
    }

    void filteringAndPagingReturnAllMatchingRequests()
    {
        BrokerFixture fixture;
        addProjects(fixture);
        fixture.submitRead();
        copyRequest(fixture, 9);
        fixture.sql("UPDATE access_requests SET created_at = '2020-01-01T00:00:00Z', "
                    "environment_type = 'prod', project_id = '" +
                    shop + "' WHERE id IN (SELECT id FROM access_requests ORDER BY id LIMIT 4)");
        const auto rows = [&](const QString &query) {
            return rowsOf(fixture, requestsPath + u'?' + query);
        };
        QCOMPARE(rows({}).size(), 10);
        QCOMPARE(rows(u"limit=3"_s), rows({}));
        QCOMPARE(rows(u"limit=3&environment_type=prod"_s).size(), 4);
        QCOMPARE(rows(u"project_id="_s + QString::fromLatin1(portal)).size(), 0);
        QCOMPARE(rows(u"project_id="_s + QString::fromLatin1(shop)).at(3)[u"project"], u"shop"_s);
        QCOMPARE(rows(u"since=2020-01-01T00:00:00Z&until=2020-01-02T00:00:00Z"_s).size(), 4);
        QCOMPARE(rows(u"until=2020-01-01T00:00:00Z"_s).size(), 0);
        QCOMPARE(rows(u"since=2020-01-01T00:00:01Z"_s).size(), 6);
        for (const QString &path :
             QStringList{requestsPath + u"?environment_type=live"_s, requestsPath + u"?cursor=x"_s,
                         requestsPath + u"?since=2021-01-01T00:00:00Z&until=2020-01-01T00:00:00Z"_s,
                         accessPath + u"?project_id=shop"_s})
            QCOMPARE(fixture.get(path, u"auditor"_s).error(), u"invalid_query"_s);
    }

    void eachExportIsAuditedOnceRegardlessOfStartPage()
    {
        BrokerFixture fixture;
        fixture.submitRead();
        copyRequest(fixture, 2);
        const auto events = [&] {
            return fixture.count("audit_events WHERE action = 'report.requests'");
        };
        const QString prefix = requestsPath + u"?limit=1&since=2020-01-01T00:00:00Z"_s;
        QCOMPARE(rowsOf(fixture, prefix).size(), 3);
        QCOMPARE(
            fixture.value(
                "SELECT metadata ->> 'since' FROM audit_events WHERE action = 'report.requests'"),
            u"2020-01-01T00:00:00Z"_s);
        QCOMPARE(events(), 1);
        const QString second = nextOf(fixture.get(prefix, u"auditor"_s));
        QCOMPARE(events(), 2);
        QCOMPARE(fixture.get(second, u"admin"_s).status, 200);
        QCOMPARE(events(), 3);
        QCOMPARE(fixture.get(requestsPath + u'?' + second.section(u'&', -1), u"auditor"_s).status,
                 200);
        QCOMPARE(events(), 4);
        rowsOf(fixture, accessPath + u"?limit=1"_s);
        QCOMPARE(fixture.count("audit_events WHERE action = 'report.access'"), 1);
    }

    void scopedGrantCannotReadReports()
    {
        BrokerFixture fixture;
        fixture.grant(fixture.addUser(u"local"_s), u"auditor"_s, R"({"environment":"dev"})");
        for (const QString &path : {accessPath, requestsPath})
            QCOMPARE(fixture.get(path, u"local"_s).status, 403);
    }
};

QTEST_GUILESS_MAIN(TestReportRoutes)
#include "tst_report_routes.moc"
