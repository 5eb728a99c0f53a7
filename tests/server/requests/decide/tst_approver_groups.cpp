// Requests that need approvals from several groups (invariant S1). SB_SCHEDULE_SEED repeats one
// seed of the comparison with the published rule.
#include "server/identity/roles/role_repository.h"
#include "server/platform/database/storage_error.h"
#include "server/requests/decide/request_emergency.h"
#include "shared/core/clock.h"
#include "tests/support/long_run.h"
#include "tests/support/services/published_rule.h"
#include "tests/support/services/request_fixture.h"

#include <array>

#include <QRandomGenerator>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using core::ErrorCode;
using domain::RequestStatus;
using test::quoted;
using test::RequestFixture;

namespace {

const QStringList roleNames{u"team"_s, u"security"_s, u"legal"_s};

/// Dora requests. Each role has secret.approve.
struct GroupFixture : RequestFixture
{
    GroupFixture()
    {
        for (const QString &name : roleNames)
            roles.push_back(addRole(name, {u"secret.approve"_s}));
    }

    /// The default workflow needs so many approvals from each role, in the order of `roleNames`.
    void need(const std::vector<int> &numbers, bool hasFirstRole = true)
    {
        QByteArrayList further;
        for (std::size_t at = 1; at < numbers.size(); ++at)
            further.append(
                uR"({"role_id":"%1","role_name":"%2","min_approvers":%3})"_s
                    .arg(roles[at].toString(QUuid::WithoutBraces), roleNames[qsizetype(at)])
                    .arg(numbers[at])
                    .toUtf8());
        setWorkflow("min_approvers = " + QByteArray::number(numbers[0]) +
                    ", approver_role_id = " + (hasFirstRole ? quoted(roles[0]) : "NULL"_ba) +
                    ", further_groups = '[" + further.join(',') + "]'");
    }

    domain::AccessRequest approve(const QUuid &voter, const QUuid &request)
    {
        return decision.approve(as(voter), request, {}).value();
    }

    std::vector<api::AccessRequest> inboxOf(const QUuid &user)
    {
        return query.list(as(user), {.mayDecide = true}, {.limit = 10}).value().items;
    }

    /// Returns the SQLSTATE with which the statement fails for a server, or nothing.
    QString refusalOf(const QString &statement)
    {
        try {
            storage::Transaction tx(db.database.connection());
            tx.execute(statement, {});
            return {};
        } catch (const storage::StorageError &error) {
            return error.sqlState();
        }
    }

    std::vector<QUuid> roles;
    QUuid dora = addUser(u"Dora"_s, {u"developer"_s});
};

/// Random groups, people, ends of grants, votes and emergencies, on one database.
class Draw
{
public:
    explicit Draw(GroupFixture &fixture) : m_fixture(fixture), m_people{fixture.dora}
    {
        for (int at = 0; at < 6; ++at)
            m_people.push_back(fixture.addUser(u"P%1"_s.arg(at)));
        fixture.sql("UPDATE roles SET permissions = '[]' WHERE name = 'legal'");
    }

    /// Returns how the database and the published rule disagree. Empty if they agree.
    QString run(quint32 seed)
    {
        m_random.seed(seed);
        std::vector<int> numbers(std::size_t{1} + m_random.bounded(3U));
        for (int &number : numbers)
            number = 1 + m_random.bounded(4) / 3;
        m_fixture.need(numbers, m_random.bounded(4) > 0);
        m_fixture.setWorkflow(
            "emergency_role_id = " +
            (m_random.bounded(4) > 0 ? quoted(m_fixture.roles[m_random.bounded(3U)]) : "NULL"_ba));
        const QUuid id = m_fixture.submitted(m_fixture.dora, RequestFixture::aRead());
        m_fixture.sql(drawPeople(id));
        const auto asker = m_fixture.as(m_fixture.dora);
        const domain::AccessRequest request = m_fixture.stored(id).value();
        const api::AccessRequest shown = m_fixture.query.get(asker, id).value();
        std::vector<domain::Approval> everybody;
        for (test::Voter &voter : m_voters) {
            voter.grants = test::grantsAt(voter.grants, m_now);
            everybody.push_back({.requestId = id, .approverId = voter.id});
        }
        const test::Tally tally = test::tallyVotes(request, *shown.approvals, m_voters);
        const bool isComplete = test::decide(tally) == RequestStatus::Approved;
        const bool isReachable =
            test::decide(test::tallyVotes(request, everybody, m_voters)) == RequestStatus::Approved;
        complete += isComplete ? 1 : 0;
        unreachable += isReachable ? 0 : 1;
        if (shown.approveCount != tally.approve || shown.requiredApprovals != tally.required)
            return u"%1 approvals instead of %2"_s.arg(shown.approveCount).arg(tally.approve);
        if (shown.quorum && shown.quorum->warning.isEmpty() != isReachable)
            return u"a wrong warning: "_s + shown.quorum->warning;
        if (const QString fault = compareVoters(request); !fault.isEmpty())
            return fault;
        if (m_fixture.decision.approveComplete(RequestFixture::asSystem(), 10) !=
            (isComplete ? 1 : 0))
            return u"another decision"_s;
        if (const QString fault = isComplete ? QString() : tryEmergency(request); !fault.isEmpty())
            return fault;
        return m_fixture.decision.cancel(asker, id) ? QString() : u"it cannot be withdrawn"_s;
    }

