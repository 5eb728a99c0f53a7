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
using test::RequestBench;

namespace {

const QStringList roleNames{u"team"_s, u"security"_s, u"legal"_s};

/// Dora requests. Each role has secret.approve.
struct GroupBench : RequestBench
{
    GroupBench()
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
    explicit Draw(GroupBench &bench) : m_bench(bench), m_people{bench.dora}
    {
        for (int at = 0; at < 6; ++at)
            m_people.push_back(bench.addUser(u"P%1"_s.arg(at)));
        bench.sql("UPDATE roles SET permissions = '[]' WHERE name = 'legal'");
    }

    /// Returns how the database and the published rule disagree. Empty if they agree.
    QString run(quint32 seed)
    {
        m_random.seed(seed);
        std::vector<int> numbers(std::size_t{1} + m_random.bounded(3U));
        for (int &number : numbers)
            number = 1 + m_random.bounded(4) / 3;
        m_bench.need(numbers, m_random.bounded(4) > 0);
        m_bench.setWorkflow(
            "emergency_role_id = " +
            (m_random.bounded(4) > 0 ? quoted(m_bench.roles[m_random.bounded(3U)]) : "NULL"_ba));
        const QUuid id = m_bench.submitted(m_bench.dora, RequestBench::aRead());
        m_bench.sql(drawPeople(id));
        const auto asker = m_bench.as(m_bench.dora);
        const domain::AccessRequest request = m_bench.stored(id).value();
        const api::AccessRequest shown = m_bench.query.get(asker, id).value();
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
        if (m_bench.decision.approveComplete(RequestBench::asSystem(), 10) != (isComplete ? 1 : 0))
            return u"another decision"_s;
        if (const QString fault = isComplete ? QString() : tryEmergency(request); !fault.isEmpty())
            return fault;
        return m_bench.decision.cancel(asker, id) ? QString() : u"it cannot be withdrawn"_s;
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
            "DELETE FROM ending_roles;"
            "UPDATE access_requests SET allow_self_approval = " +
            QByteArray(m_random.bounded(2) == 0 ? "true" : "false") +
            " WHERE id = " + quoted(request) + ';';
        m_voters.clear();
        for (const QUuid &person : m_people) {
            const bool isEnabled = person == m_bench.dora || m_random.bounded(10) > 0;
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
                           ? m_bench.roles[std::size_t(roleNames.indexOf(role))]
                           : m_bystander,
             .permissions = role == "legal"_L1 ? QStringList() : QStringList{u"secret.approve"_s},
             .scope = isElsewhere ? api::Scope{{u"secret_ref_prefix"_s, u"x/"_s}} : api::Scope(),
             .endsAt =
                 hours == 0 ? std::nullopt : std::optional(m_now.plusSeconds(3600LL * hours))});
        const QByteArray values = quoted(voter.id) + ", " + quoted(voter.grants.back().roleId) +
                                  (isElsewhere ? R"(, '{"secret_ref_prefix":"x/"}')" : ", '{}'");
        if (hours == 0)
            return "INSERT INTO user_roles (user_id, role_id, scope) VALUES (" + values + ");";
        return "INSERT INTO ending_roles (user_id, role_id, scope, ends_at) VALUES (" + values +
               ", now() + interval '" + QByteArray::number(hours) + " hour');";
    }

    /// Somebody tries an emergency, and then everybody tries its review.
    QString tryEmergency(const domain::AccessRequest &request)
    {
        const services::RequestEmergency emergency(m_bench.unitOfWork, m_bench.query);
        const test::Voter &user = m_voters[m_random.bounded(7U)];
        domain::CallContext call = m_bench.as(user.id);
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
                m_bench.value("SELECT sb_may_review(r, " + quoted(voter.id) +
                              ")::int FROM access_requests r WHERE id = " + quoted(request.id));
            if (inSql.toInt() != int(may) ||
                emergency.closeReview(m_bench.as(voter.id), request.id, u"fine"_s).has_value() !=
                    may)
                return u"another reviewer"_s;
            isOpen = isOpen && !may;
        }
        reviews += isOpen ? 0 : 1;
        return approved->status == RequestStatus::Approved ? QString() : u"not approved"_s;
    }

    QString compareVoters(const domain::AccessRequest &request)
    {
        storage::Transaction tx(m_bench.db.database.connection(), storage::Access::ReadOnly);
        for (const test::Voter &voter : m_voters) {
            if (storage::AccessRequestRepository().isEligible(tx, request.id, voter.id) !=
                test::isEligible(voter, request))
                return u"another voter"_s;
        }
        return {};
    }

    GroupBench &m_bench;
    std::vector<QUuid> m_people;
    std::vector<test::Voter> m_voters;
    QRandomGenerator m_random;
    QUuid m_bystander = m_bench.addRole(u"bystander"_s, {u"secret.approve"_s});
    core::Timestamp m_now = core::SystemClock().now();
};

} // namespace

