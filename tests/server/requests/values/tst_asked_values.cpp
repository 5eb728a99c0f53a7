// Values that a colleague or somebody with a link enters, over HTTP.
#include "server/requests/values/value_supply.h"
#include "tests/support/broker/notified_workflows.h"
#include "tests/support/services/secret_rows.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

class TestAskedValues : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<BrokerFixture> m_fixture;
    QString m_id;

    static QByteArray of(const QByteArray &name)
    {
        return R"({"ask":{"email":")" + name + R"(@example.org","note":"The live one"}})";
    }

    static inline const QByteArray byLink = R"({"ask":{"link":true,"note":"The live one"}})";

    [[nodiscard]] QString path(const QString &more = {}) const
    {
        return u"/api/v1/requests/"_s + m_id + more;
    }

    Reply submit(const QByteArray &values, const QByteArray &more = {},
                 const QString &who = u"developer"_s, const QByteArray &store = "file")
    {
        Reply made = m_fixture->post(
            u"/api/v1/requests"_s, who,
            R"({"target_provider_type":")" + store +
                R"(","target_secret_ref":"app/db","justification":"why","key_values":{)" + values +
                '}' + more + '}');
        if (made.status == 201)
            m_id = made.object()[u"id"].toString();
        return made;
    }

    Reply enter(const QString &who, const QByteArray &key = "K", const QByteArray &value = "v")
    {
        return m_fixture->post(path(u"/values"_s), who,
                               R"({"key_name":")" + key + R"(","value":")" + value + "\"}");
    }

    QByteArray newLink()
    {
        const Reply made =
            m_fixture->post(path(u"/links"_s), u"developer"_s, R"({"key_name":"K"})");
        return made.object()[u"url"].toString().section(u"/enter#"_s, 1).toUtf8();
    }

    /// Without a value, only opens the link.
    Reply use(const QByteArray &token, const QByteArray &value = {})
    {
        return m_fixture->post(
            value.isNull() ? u"/api/v1/links/open"_s : u"/api/v1/links/enter"_s, {},
            R"({"token":")" + token + (value.isNull() ? QByteArray() : R"(","value":")" + value) +
                "\"}");
    }

    QJsonArray wantedOf(const QString &who)
    {
        return m_fixture->get(u"/api/v1/wanted-values"_s, who).json().toArray();
    }

    Reply decline(const QString &who, const QByteArray &reason = "Not my key")
    {
        return m_fixture->post(path(u"/decline"_s), who, R"({"reason":")" + reason + "\"}");
    }

    bool warns(const QString &code)
    {
        return m_fixture->get(path(), u"developer"_s)
            .object()[u"warnings"]
            .toArray()
            .contains(code);
    }

    QString recipientsOf(const QByteArray &what)
    {
        return m_fixture->value(
            "SELECT coalesce(string_agg(split_part(substr(channel, 7), '@', 1), ' ' "
            "ORDER BY channel), '') FROM notification_outbox WHERE event = '" +
            what + "'");
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<BrokerFixture>(
            [](config::ServerConfig &config) { config.pagesUrl = u"https://sb.example.org"_s; });
        m_fixture->addUser(u"carla"_s);
        m_fixture->addUser(u"gone"_s);
        m_fixture->addServiceAccount(u"robot"_s);
        m_fixture->sql("UPDATE users SET enabled = false WHERE email = 'gone@example.org'");
        test::setChannels(*m_fixture, {u"email:approvers"_s, u"email:ops@example.org"_s});
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void init() { m_fixture->sql("DELETE FROM access_requests"); }

    void colleagueAskedForValueNeedsNoRoleAndSeesOnlyThatKey()
    {
        QCOMPARE(submit(R"("OTHER":"v","K":)" + of("Carla")).status, 201);
        const QJsonArray wanted = wantedOf(u"carla"_s);
        QCOMPARE(wanted.size(), 1);
        QCOMPARE(wanted[0].toObject().keys().join(u' '),
                 u"cluster_name effective_ref expires_at key_name note provider_type request_id "
                 u"requester_email "
                 "requester_name secret_name"_s);
        QCOMPARE(m_fixture->get(path(), u"carla"_s).status, 404);
        QVERIFY(wantedOf(u"admin"_s).isEmpty());
        for (const QString &other : {u"developer"_s, u"admin"_s})
            QCOMPARE(enter(other).status, 404);
        QCOMPARE(enter(u"carla"_s, "OTHER").status, 404);
        QCOMPARE(m_fixture->post(path(u"/links"_s), u"developer"_s, R"({"key_name":"K"})").error(),
                 u"wrong_state"_s);
        for (const QByteArray &value : {""_ba, QByteArray(1024 * 1024 + 1, 'x')})
            QCOMPARE(enter(u"carla"_s, "K", value).status, 422);
        QCOMPARE(enter(u"carla"_s).status, 204);
        QCOMPARE(enter(u"carla"_s).status, 404);
        QVERIFY(wantedOf(u"carla"_s).isEmpty());
        const QJsonObject request = m_fixture->get(path(), u"approver"_s).object();
        QCOMPARE(request[u"asked_values"][0][u"email"], u"carla@example.org"_s);
        QVERIFY(request[u"may_decide"].toBool());
    }

    void aLinkIsShownOnceAndOnlyToTheRequester()
    {
        QCOMPARE(submit(R"("K":)" + byLink).status, 201);
        const auto create = [&](const QString &who) {
            return m_fixture->post(path(u"/links"_s), who, R"({"key_name":"K"})",
                                   {{"Idempotency-Key"_ba, "once"_ba}});
        };
        m_fixture->addUser(u"bystander"_s, {u"developer"_s});
        QCOMPARE(create(u"bystander"_s).status, 404);
        QCOMPARE(create(u"developer"_s).status, 201);
        const Reply again = create(u"developer"_s);
        QCOMPARE(again.error(), u"already_done"_s);
        QVERIFY(!again.body.contains("/enter#"));
    }

    void tokenWithoutPermissionCannotEnterOrDeclineValue()
    {
        QCOMPARE(submit(R"("K":)" + of("admin")).status, 201);
        const QByteArray token = m_fixture->makeToken(u"admin"_s, R"(["agent.list"])");
        const Reply refused = m_fixture->post(
            path(u"/values"_s), {}, R"({"key_name":"K","value":"v"})", test::bearer(token));
        QCOMPARE(refused.error(), u"missing_permission"_s);
        QCOMPARE(m_fixture->post(path(u"/decline"_s), {}, R"({"reason":"no"})", test::bearer(token))
                     .error(),
                 u"missing_permission"_s);
        QCOMPARE(m_fixture->count("open_asks"), 1);
    }

    void colleagueSeesFullDestinationOfValue()
    {
        m_fixture->sql(test::awaitingStore("sandbox", "file"));
        QCOMPARE(submit(R"("K":)" + of("carla"), R"(,"cluster_name":"sandbox")").status, 201);
        QCOMPARE(wantedOf(u"carla"_s).at(0)[u"cluster_name"], u"sandbox"_s);
        QCOMPARE(api::destinationOf({.secretName = u"eu:kv//pay"_s, .projectName = u"toys"_s}),
                 u"eu:kv//pay, project “toys”"_s);
    }

    void approvalStartsOnlyAfterLastValueIsEntered()
    {
        QCOMPARE(submit(R"("K":)" + of("carla") + R"(,"L":)" + of("admin")).status, 201);
        QCOMPARE(enter(u"carla"_s).status, 204);
        const QString inbox = u"/api/v1/requests?may_decide=true"_s;
        QVERIFY(m_fixture->get(inbox, u"approver"_s).json().toArray().isEmpty());
        const QJsonObject request = m_fixture->get(path(), u"approver"_s).object();
        QVERIFY(!request[u"may_decide"].toBool() && request[u"may_reject"].toBool());
        const Reply early = m_fixture->post(path(u"/approve"_s), u"approver"_s);
        QCOMPARE(early.error(), u"wrong_state"_s);
        QVERIFY(early.body.contains("admin@example.org"));
        QCOMPARE(recipientsOf("submitted"), QString());

        QCOMPARE(enter(u"admin"_s, "L").status, 204);
        QCOMPARE(recipientsOf("submitted"), u"approver ops"_s);
        QCOMPARE(m_fixture->get(inbox, u"approver"_s).json().toArray().size(), 1);
        m_fixture->approve(m_id);
        QCOMPARE(m_fixture->value("SELECT jsonb_array_length(payload -> 'wraps') FROM sync_jobs"),
                 u"2"_s);
    }

    void approverCanRejectWhileValueIsMissing()
    {
        QCOMPARE(submit(R"("K":)" + byLink).status, 201);
        const QByteArray token = newLink();
        QCOMPARE(m_fixture->post(path(u"/reject"_s), u"approver"_s, R"({"reason":"no"})").status,
                 200);
        QCOMPARE(m_fixture->statusOf(m_id), u"rejected"_s);
        QCOMPARE(use(token, "v").status, 404);
    }

    void decliningToEnterValueRejectsRequest()
    {
        QCOMPARE(submit(R"("OTHER":"v","K":)" + of("carla")).status, 201);
        for (const QString &other : {u"developer"_s, u"admin"_s})
            QCOMPARE(decline(other).status, 404);
        QCOMPARE(decline(u"carla"_s, " ").status, 422);
        QCOMPARE(decline(u"carla"_s).status, 204);
        const QJsonObject request = m_fixture->get(path(), u"developer"_s).object();
        QCOMPARE(request[u"status"], u"rejected"_s);
        QCOMPARE(request[u"reject_reason"], u"Declined by carla@example.org: Not my key"_s);
        QCOMPARE(m_fixture->count("secret_wraps WHERE shredded_at IS NULL"), 0);
        QCOMPARE(m_fixture->count("approvals"), 0);
        QVERIFY(
            m_fixture->get(path(u"/timeline"_s), u"developer"_s).body.contains("value declined"));
        QVERIFY(wantedOf(u"carla"_s).isEmpty());
        QCOMPARE(decline(u"carla"_s).error(), u"not_pending"_s);
    }

    void notesAndDeclineReasonCanBeRedacted()
    {
        const auto redact = [&](const QByteArray &part) {
            return m_fixture->post(path(u"/redact"_s), u"admin"_s, R"({"part":")" + part + "\"}")
                .status;
        };
        QCOMPARE(submit(R"("K":)" + of("carla") + R"(,"L":{"ask":{"link":true}})").status, 201);
        for (const char *absent : {"rejection", "emergency", "review"})
            QCOMPARE(redact(absent), 404);
        QCOMPARE(redact("comment"), 400);
        QCOMPARE(redact("notes"), 204);
        QCOMPARE(wantedOf(u"carla"_s).at(0)[u"note"], u"[Removed by an administrator]"_s);
        QCOMPARE(decline(u"carla"_s, "tulip").status, 204);
        QCOMPARE(redact("rejection"), 204);
        const QByteArray left = m_fixture->get(path(), u"developer"_s).body;
        QVERIFY2(left.count("[Removed") == 3 && !left.contains("tulip") &&
                     left.contains(R"("key_name":"L")"),
                 left.constData());
    }

    void approverWhoEnteredValueCanStillReject()
    {
        QCOMPARE(submit(R"("K":)" + of("admin")).status, 201);
        QCOMPARE(enter(u"admin"_s).status, 204);
        m_fixture->approve(m_id);
        const QJsonObject seen = m_fixture->get(path(), u"admin"_s).object();
        QVERIFY(seen[u"may_reject"].toBool() && seen[u"may_comment"].toBool());
        QCOMPARE(
            m_fixture->post(path(u"/reject"_s), u"admin"_s, R"({"reason":"wrong one"})").status,
            200);
        QCOMPARE(m_fixture->statusOf(m_id), u"rejected"_s);
        QCOMPARE(m_fixture->count("secret_wraps WHERE shredded_at IS NULL"), 0);
    }

    void colleagueCanCommentAndSeesOnlyRequestersReplies()
    {
        QCOMPARE(submit(R"("K":)" + of("carla")).status, 201);
        const auto comment = [&](const QString &who, const QByteArray &text) {
            return m_fixture
                ->post(path(u"/comments"_s), who, R"({"text":")" + text + "\"}",
                       {{"Idempotency-Key"_ba, text}})
                .status;
        };
        QCOMPARE(comment(u"developer"_s, "earlier"), 201);
        // The second one is a repetition after a lost answer.
        for (int attempt = 0; attempt < 2; ++attempt)
            QCOMPARE(comment(u"carla"_s, "question"), 201);
        QCOMPARE(comment(u"approver"_s, "aside"), 201);
        QCOMPARE(comment(u"developer"_s, "answer"), 201);
        QStringList texts;
        for (const QJsonValue one :
             m_fixture->get(path(u"/comments"_s), u"carla"_s).json().toArray())
            texts.append(one[u"text"].toString());
        QCOMPARE(texts.join(u' '), u"question answer"_s);
    }

    void theRequesterIsWarnedOfADisabledColleague()
    {
        m_fixture->addUser(u"away"_s);
        QCOMPARE(submit(R"("K":)" + of("away")).status, 201);
        QVERIFY(!warns(u"colleague_disabled"_s));
        m_fixture->sql("UPDATE users SET enabled = false WHERE email = 'away@example.org'");
        QVERIFY(warns(u"colleague_disabled"_s));
    }

    void warnsIfValueWasEnteredByNowDisabledColleague()
    {
        m_fixture->addUser(u"sam"_s);
        QCOMPARE(submit(R"("K":)" + of("sam") + R"(,"L":)" + byLink).status, 201);
        QVERIFY(enter(u"sam"_s).status < 300 && !warns(u"colleague_disabled"_s));
        m_fixture->sql("UPDATE users SET enabled = false WHERE email = 'sam@example.org'");
        QVERIFY(m_fixture->get(path(), u"approver"_s).body.contains("colleague_disabled"));
    }

    void warnsIfRequesterHasTimedAccessToKey()
    {
        const QString read = m_fixture->submitRead();
        m_fixture->sql("UPDATE access_requests SET access_seconds = 3600; "
                       "UPDATE workflow_definitions SET max_access_seconds = 3600");
        const auto isReportedNow = [&] {
            return submit(R"("K":)" + of("carla")).body.contains(R"("requester_has_access")");
        };
        QVERIFY(!isReportedNow());
        m_fixture->approve(read);
        QVERIFY(isReportedNow());
        // Without a value, no reveal can start it.
        m_fixture->sql("UPDATE access_requests SET status = 'executed' WHERE type = 'read'");
        QVERIFY(!isReportedNow());
        m_fixture->sql("INSERT INTO request_accesses VALUES ('" + read.toLatin1() +
                       "', now(), now() + interval '1 hour')");
        m_fixture->sql(
            R"(UPDATE access_requests SET target_keys = '["OTHER"]' WHERE type = 'read')");
        QVERIFY(!warns(u"requester_has_access"_s));
        m_fixture->sql(
            R"(UPDATE access_requests SET target_provider_config = '{"wholeValue":true}' WHERE type = 'patch')");
        QVERIFY(warns(u"requester_has_access"_s));
        for (const auto &[change, isReported] :
             {std::pair(R"(access_requests SET target_keys = '["OTHER"]')", false),
              std::pair(R"(access_requests SET target_keys = '["K"]')", true),
              std::pair("access_requests SET target_keys = '[]'", true),
              std::pair("request_accesses SET is_stopped = true", false)}) {
            m_fixture->sql("DELETE FROM access_requests WHERE type = 'patch'; UPDATE "_ba + change);
            const Reply made = submit(R"("OTHER":"v","K":)" + of("carla"));
            QCOMPARE(made.body.contains(R"("requester_has_access")"), isReported);
            QCOMPARE(warns(u"requester_has_access"_s), isReported);
            QCOMPARE(wantedOf(u"carla"_s).at(0)[u"requester_has_access"].toBool(), isReported);
        }
    }

    void valueSupplierCannotApproveEvenAfterCorrection()
    {
        QCOMPARE(submit(R"("K":)" + of("approver")).status, 201);
        const auto correct = [&](const QByteArray &value) {
            return submit(R"("K":)" + value, R"(,"corrects_id":")" + m_id.toUtf8() + '"').status;
        };
        // While the value is missing, that asks again.
        QCOMPARE(correct(R"({"keep":true})"), 201);
        QCOMPARE(enter(u"approver"_s).status, 204);
        for (int round = 0; round < 3; ++round) {
            QCOMPARE(m_fixture->post(path(u"/approve"_s), u"approver"_s).error(),
                     u"not_eligible"_s);
            QCOMPARE(m_fixture->count("access_requests r, users u WHERE r.status = 'pending' AND "
                                      "u.email = 'approver@example.org' AND sb_may_vote(r, u.id)"),
                     0);
            QCOMPARE(correct(R"({"keep":true})"), 201);
        }
        QCOMPARE(correct(R"("mine")"), 201);
        QCOMPARE(m_fixture->post(path(u"/approve"_s), u"approver"_s).status, 200);
    }

    void invalidValueRequestsAreRejected()
    {
        for (const QByteArray &name : {"stranger"_ba, "gone"_ba, "robot"_ba}) {
            const Reply refused = submit(R"("K":)" + of(name));
            QCOMPARE(refused.status, 422);
            QVERIFY(refused.body.contains("“" + name + "@example.org” can sign in to this server"));
        }
        QCOMPARE(submit(R"("K":)" + of("developer")).status, 422);
        QCOMPARE(submit(R"("K":)" + of("stranger"), {}, u"auditor"_s).status, 403);
        for (const char *ask :
             {R"({})", R"({"email":""})", R"({"link":false})", R"("carla")",
              R"({"link":true,"email":"carla@example.org"})", R"({"link":true,"x":1})"})
            QCOMPARE(submit(R"("K":{"ask":)"_ba + ask + '}').status, 400);
        QCOMPARE(
            submit(R"("K":{"ask":{"link":true,"note":")" + QByteArray(501, 'x') + "\"}}").status,
            422);
        QCOMPARE(m_fixture->count("access_requests"), 0);
    }

    void linkIsSingleUseAndShowsMinimalDetails()
    {
        QCOMPARE(submit(R"("K":)" + byLink).status, 201);
        QCOMPARE(m_fixture->post(path(u"/links"_s), u"admin"_s, R"({"key_name":"K"})").status, 403);
        const QByteArray token = newLink();
        QCOMPARE(token.size(), 43);
        for (int attempt = 0; attempt < 2; ++attempt)
            QCOMPARE(use(token).object().keys().join(u' '),
                     u"expires_at key_name note requester_email requester_name"_s);
        QCOMPARE(enter(u"developer"_s).status, 404);
        QCOMPARE(use(token, ""_ba).status, 422);
        QCOMPARE(use(token, QByteArray(64 * 1024, 'x')).status, 413);
        QCOMPARE(use(token, "one\\ntwo\\n").status, 204);
        QCOMPARE(m_fixture->value("SELECT byte_length FROM secret_wraps"), u"8"_s);
        QCOMPARE(use(token, "again").status, 404);
        QVERIFY(m_fixture->get(path(), u"approver"_s).body.contains("value_from_link"));
    }

    void allInvalidLinksReturnSame404()
    {
        QCOMPARE(submit(R"("K":)" + byLink).status, 201);
        QByteArrayList dead{"unknown", newLink(), newLink()};
        m_fixture->sql("UPDATE open_asks SET link_deadline = now()");
        const QJsonValue detail = use(dead.back()).object()[u"detail"];
        dead.append(newLink());
        QCOMPARE(submit(R"("K":)" + byLink, R"(,"corrects_id":")" + m_id.toUtf8() + '"').status,
                 201);
        dead.append(newLink());
        QCOMPARE(use(dead.back(), "v").status, 204);
        for (const QByteArray &token : dead) {
            for (const Reply &reply : {use(token), use(token, "v")}) {
                QCOMPARE(reply.status, 404);
                QCOMPARE(reply.object()[u"detail"], detail);
            }
        }
    }

    void sizeLimitsDoNotLeakLengthOfEnteredValue_data()
    {
        QTest::addColumn<int>("length");
        QTest::addColumn<int>("counted");
        QTest::newRow("password") << 12 << 0;
        QTest::newRow("just below") << 2047 << 1024;
        QTest::newRow("whole") << 2048 << 2048;
    }

    /// Each limit is met exactly, and then missed by the least that counts.
    void sizeLimitsDoNotLeakLengthOfEnteredValue()
    {
        QFETCH(const int, length);
        QFETCH(const int, counted);
        // The secret also has {"L":"","PAD":""}, and at first "K":"", too.
        const int room = 64 * 1024 - counted - 17;
        const auto padding = [](int size) { return R"("PAD":")" + QByteArray(size, 'x') + '"'; };
        const auto correct = [&](const QByteArray &values, const QByteArray &store = "aws-sm") {
            return submit(R"("L":{"keep":true},)" + values,
                          R"(,"corrects_id":")" + m_id.toUtf8() + '"', u"developer"_s, store);
        };
        QCOMPARE(
            submit(R"("L":)" + of("carla") + R"(,"K":)" + byLink + ',' + padding(room - 7 - 8192),
                   {}, u"developer"_s, "aws-sm")
                .status,
            201);
        QCOMPARE(enter(u"carla"_s, "L", QByteArray(length, 'v')).status, 204);

        const QByteArray token = newLink();
        QCOMPARE(use(token, QByteArray(9216, 'x')).status, 422);
        QCOMPARE(use(token, QByteArray(9215, 'x')).status, 204);

        QCOMPARE(correct(padding(room)).status, 201);
        QCOMPARE(correct(padding(room + 1)).status, 422);

        // The quota counts stored values, and those that a correction keeps.
        const int large = 100'000;
        QCOMPARE(submit(R"("L":)" + of("carla")).status, 201);
        QCOMPARE(enter(u"carla"_s, "L", QByteArray(length, 'v')).status, 204);
        m_fixture->sql("UPDATE secret_wraps SET byte_length = " +
                       QByteArray::number(64 * 1024 * 1024 - 2 * counted - large) +
                       " WHERE key_name = 'PAD' AND shredded_at IS NULL");
        QCOMPARE(correct(padding(large + 1), "file").status, 429);
        QCOMPARE(correct(padding(large), "file").status, 201);
        QCOMPARE(m_fixture->count("audit_events WHERE metadata::text ~ 'length|bytes'"), 0);
    }

    void movingEnteredValueToAnotherStoreIsRejectedBeforeSizeCheck()
    {
        QCOMPARE(submit(R"("K":)" + of("carla")).status, 201);
        QCOMPARE(enter(u"carla"_s, "K", QByteArray(2048, 'v')).status, 204);
        const Reply refused =
            submit(R"("K":{"keep":true},"PAD":")" + QByteArray(63 * 1024, 'x') + '"',
                   R"(,"corrects_id":")" + m_id.toUtf8() + '"', u"developer"_s, "aws-sm");
        QVERIFY2(refused.body.contains("cannot be carried over"), refused.body.constData());
    }

    void disablingUserAuditsNumberOfInvalidatedLinks()
    {
        m_fixture->addUser(u"leaver"_s);
        m_fixture->grant(m_fixture->idOf(u"leaver"_s), u"developer"_s, "{}");
        QCOMPARE(submit(R"("K":)" + byLink + R"(,"L":)" + byLink, {}, u"leaver"_s).status, 201);
        QCOMPARE(m_fixture->post(path(u"/links"_s), u"leaver"_s, R"({"key_name":"K"})").status,
                 201);
        const QString user = m_fixture->idOf(u"leaver"_s).toString(QUuid::WithoutBraces);
        QCOMPARE(m_fixture
                     ->call("PUT", u"/api/v1/users/%1/enabled"_s.arg(user), u"admin"_s,
                            R"({"enabled":false})")
                     .status,
                 204);
        QCOMPARE(
            m_fixture->value("SELECT metadata ->> 'links_ended' FROM audit_events WHERE action "
                             "= 'user.disable'"),
            u"1"_s);
    }

    /// The last one, because it uses up the attempts of this address.
    void linkGuessesAreRateLimited()
    {
        int attempts = 0;
        while (use("guess").status == 404)
            QVERIFY(++attempts < 2 * services::ValueSupply::linkCallsPerMinute);
        // Entering has the same limit, which gives an attempt back every two seconds.
        int status = use("guess", "v").status;
        for (int givenBack = 0; status == 404 && givenBack < 3; ++givenBack)
            status = use("guess", "v").status;
        QCOMPARE(status, 429);
    }
};

QTEST_GUILESS_MAIN(TestAskedValues)
#include "tst_asked_values.moc"