    int complete = 0;
    int unreachable = 0;
    int emergencies = 0;
    int reviews = 0;

private:
    /// Returns the statements that give everybody new roles, and some a vote.
    QByteArray drawPeople(const QUuid &request)
    {
        QByteArray sql =
            "DELETE FROM user_roles WHERE role_id IN (SELECT id FROM roles WHERE NOT is_system);"
            "DELETE FROM user_roles WHERE ends_at IS NOT NULL;"
            "UPDATE workflow_definitions SET allow_self_approval = true WHERE min_approvers > 0;"
            "UPDATE access_requests SET allow_self_approval = " +
            QByteArray(m_random.bounded(2) == 0 ? "true" : "false") +
            " WHERE id = " + quoted(request) + ';';
        m_voters.clear();
        for (const QUuid &person : m_people) {
            const bool isEnabled = person == m_fixture.dora || m_random.bounded(10) > 0;
            m_voters.push_back({.id = person, .enabled = isEnabled});
            sql += "UPDATE users SET enabled = " + QByteArray(isEnabled ? "true" : "false") +
                   " WHERE id = " + quoted(person) + ';';
            for (const QString &role : roleNames + QStringList{u"bystander"_s}) {
                if (m_random.bounded(5) < 2)
                    sql += drawGrant(m_voters.back(), role);
            }
            if (m_random.bounded(3) > 0)
                sql += "INSERT INTO approvals (request_id, approver_id, decision) VALUES (" +
                       quoted(request) + ", " + quoted(person) + ", 'approve');";
        }
        return sql;
    }

    /// Gives the voter the role, and returns the statement that does the same.
    QByteArray drawGrant(test::Voter &voter, const QString &role)
    {
        const bool isElsewhere = m_random.bounded(8) == 0;
        const int hours = std::array{0, 0, 0, 1, 1, -1}[m_random.bounded(6U)];
        voter.grants.push_back(
            {.roleId = roleNames.contains(role)
                           ? m_fixture.roles[std::size_t(roleNames.indexOf(role))]
                           : m_bystander,
             .permissions = role == "legal"_L1 ? QStringList() : QStringList{u"secret.approve"_s},
             .scope = isElsewhere ? api::Scope{{u"secret_ref_prefix"_s, u"x/"_s}} : api::Scope(),
             .endsAt =
                 hours == 0 ? std::nullopt : std::optional(m_now.plusSeconds(3600LL * hours))});
        const QByteArray values = quoted(voter.id) + ", " + quoted(voter.grants.back().roleId) +
                                  (isElsewhere ? R"(, '{"secret_ref_prefix":"x/"}')" : ", '{}'");
        if (hours == 0)
            return "INSERT INTO user_roles (user_id, role_id, scope) VALUES (" + values + ");";
        return "INSERT INTO user_roles (user_id, role_id, scope, ends_at) VALUES (" + values +
               ", now() + interval '" + QByteArray::number(hours) + " hour');";
    }

    /// Somebody tries an emergency, and then everybody tries its review.
    QString tryEmergency(const domain::AccessRequest &request)
    {
        const services::RequestEmergency emergency(m_fixture.unitOfWork, m_fixture.query);
        const test::Voter &user = m_voters[m_random.bounded(7U)];
        domain::CallContext call = m_fixture.as(user.id);
        call.startedAt = m_now;
        call.actor.provenAt = m_now;
        const auto approved = emergency.approve(call, request.id, u"down"_s);
        if (approved.has_value() != test::mayUseEmergency(user, request))
            return u"another emergency"_s;
        if (!approved)
            return {};
        ++emergencies;
        bool isOpen = true;
        for (const test::Voter &voter : m_voters) {
            const bool may = isOpen && test::mayReview(voter, request, user.id);
            const QString inSql =
                m_fixture.value("SELECT sb_may_review(r, " + quoted(voter.id) +
                                ")::int FROM access_requests r WHERE id = " + quoted(request.id));
            if (inSql.toInt() != int(may) ||
                emergency.closeReview(m_fixture.as(voter.id), request.id, u"fine"_s).has_value() !=
                    may)
                return u"another reviewer"_s;
            isOpen = isOpen && !may;
        }
        reviews += isOpen ? 0 : 1;
        return approved->status == RequestStatus::Approved ? QString() : u"not approved"_s;
    }