class TestApproverGroups : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void eachGroupMustApprove();
    void aPersonCountsOnceWhereItHelps();
    void theDatabaseAgreesWithThePublishedRule();
    void tooFewPeopleAreNamed();
    void aLargeGroupDoesNotCrowdOutASmallOne();
    void olderServersDoNothingWeaker();
};

void TestApproverGroups::eachGroupMustApprove()
{
    GroupBench bench;
    bench.need({1, 1});
    const QUuid tom = bench.addUser(u"Tom"_s, {u"team"_s});
    const QUuid tia = bench.addUser(u"Tia"_s, {u"team"_s});
    const QUuid sam = bench.addUser(u"Sam"_s, {u"security"_s});
    const QUuid id = bench.submitted(bench.dora, RequestBench::aRead());
    const QUuid other = bench.submitted(bench.dora, RequestBench::aPatch());
    // The requests keep their groups.
    bench.need({1});
    QVERIFY(bench.decision.reject(bench.as(sam), other, u"no"_s));
    QCOMPARE(bench.inboxOf(sam).at(0).quorum->waitsFor, u"“team” and “security”"_s);
    const auto outsider =
        bench.decision.approve(bench.as(bench.addUser(u"Lea"_s, {u"legal"_s})), id, {});
    QCOMPARE(outsider.error().message,
             u"Only people with the role “team” or “security” can decide this request."_s);

    QCOMPARE(bench.approve(tom, id).quorum->waitsFor, u"“security”"_s);
    QVERIFY(!api::needsCaller(bench.inboxOf(tia).at(0).quorum));
    const domain::AccessRequest spare = bench.approve(tia, id);
    QVERIFY(spare.isPending());
    QCOMPARE(spare.approveCount, 1);
    QCOMPARE(spare.requiredApprovals, 2);
    const api::AccessRequest listed = bench.inboxOf(sam).at(0);
    QVERIFY(api::needsCaller(listed.quorum));
    QCOMPARE(listed.approveCount, 1);
    QCOMPARE(api::groupLines(*listed.quorum, true),
             (QStringList{u"1 from “team”: complete"_s,
                          u"1 from “security”: open. Can approve: Sam"_s}));
    QVERIFY(bench.query.get(bench.as(sam), id)->mayDecide);
    QCOMPARE(bench.decision.approve(bench.as(sam), id, {}, 2).error().code,
             ErrorCode::PreconditionFailed);
    QVERIFY(bench.decision.approve(bench.as(sam), id, {}, 1)->status == RequestStatus::Approved);
    QCOMPARE(bench.count("sync_jobs"), 1);

    // The decision is history.
    bench.revokeGrants(sam);
    const api::AccessRequest decided = bench.query.get(bench.as(bench.dora), id).value();
    QCOMPARE(decided.approveCount, 2);
    QVERIFY(!decided.quorum->groups.at(1).isOpen);
}

void TestApproverGroups::aPersonCountsOnceWhereItHelps()
{
    GroupBench bench;
    bench.need({1, 1});
    const QUuid both = bench.addUser(u"Bo"_s, {u"team"_s, u"security"_s});
    for (const QString &role : {u"team"_s, u"security"_s}) {
        const QUuid second = bench.addUser(role, {role});
        const QUuid id = bench.submitted(bench.dora, RequestBench::aRead());
        const domain::AccessRequest first = bench.approve(both, id);
        QVERIFY(first.isPending());
        QCOMPARE(first.quorum->waitsFor, u"“team” or “security”"_s);
        QVERIFY(bench.approve(second, id).status == RequestStatus::Approved);
    }
}

