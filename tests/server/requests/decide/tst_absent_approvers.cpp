// Reminders, grants that end, and emergencies, over HTTP.
#include "server/identity/roles/grant_admin.h"
#include "server/identity/roles/user_role_repository.h"
#include "server/maintenance/archive_repository.h"
#include "server/maintenance/metrics_repository.h"
#include "server/notifications/notification_outbox.h"
#include "server/notifications/notification_text.h"
#include "tests/support/broker/notified_workflows.h"

#include <thread>

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

class TestAbsentApprovers : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<BrokerFixture> m_fixture;
    services::AuditLog m_auditLog;
    const QString m_admin = u"admin"_s;
    const QString m_ana = u"ana"_s;
    const QString m_olli = u"olli"_s;
    const domain::CallContext m_system{.actor = {.kind = domain::IdentityKind::System},
                                       .correlationId = QUuid::createUuid()};

    static QString requestAt(const QString &id, const QString &verb = {})
    {
        return u"/api/v1/requests/"_s + id + verb;
    }

    static QJsonObject inDays(int days)
    {
        return {{u"ends_at"_s, QDateTime(QDate::currentDate().addDays(days), {12, 0}, Qt::UTC)
                                   .toString(Qt::ISODate)}};
    }

    [[nodiscard]] QString roleId(const QByteArray &name) const
    {
        return m_fixture->value("SELECT id FROM roles WHERE name = '" + name + "'");
    }

    Reply grant(const QString &by, const QString &user, const QByteArray &role,
                QJsonObject body = {})
    {
        body.insert(u"user_id"_s, m_fixture->idOf(user).toString(QUuid::WithoutBraces));
        body.insert(u"role_id"_s, roleId(role));
        return m_fixture->post(u"/api/v1/user-roles"_s, by, QJsonDocument(body).toJson());
    }

    Reply emergency(const QString &id, const QString &who,
                    const QByteArray &reason = "The shop is down")
    {
        return m_fixture->post(requestAt(id, u"/emergency"_s), who,
                               R"({"reason":")" + reason + "\"}");
    }

    Reply review(const QString &id, const QString &who, const QByteArray &comment = "Fine")
    {
        return m_fixture->post(requestAt(id, u"/review"_s), who,
                               R"({"comment":")" + comment + "\"}");
    }

    QJsonArray inboxOf(const QString &who)
    {
        return m_fixture->get(u"/api/v1/requests?may_decide=true&with_reviews=true"_s, who)
            .json()
            .toArray();
    }

    [[nodiscard]] QString recipientsOf(const QByteArray &event) const
    {
        return m_fixture->value(
            "SELECT coalesce(string_agg(split_part(substr(channel, 7), '@', 1), "
            "' ' ORDER BY channel), '') "
            "FROM notification_outbox WHERE event = '" +
            event + "'");
    }

    void nameEmergencyRole() const
    {
        m_fixture->sql("UPDATE workflow_definitions SET emergency_role_id = (SELECT id FROM roles "
                       "WHERE name = 'oncall')");
    }

    /// Lets eight servers look for due reminders at once.
    void remind()
    {
        m_fixture->sql("UPDATE request_reminders SET due_at = now()");
        std::vector<std::jthread> servers;
        for (int server = 0; server < 8; ++server)
            servers.emplace_back([this] {
                const services::UnitOfWork unitOfWork(m_fixture->db.database, m_auditLog);
                while (services::NotificationOutbox(unitOfWork, std::chrono::hours(1))
                           .remindApprovers(m_system, 1) > 0) {
                }
                m_fixture->db.database.closeThreadConnection();
            });
    }

    std::vector<domain::Notification> deliver()
    {
        const services::UnitOfWork unitOfWork(m_fixture->db.database, m_auditLog);
        const services::NotificationOutbox outbox(unitOfWork, std::chrono::hours(1));
        const auto claimed = outbox.claimDue(m_system, {.overall = 20, .each = 20});
        for (const domain::Notification &one : claimed.notifications)
            outbox.markDelivered(m_system, claimed.claimId, one);
        return claimed.notifications;
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<BrokerFixture>();
        m_fixture->sql(
            R"(INSERT INTO roles (name, permissions) VALUES ('oncall', '[]'), ('security', '["secret.approve"]'),
                        ('people', '["user.edit", "user_role.edit"]'))");
        m_fixture->addUser(m_ana);
        m_fixture->addUser(m_olli);
        m_fixture->addServiceAccount(u"robot"_s, {u"developer"_s});
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void init()
    {
        m_fixture->sql(
            "DELETE FROM access_requests; DELETE FROM user_roles WHERE ends_at IS NOT NULL;"
            "DELETE FROM user_roles WHERE user_id IN (SELECT id FROM users WHERE email IN "
            "('ana@example.org', 'olli@example.org'));"
            "UPDATE sessions SET proven_at = now();"
            "UPDATE workflow_definitions SET min_approvers = 1, further_groups = '[]', "
            "remind_after_seconds = 0, "
            "emergency_role_id = NULL, notification_channels = '[]'");
    }

    void grantStopsApplyingAtItsEndTime()
    {
        m_fixture->sql("UPDATE workflow_definitions SET min_approvers = 2");
        const QString voted = m_fixture->submitPatch();
        const QString waiting = m_fixture->submitPatch();
        QCOMPARE(grant(m_admin, m_ana, "approver", inDays(2)).status, 201);
        const QByteArray token = m_fixture->makeToken(m_ana);
        const auto listedByToken = [&] {
            return m_fixture
                ->call("GET", u"/api/v1/requests"_s, {}, {}, {{"Authorization", "Bearer " + token}})
                .json()
                .toArray()
                .size();
        };
        QCOMPARE(listedByToken(), 2);
        QCOMPARE(m_fixture->post(requestAt(voted, u"/approve"_s), m_ana).object()[u"approve_count"],
                 1);
        QVERIFY(m_fixture->get(u"/api/v1/user-roles"_s, m_ana).body.contains("ends_at"));

        m_fixture->sql("UPDATE user_roles SET ends_at = now() WHERE ends_at IS NOT NULL");
        QCOMPARE(listedByToken(), 0);
        QVERIFY(inboxOf(m_ana).isEmpty());
        QCOMPARE(m_fixture->post(requestAt(waiting, u"/approve"_s), m_ana).status, 404);
        QCOMPARE(m_fixture->get(requestAt(voted), m_admin).object()[u"approve_count"], 0);
        QVERIFY(
            !m_fixture->get(requestAt(waiting, u"/explain"_s), m_admin).body.contains("\"ana\""));
        QVERIFY(!m_fixture->get(u"/api/v1/user-roles"_s, m_admin).body.contains("ends_at"));
        const services::UnitOfWork unitOfWork(m_fixture->db.database, m_auditLog);
        QCOMPARE(services::GrantAdmin(unitOfWork).removeEnded(m_system, 10), 1);
        QCOMPARE(
            m_fixture->count("audit_events WHERE metadata ->> 'cause' = 'the grant has ended'"), 1);
    }

    void grantingAgainUpdatesEndTime()
    {
        const QJsonObject never{{u"never_ends"_s, true}};
        const QJsonValue id = grant(m_admin, m_ana, "approver").object().value(u"id");
        QCOMPARE(grant(m_admin, m_ana, "approver", inDays(-1)).error(), u"invalid_value"_s);
        QCOMPARE(m_fixture->count("held_roles WHERE ends_at IS NULL AND id = '" +
                                  id.toString().toUtf8() + "'"),
                 1);
        for (const int days : {5, 9, 2}) {
            const QJsonObject moved = grant(m_admin, m_ana, "approver", inDays(days)).object();
            QCOMPARE(moved[u"id"], id);
            QCOMPARE(moved[u"ends_at"], inDays(days).value(u"ends_at"));
        }
        QCOMPARE(grant(m_admin, m_ana, "approver").object().value(u"ends_at"),
                 inDays(2).value(u"ends_at"));
        QVERIFY(!grant(m_admin, m_ana, "approver", never).object().contains(u"ends_at"));
        QCOMPARE(m_fixture->count("user_roles WHERE ends_at IS NOT NULL"), 0);
        m_fixture->sql("UPDATE user_roles SET from_group = true WHERE id = '" +
                       id.toString().toUtf8() + "'");
        m_fixture->sql(R"(
            INSERT INTO group_roles (group_name, role_id) SELECT 'leads', role_id FROM user_roles WHERE from_group;
            INSERT INTO user_identities (user_id, issuer, subject, groups) SELECT user_id, 'i', 's', '["leads"]' FROM user_roles WHERE from_group)");
        QCOMPARE(grant(m_admin, m_ana, "approver", inDays(2)).error(), u"wrong_state"_s);
        m_fixture->sql("DELETE FROM group_roles; DELETE FROM user_identities");
        const QString other =
            grant(m_admin, m_ana, "auditor", inDays(2)).object()[u"id"].toString();
        QCOMPARE(m_fixture->call("DELETE", u"/api/v1/user-roles/"_s + other, m_admin).status, 204);
        QCOMPARE(m_fixture->count("user_roles WHERE ends_at IS NOT NULL"), 0);
    }

    void temporaryGrantReplacedByGroupGrantIsAuditedAsRevoked()
    {
        const QByteArray ending =
            grant(m_admin, m_ana, "approver", inDays(2)).object()[u"id"].toString().toLatin1();
        m_fixture->sql("INSERT INTO user_roles (user_id, role_id, from_group) SELECT user_id, "
                       "role_id, true FROM user_roles WHERE ends_at IS NOT NULL");
        QCOMPARE(grant(m_admin, m_ana, "approver", {{u"never_ends"_s, true}}).status, 201);
        QCOMPARE(m_fixture->count("user_roles WHERE ends_at IS NOT NULL"), 0);
        QCOMPARE(m_fixture->count(
                     "audit_events WHERE action = 'user_role.revoke' AND resource = 'user_role:" +
                     ending + "'"),
                 1);
    }

    /// Also if the sweeper has not seen the end yet.
    void removalOfExpiredGrantIsAudited()
    {
        m_fixture->addUser(u"brief"_s);
        m_fixture->sql("INSERT INTO roles (name) VALUES ('brief')");
        const auto endedGrant = [&] {
            QByteArray id = grant(m_admin, u"brief"_s, "brief", inDays(2))
                                .object()[u"id"]
                                .toString()
                                .toLatin1();
            m_fixture->sql("UPDATE user_roles SET ends_at = now() WHERE id = '" + id + "'");
            return id;
        };
        const QByteArray replaced = endedGrant();
        const QByteArray orphaned = endedGrant();
        QCOMPARE(m_fixture->call("DELETE", u"/api/v1/roles/"_s + roleId("brief"), m_admin).status,
                 204);
        for (const QByteArray &id : {replaced, orphaned})
            QCOMPARE(m_fixture->count(
                         "audit_events WHERE action = 'user_role.revoke' AND resource LIKE '%" +
                         id + "'"),
                     1);
    }

    /// A call can wait for its lock long after its transaction has begun.
    void grantExpiringDuringTransactionIsRemoved()
    {
        QCOMPARE(grant(m_admin, m_ana, "approver", inDays(2)).status, 201);
        storage::Transaction tx(m_fixture->db.database.connection());
        QCOMPARE(
            tx.execute(
                u"UPDATE user_roles SET ends_at = clock_timestamp() WHERE ends_at IS NOT NULL"_s,
                {}),
            1);
        QCOMPARE(storage::user_roles::removeEnded(tx, 10).size(), 1U);
    }

    void grantExpiringBetweenStatementsIsStillAudited()
    {
        m_fixture->sql("INSERT INTO roles (name) VALUES ('short')");
        const auto idOfGrant = [&](const QString &user, int days) {
            return grant(m_admin, user, "short", inDays(days)).object()[u"id"].toString();
        };
        const auto isRevoked = [&](const QString &id) {
            return m_fixture->count("audit_events WHERE action = 'user_role.revoke' AND resource = "
                                    "'user_role:" +
                                    id.toLatin1() + "'") == 1;
        };
        const QString first = idOfGrant(m_ana, 2);
        // Each grant ends right after the server has looked for ended ones.
        m_fixture->sql(R"(CREATE FUNCTION end_grants() RETURNS trigger LANGUAGE plpgsql AS
                            'BEGIN UPDATE user_roles SET ends_at = clock_timestamp() WHERE ends_at IS NOT NULL; RETURN NULL; END';
                        CREATE TRIGGER end_grants AFTER DELETE ON user_roles EXECUTE FUNCTION end_grants())");
        const QString second = idOfGrant(m_ana, 3);
        const int deleted =
            m_fixture->call("DELETE", u"/api/v1/roles/"_s + roleId("short"), m_admin).status;
        m_fixture->sql("DROP FUNCTION end_grants CASCADE");
        QCOMPARE(second, first);
        QCOMPARE(deleted, 204);
        QVERIFY(isRevoked(second));
    }

    void temporaryAdminCannotCreateLastingPrivileges()
    {
        const QString escalation = u"escalation"_s;
        const auto user = [&](const QString &name) {
            return u"/api/v1/users/"_s + m_fixture->idOf(name).toString(QUuid::WithoutBraces);
        };
        QCOMPARE(grant(m_admin, m_ana, "admin", inDays(3)).status, 201);
        QCOMPARE(grant(m_admin, m_admin, "admin", inDays(9)).error(), u"last_admin"_s);
        QCOMPARE(grant(m_ana, m_ana, "admin", inDays(4)).error(), escalation);
        QCOMPARE(grant(m_ana, m_ana, "admin", {{u"never_ends"_s, true}}).error(), escalation);
        QCOMPARE(grant(m_ana, u"robot"_s, "auditor").error(), escalation);
        QCOMPARE(grant(m_ana, m_ana, "oncall").error(), escalation);
        QCOMPARE(grant(m_ana, m_olli, "approver", inDays(3)).status, 201);
        QCOMPARE(m_fixture
                     ->post(user(u"robot"_s) + u"/tokens"_s, m_ana,
                            R"({"name":"kept","expires_in_seconds":60})")
                     .error(),
                 escalation);
        QCOMPARE(
            m_fixture
                ->post(u"/api/v1/group-roles"_s, m_ana,
                       R"({"group_name":"hers","role_id":")" + roleId("admin").toUtf8() + "\"}")
                .error(),
            escalation);
        QCOMPARE(
            m_fixture
                ->call(
                    "PUT", u"/api/v1/roles/%1/permissions"_s.arg(roleId("developer")), m_ana,
                    R"({"permissions":["secret.request","secret.list","agent.list","audit.read"]})")
                .error(),
            escalation);
        QCOMPARE(m_fixture
                     ->call("PUT", u"/api/v1/roles/%1/permissions"_s.arg(roleId("developer")),
                            m_ana, R"({"permissions":[]})")
                     .error(),
                 escalation);
    }

    void anEmergencyNeedsTheRoleAndAFreshLogin()
    {
        const QString without = m_fixture->submitPatch();
        nameEmergencyRole();
        const QString id = m_fixture->submitPatch();
        QCOMPARE(grant(m_admin, m_olli, "oncall",
                       {{u"scope"_s, QJsonObject{{u"secret_ref_prefix"_s, u"other/"_s}}}})
                     .status,
                 201);
        QCOMPARE(emergency(id, m_olli).status, 404);
        QCOMPARE(emergency(id, m_admin).error(), u"not_eligible"_s);
        m_fixture->grant(m_fixture->idOf(m_ana), u"approver"_s, "{}");
        QCOMPARE(grant(m_admin, m_ana, "oncall", inDays(2)).status, 201);
        QCOMPARE(emergency(without, m_ana).error(), u"not_eligible"_s);
        QCOMPARE(emergency(id, m_ana, " ").error(), u"invalid_value"_s);
        QCOMPARE(m_fixture
                     ->post(requestAt(id, u"/emergency"_s), {}, R"({"reason":"down"})",
                            {{"Authorization", "Bearer " + m_fixture->makeToken(m_ana)}})
                     .error(),
                 u"not_eligible"_s);
        QVERIFY(m_fixture->get(requestAt(id), m_ana).object()[u"may_use_emergency"].toBool());
        QCOMPARE(m_fixture->get(requestAt(id, u"/explain"_s), m_admin)
                     .object()
                     .value(u"emergency_approvers"),
                 QJsonValue(QJsonArray{m_ana}));
        m_fixture->sql("UPDATE sessions SET proven_at = now() - interval '6 minutes'");
        QCOMPARE(emergency(id, m_ana).error(), u"fresh_login_required"_s);
        m_fixture->sql("UPDATE sessions SET proven_at = now(); UPDATE users SET enabled = false "
                       "WHERE email = 'developer@example.org'");
        QCOMPARE(emergency(id, m_ana).error(), u"wrong_state"_s);
        m_fixture->sql(
            "UPDATE users SET enabled = true; UPDATE access_requests SET expires_at = now()");
        QCOMPARE(emergency(id, m_ana).error(), u"not_pending"_s);
        QCOMPARE(m_fixture->count("access_requests WHERE is_emergency") +
                     m_fixture->count("emergencies"),
                 0);
        QCOMPARE(review(id, m_admin).error(), u"wrong_state"_s);
    }

    void missingValuesBlockEmergencyApprovalAndReminders()
    {
        nameEmergencyRole();
        m_fixture->sql("UPDATE workflow_definitions SET remind_after_seconds = 3600");
        m_fixture->grant(m_fixture->idOf(m_olli), u"oncall"_s, "{}");
        const QString id = m_fixture->submitPatch(R"({"K":{"ask":{"email":"ana@example.org"}}})");
        QVERIFY(!m_fixture->get(requestAt(id), m_olli).object().contains(u"may_use_emergency"));
        QCOMPARE(emergency(id, m_olli).status, 409);
        remind();
        QCOMPARE(recipientsOf("waiting"), QString());
        QCOMPARE(m_fixture->count("request_reminders"), 1);
    }

    void emergencyApprovalStaysOpenUntilReviewed()
    {
        nameEmergencyRole();
        m_fixture->sql(
            R"(UPDATE workflow_definitions SET allow_self_approval = true, further_groups =
            (SELECT jsonb_build_array(jsonb_build_object('role_id', id, 'role_name', name, 'min_approvers', 1)) FROM roles WHERE name = 'security'))");
        test::setChannels(*m_fixture,
                          {u"email:ops@example.org"_s, u"webhook:https://localhost/unused"_s});
        m_fixture->grant(m_fixture->idOf(m_olli), u"oncall"_s, "{}");
        m_fixture->grant(m_fixture->idOf(m_ana), u"security"_s, "{}");
        const QString id = m_fixture->submitPatch();
        m_fixture->sql("DELETE FROM notification_outbox; UPDATE workflow_definitions SET "
                       "further_groups = '[]'");
        const QJsonObject approved = emergency(id, m_olli).object();
        m_fixture->sql("UPDATE workflow_definitions SET allow_self_approval = false");
        QCOMPARE(approved[u"status"], u"approved"_s);
        QCOMPARE(approved[u"emergency"][u"reviewers"],
                 QJsonValue(QJsonArray{m_admin, m_ana, u"approver"_s}));
        QCOMPARE(emergency(id, m_olli).error(), u"not_pending"_s);
        QCOMPARE(recipientsOf("emergency"), u"admin ana approver ops"_s);
        const auto messages = deliver();
        QCOMPARE(messages.size(), 5);
        for (const domain::Notification &one : messages) {
            const bool isHook = one.channel.startsWith("webhook:"_L1);
            const QString text =
                isHook ? QString::fromUtf8(notify::webhookBodyOf(one)) : notify::mailTextOf(one);
            QVERIFY2(text.contains(isHook ? u"request.approved"_s : u"must review it"_s) &&
                         text.contains(u"olli@"_s) && !text.contains(u"shop is"_s),
                     qPrintable(text));
        }
        QCOMPARE(m_fixture->post(requestAt(id, u"/cancel"_s), u"developer"_s).status, 200);
        deliver();

        const auto openAndOld = [&] {
            storage::Transaction tx(m_fixture->db.database.connection());
            return std::pair(storage::stats::read(tx).openReviews,
                             storage::ArchiveRepository(QDate::currentDate().addDays(2))
                                 .list(tx, domain::ArchiveKind::Request, {}, 10)
                                 .size());
        };
        QCOMPARE(openAndOld(), (std::pair<std::int64_t, std::size_t>(1, 0)));
        QVERIFY(inboxOf(m_ana).at(0)[u"may_review"].toBool() &&
                !inboxOf(m_ana).at(0)[u"may_decide"].toBool());
        QVERIFY(m_fixture->get(u"/api/v1/requests?may_decide=true"_s, m_ana)
                    .json()
                    .toArray()
                    .isEmpty());
        QCOMPARE(m_fixture->get(u"/api/v1/requests?to_review=true"_s, u"auditor"_s)
                     .json()
                     .toArray()
                     .size(),
                 1);
        QCOMPARE(
            m_fixture->call("DELETE", u"/api/v1/roles/"_s + roleId("security"), m_admin).error(),
            u"conflict"_s);
        m_fixture->grant(m_fixture->idOf(m_olli), u"approver"_s, "{}");
        QVERIFY(inboxOf(m_olli).isEmpty());
        QCOMPARE(review(id, m_olli).error(), u"self_approval"_s);
        QCOMPARE(review(id, u"developer"_s).error(), u"self_approval"_s);
        QCOMPARE(review(id, u"auditor"_s).error(), u"not_eligible"_s);
        QCOMPARE(review(id, m_ana, " ").error(), u"invalid_value"_s);
        QCOMPARE(review(QUuid::createUuid().toString(QUuid::WithoutBraces), m_ana).status, 404);
        m_fixture->sql("UPDATE access_requests SET fresh_login_seconds = 60; UPDATE sessions SET "
                       "proven_at = now() - interval '2 minutes'");
        QCOMPARE(review(id, m_ana).error(), u"fresh_login_required"_s);
        m_fixture->sql("UPDATE sessions SET proven_at = now()");
        QCOMPARE(review(id, m_ana).json()[u"emergency"][u"review_comment"], u"Fine"_s);
        QCOMPARE(review(id, m_admin).error(), u"wrong_state"_s);
        QVERIFY(inboxOf(m_admin).isEmpty());
        QCOMPARE(openAndOld(), (std::pair<std::int64_t, std::size_t>(0, 1)));
        const QByteArray events = m_fixture->get(requestAt(id, u"/timeline"_s), m_admin).body;
        QVERIFY(events.contains("request.emergency") && events.contains("request.review"));
        QCOMPARE(m_fixture->count("audit_events WHERE metadata::text LIKE '%shop is%'"), 0);
    }

    void emergencyRoleIsValidatedAndProtectedWhileInUse()
    {
        const QString path =
            u"/api/v1/workflows/"_s +
            m_fixture->value("SELECT id FROM workflow_definitions WHERE is_default");
        const auto put = [&](const QJsonValue &role) {
            QJsonObject workflow = m_fixture->get(path, m_admin).object();
            workflow.insert(u"emergency_role_id"_s, role);
            return m_fixture->call("PUT", path, m_admin, QJsonDocument(workflow).toJson()).status;
        };
        const auto lint = [&] { return m_fixture->get(u"/api/v1/policies/lint"_s, m_admin).body; };
        const auto removal = [&] {
            return m_fixture->call("DELETE", u"/api/v1/roles/"_s + roleId("oncall"), m_admin).body;
        };
        QCOMPARE(put(QUuid::createUuid().toString(QUuid::WithoutBraces)), 422);
        QVERIFY(m_fixture
                    ->post(u"/api/v1/workflows"_s, m_admin,
                           R"({"name":"late","remind_after_seconds":604800})")
                    .body.contains("expire before the reminder"));
        QCOMPARE(put(roleId("oncall")), 204);
        QCOMPARE(put(QJsonValue::Undefined), 204);
        QVERIFY(lint().contains("no one has the role “oncall”"));
        QVERIFY(removal().contains("emergency role for the workflow"));
        // The role has no permission, but it approves.
        m_fixture->grant(m_fixture->idOf(m_ana), u"people"_s, "{}");
        QCOMPARE(grant(m_ana, m_ana, "oncall").error(), u"escalation"_s);
        QCOMPARE(grant(m_admin, m_olli, "oncall").status, 201);
        QVERIFY(!lint().contains("oncall"));
        m_fixture->submitPatch();
        QCOMPARE(put(QUuid().toString(QUuid::WithoutBraces)), 204);
        QVERIFY(!m_fixture->get(path, m_admin).body.contains("emergency_role_id"));
        QVERIFY(removal().contains("emergency role for an open request"));
    }

    void eachApproverGetsOneReminderForAllWaitingRequests()
    {
        m_fixture->sql(
            R"(UPDATE workflow_definitions SET remind_after_seconds = 3600, max_access_seconds = 5400, further_groups =
            (SELECT jsonb_build_array(jsonb_build_object('role_id', id, 'role_name', name, 'min_approvers', 1)) FROM roles WHERE name = 'security'))");
        const QString first = m_fixture->submitPatch();
        const QString second = m_fixture->submitRead();
        m_fixture->sql(R"(UPDATE access_requests SET access_seconds = 5400 WHERE type = 'read';
                        UPDATE access_requests SET removed_keys = target_keys WHERE type = 'patch')");
        m_fixture->approve(first);
        m_fixture->approve(second);
        // Only the group without people is open.
        remind();
        QCOMPARE(recipientsOf("waiting"), QString());
        QCOMPARE(grant(m_admin, m_ana, "security", inDays(2)).status, 201);
        QCOMPARE(grant(m_admin, m_olli, "security", inDays(2)).status, 201);
        remind();
        QCOMPARE(recipientsOf("waiting"), u"ana olli"_s);
        m_fixture->sql(
            "UPDATE user_roles SET ends_at = now() WHERE ends_at IS NOT NULL AND user_id = '" +
            m_fixture->idOf(m_olli).toByteArray() + "'");
        const auto mails = deliver();
        QCOMPARE(mails.size(), 1);
        QCOMPARE(notify::subjectOf(mails[0]), u"2 requests are waiting for your decision"_s);
        for (const QString &text : {notify::mailTextOf(mails[0]), notify::mailHtmlOf(mails[0])})
            QVERIFY2(text.contains(u"Read all keys in"_s) &&
                         text.contains(u" for 1 hour 30 minutes"_s) &&
                         text.contains(u"Remove 1 key in"_s),
                     qPrintable(text));
        remind();
        QCOMPARE(m_fixture->count("notification_outbox WHERE finished_at IS NULL"), 0);

        m_fixture->approve(m_fixture->submitPatch());
        remind();
        QCOMPARE(deliver().at(0).requests.size(), 3U);
    }
};

QTEST_GUILESS_MAIN(TestAbsentApprovers)
#include "tst_absent_approvers.moc"