    QString compareVoters(const domain::AccessRequest &request)
    {
        storage::Transaction tx(m_fixture.db.database.connection(), storage::Access::ReadOnly);
        for (const test::Voter &voter : m_voters) {
            if (storage::requests::isEligible(tx, request.id, voter.id) !=
                test::isEligible(voter, request))
                return u"another voter"_s;
        }
        return {};
    }

    GroupFixture &m_fixture;
    std::vector<QUuid> m_people;
    std::vector<test::Voter> m_voters;
    QRandomGenerator m_random;
    QUuid m_bystander = m_fixture.addRole(u"bystander"_s, {u"secret.approve"_s});
    core::Timestamp m_now = core::SystemClock().now();
};

} // namespace

class TestApproverGroups : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void eachGroupMustApprove();
    void approverInTwoGroupsCountsOnceForEitherGroup();
    void databaseMatchesDocumentedQuorumRule();
    void unreachableQuorumWarningNamesAvailableApprovers();
    void smallGroupIsNotifiedEvenIfLargeGroupExceedsLimit();
    void workflowEditDoesNotChangeGroupsOfPendingRequest();
};

void TestApproverGroups::eachGroupMustApprove()
{
    GroupFixture fixture;
    fixture.need({1, 1});
    const QUuid tom = fixture.addUser(u"Tom"_s, {u"team"_s});
    const QUuid tia = fixture.addUser(u"Tia"_s, {u"team"_s});
    const QUuid sam = fixture.addUser(u"Sam"_s, {u"security"_s});
    const QUuid id = fixture.submitted(fixture.dora, RequestFixture::aRead());
    const QUuid other = fixture.submitted(fixture.dora, RequestFixture::aPatch());
    // The requests keep their groups.
    fixture.need({1});
    QVERIFY(fixture.decision.reject(fixture.as(sam), other, u"no"_s));
    QCOMPARE(fixture.inboxOf(sam).at(0).quorum->waitsFor, u"“team” and “security”"_s);
    const auto outsider =
        fixture.decision.approve(fixture.as(fixture.addUser(u"Lea"_s, {u"legal"_s})), id, {});
    QCOMPARE(outsider.error().message,
             u"Only people with the “team” or “security” role can vote on this request."_s);

    QCOMPARE(fixture.approve(tom, id).quorum->waitsFor, u"“security”"_s);
    QVERIFY(!api::needsCaller(fixture.inboxOf(tia).at(0).quorum));
    const domain::AccessRequest spare = fixture.approve(tia, id);
    QVERIFY(spare.isPending());
    QCOMPARE(spare.approveCount, 1);
    QCOMPARE(spare.requiredApprovals, 2);
    const api::AccessRequest listed = fixture.inboxOf(sam).at(0);
    QVERIFY(api::needsCaller(listed.quorum));
    QCOMPARE(listed.approveCount, 1);
    QCOMPARE(api::groupLines(*listed.quorum, true),
             (QStringList{u"Has 1 approval from “team”"_s,
                          u"Needs 1 approval from “security”. Eligible approvers: Sam"_s}));
    QVERIFY(fixture.query.get(fixture.as(sam), id)->mayDecide);
    QCOMPARE(fixture.decision.approve(fixture.as(sam), id, {}, {.approvals = 2}).error().code,
             ErrorCode::PreconditionFailed);
    QVERIFY(fixture.decision.approve(fixture.as(sam), id, {}, {.approvals = 1})->status ==
            RequestStatus::Approved);
    QCOMPARE(fixture.count("sync_jobs"), 1);

    // The decision is history.
    fixture.revokeGrants(sam);
    const api::AccessRequest decided = fixture.query.get(fixture.as(fixture.dora), id).value();
    QCOMPARE(decided.approveCount, 2);
    QVERIFY(!decided.quorum->groups.at(1).isOpen);
}

void TestApproverGroups::approverInTwoGroupsCountsOnceForEitherGroup()
{
    GroupFixture fixture;
    fixture.need({1, 1});
    const QUuid both = fixture.addUser(u"Bo"_s, {u"team"_s, u"security"_s});
    for (const QString &role : {u"team"_s, u"security"_s}) {
        const QUuid second = fixture.addUser(role, {role});
        const QUuid id = fixture.submitted(fixture.dora, RequestFixture::aRead());
        const domain::AccessRequest first = fixture.approve(both, id);
        QVERIFY(first.isPending());
        QCOMPARE(first.quorum->waitsFor, u"“team” or “security”"_s);
        QVERIFY(fixture.approve(second, id).status == RequestStatus::Approved);
    }
}