void TestApproverGroups::theDatabaseAgreesWithThePublishedRule()
{
    GroupBench bench;
    Draw draw(bench);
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

void TestApproverGroups::tooFewPeopleAreNamed()
{
    GroupBench bench;
    bench.need({1, 1, 1});
    const QUuid both = bench.addUser(u"Bo"_s, {u"team"_s, u"security"_s});
    bench.addUser(u"Lea"_s, {u"legal"_s});
    const auto dora = bench.as(bench.dora);
    const auto made = bench.submission.submit(dora, RequestBench::aRead()).value();
    QCOMPARE(made.warnings.count(u"quorum_unreachable"_s), 1);
    QCOMPARE(
        made.quorum->warning,
        u"Too few people can approve. The request needs 1 from “team” and 1 from “security”, but only Bo can approve for these groups. A person counts once. Ask an administrator to give more people the role and the permission secret.approve."_s);
    QVERIFY(bench.approve(both, made.id).quorum->warning.contains(u"nobody can still approve"_s));
    const api::Explanation explained = bench.explainer.explain(dora, made.id).value();
    QCOMPARE(explained.warnings.count(u"quorum_unreachable"_s), 1);
    QCOMPARE(explained.votes, (api::VoteCount{.required = 3, .approve = 1}));
    QCOMPARE(explained.workflow->furtherGroups.size(), 2);

    bench.addUser(u"Sam"_s, {u"security"_s});
    QVERIFY(!bench.explainer.explain(dora, made.id)->warnings.contains(u"quorum_unreachable"_s));
}

void TestApproverGroups::aLargeGroupDoesNotCrowdOutASmallOne()
{
    GroupBench bench;
    bench.need({12, 1});
    bench.setWorkflow(R"(notification_channels = '["email:approvers"]')");
    bench.sql("WITH made AS (INSERT INTO users (email, display_name) SELECT 't' || n || "
              "'@example.org', 'T' || n "
              "FROM generate_series(100, 299) n RETURNING id) INSERT INTO user_roles (user_id, "
              "role_id) SELECT id, " +
              quoted(bench.roles[0]) + " FROM made");
    const QUuid sam = bench.addUser(u"Sam"_s, {u"security"_s});
    bench.submitted(bench.dora, RequestBench::aRead());
    QCOMPARE(bench.count("notification_outbox"), 51);
    QCOMPARE(bench.count("notification_outbox WHERE channel = 'email:sam@example.org'"), 1);
    const api::Quorum quorum = bench.inboxOf(sam).at(0).quorum.value();
    QCOMPARE(quorum.warning, QString());
    QCOMPARE(
        api::groupLines(quorum, true).first(),
        u"12 from “team”: open. Can approve: T100, T101, T102, T103, T104, T105, T106, T107 and others"_s);
}

/// The statements are those of version 0.2.0, reduced to what matters.
void TestApproverGroups::olderServersDoNothingWeaker()
{
    GroupBench bench;
    bench.need({1, 1});
    const QUuid id = bench.submitted(bench.dora, RequestBench::aRead());
    const auto voteThere = [&](const QString &role) {
        bench.sql("INSERT INTO approvals (request_id, approver_id, decision) VALUES (" +
                  quoted(id) + ", " + quoted(bench.addUser(role, {role})) + ", 'approve')");
        return bench.value("WITH changed AS (UPDATE access_requests r SET status = 'approved' "
                           "WHERE r.status = 'pending' "
                           "AND r.min_approvers <= (SELECT count(*) FROM approvals a WHERE "
                           "sb_may_vote(r, a.approver_id)) "
                           "RETURNING 1) SELECT count(*) FROM changed");
    };
    QCOMPARE(voteThere(u"team"_s), u"0"_s);
    QCOMPARE(voteThere(u"security"_s), u"1"_s);

    const QString submit =
        u"INSERT INTO access_requests SELECT (jsonb_populate_record(r, "
        "jsonb_build_object('id', gen_random_uuid(), 'further_groups', NULL))).* FROM access_requests r"_s;
    const QString removeRole = u"DELETE FROM roles WHERE name = 'security'"_s;
    QCOMPARE(bench.refusalOf(submit), u"53000"_s);
    QCOMPARE(bench.refusalOf(removeRole), u"53000"_s);
    QCOMPARE(bench.refusalOf(u"UPDATE workflow_definitions SET min_approvers = 0"_s), u"23514"_s);

    bench.need({1});
    QCOMPARE(bench.refusalOf(submit), QString());
    QCOMPARE(bench.refusalOf(removeRole), u"53000"_s);
    {
        storage::Transaction tx(bench.db.database.connection(), storage::Access::ReadOnly);
        QVERIFY(storage::RoleRepository().useOf(tx, bench.roles[1]).byOpenRequest);
    }
    QVERIFY(bench.decision.cancel(bench.as(bench.dora), id));
    QCOMPARE(bench.refusalOf(removeRole), QString());
}

QTEST_GUILESS_MAIN(TestApproverGroups)
#include "tst_approver_groups.moc"