void TestApproverGroups::databaseMatchesDocumentedQuorumRule()
{
    GroupFixture fixture;
    Draw draw(fixture);
    bool hasSeed = false;
    const auto only =
        static_cast<quint32>(qEnvironmentVariableIntValue("SB_SCHEDULE_SEED", &hasSeed));
    const quint32 last = test::isLongRun() ? 1000 : 80;
    for (quint32 seed = hasSeed ? only : 1; seed <= (hasSeed ? only : last); ++seed) {
        const QString fault = draw.run(seed);
        QVERIFY2(fault.isEmpty(), qPrintable(u"seed %1: %2"_s.arg(seed).arg(fault)));
    }
    QVERIFY(hasSeed || (draw.complete >= 10 && draw.unreachable >= 10));
    QVERIFY(hasSeed || (draw.emergencies >= 5 && draw.reviews >= 3));
}

void TestApproverGroups::unreachableQuorumWarningNamesAvailableApprovers()
{
    GroupFixture fixture;
    fixture.need({1, 1, 1});
    const QUuid both = fixture.addUser(u"Bo"_s, {u"team"_s, u"security"_s});
    fixture.addUser(u"Lea"_s, {u"legal"_s});
    const auto dora = fixture.as(fixture.dora);
    const auto made = fixture.submission.submit(dora, RequestFixture::aRead()).value();
    QCOMPARE(made.warnings.count(u"quorum_unreachable"_s), 1);
    QCOMPARE(
        made.quorum->warning,
        u"Too few people can approve. The request needs 1 approval from “team” and 1 approval from "
        u"“security”, but only Bo can approve for these roles. Each person counts only once. Ask "
        u"an administrator to grant more people the role and the secret.approve permission."_s);
    QVERIFY(fixture.approve(both, made.id).quorum->warning.contains(u"nobody can still approve"_s));
    const api::Explanation explained = fixture.explainer.explain(dora, made.id).value();
    QCOMPARE(explained.warnings.count(u"quorum_unreachable"_s), 1);
    QCOMPARE(explained.votes, (api::VoteCount{.required = 3, .approve = 1}));
    QCOMPARE(explained.workflow->furtherGroups.size(), 2);

    fixture.addUser(u"Sam"_s, {u"security"_s});
    QVERIFY(!fixture.explainer.explain(dora, made.id)->warnings.contains(u"quorum_unreachable"_s));
}

void TestApproverGroups::smallGroupIsNotifiedEvenIfLargeGroupExceedsLimit()
{
    GroupFixture fixture;
    fixture.need({12, 1});
    fixture.setWorkflow(R"(notification_channels = '["email:approvers"]')");
    fixture.sql("WITH made AS (INSERT INTO users (email, display_name) SELECT 't' || n || "
                "'@example.org', 'T' || n "
                "FROM generate_series(100, 299) n RETURNING id) INSERT INTO user_roles (user_id, "
                "role_id) SELECT id, " +
                quoted(fixture.roles[0]) + " FROM made");
    const QUuid sam = fixture.addUser(u"Sam"_s, {u"security"_s});
    fixture.submitted(fixture.dora, RequestFixture::aRead());
    QCOMPARE(fixture.count("notification_outbox"), 51);
    QCOMPARE(fixture.count("notification_outbox WHERE channel = 'email:sam@example.org'"), 1);
    const api::Quorum quorum = fixture.inboxOf(sam).at(0).quorum.value();
    QCOMPARE(quorum.warning, QString());
    QCOMPARE(
        api::groupLines(quorum, true).first(),
        u"Needs 12 approvals from “team”. Eligible approvers: T100, T101, T102, T103, T104, T105, "
        u"T106, T107 and others"_s);
}

void TestApproverGroups::workflowEditDoesNotChangeGroupsOfPendingRequest()
{
    GroupFixture fixture;
    fixture.need({1, 1});
    const QUuid id = fixture.submitted(fixture.dora, RequestFixture::aRead());
    QCOMPARE(fixture.refusalOf(u"UPDATE workflow_definitions SET min_approvers = 0"_s), u"23514"_s);
    fixture.need({1});

    QVERIFY(fixture.approve(fixture.addUser(u"Tom"_s, {u"team"_s}), id).isPending());
    QCOMPARE(fixture.decision.approveComplete(RequestFixture::asSystem(), 10), 0);
    QCOMPARE(fixture.count("sync_jobs"), 0);
    {
        storage::Transaction tx(fixture.db.database.connection(), storage::Access::ReadOnly);
        QVERIFY(storage::roles::useOf(tx, fixture.roles[1]).byOpenRequest);
    }
    fixture.approve(fixture.addUser(u"Sam"_s, {u"security"_s}), id);
    QCOMPARE(fixture.statusOf(id), u"approved"_s);
}

QTEST_GUILESS_MAIN(TestApproverGroups)
#include "tst_approver_groups.moc"
