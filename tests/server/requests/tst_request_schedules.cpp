// Random schedules of votes, cancellations, expiry, lost permissions and crashes (invariants S1,
// S2). The database is checked after every step. SB_SCHEDULES sets the number of schedules,
// SB_SCHEDULE_SEED repeats one.
#include "server/requests/decide/approval_repository.h"
#include "server/requests/values/secret_wrap_repository.h"
#include "tests/support/services/published_rule.h"
#include "tests/support/services/request_fixture.h"

#include <QRandomGenerator>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::quoted;
using test::RequestFixture;

namespace {

int fromEnvironment(const char *name, int fallback)
{
    return qEnvironmentVariableIsSet(name) ? qEnvironmentVariableIntValue(name) : fallback;
}

/// One request with its users, changed by random steps.
class Schedule
{
public:
    Schedule(RequestFixture &fixture, const std::vector<QUuid> &people, quint32 seed)
        : m_fixture(fixture), m_people(people), m_random(seed)
    {
        m_quorum = m_random.bounded(4);
        m_fixture.setWorkflow(
            "min_approvers = " + QByteArray::number(m_quorum) + ", allow_self_approval = " +
            (m_random.bounded(2) == 0 ? "true" : "false") + ", approver_role_id = " +
            (m_random.bounded(3) == 0 ? "(SELECT id FROM roles WHERE name = 'approver')" : "NULL"));
        m_request = m_fixture.submitted(people.front(),
                                        RequestFixture::aPatch({{u"A"_s, "1"}, {u"B"_s, "2"}}));
        m_status = m_quorum == 0 ? u"approved"_s : u"pending"_s;
    }

    /// Returns the violated rule, or an empty string.
    QString step()
    {
        const auto call = m_fixture.as(someone());
        switch (m_random.bounded(10)) {
        case 0:
            (void)m_fixture.decision.reject(call, m_request, u"no"_s).has_value();
            break;
        case 1:
            if (m_random.bounded(3) == 0)
                (void)m_fixture.decision.cancel(call, m_request).has_value();
            break;
        case 2:
            m_fixture.sql("UPDATE users SET enabled = NOT enabled WHERE id = " + quoted(someone()));
            break;
        case 3:
            toggleGrant(someone());
            break;
        case 4:
            if (m_random.bounded(3) == 0)
                m_fixture.sql("UPDATE access_requests SET expires_at = now() - interval '1 second' "
                              "WHERE id = " +
                              quoted(m_request));
            (void)m_fixture.expiry.expireOverdue(RequestFixture::asSystem(), 10);
            break;
        case 5:
            crashWhileVoting(call);
            break;
        default:
            (void)m_fixture.decision.approve(call, m_request, {}).has_value();
        }
        return fault();
    }

private:
    QUuid someone()
    {
        return m_people[static_cast<std::size_t>(
            m_random.bounded(static_cast<int>(m_people.size())))];
    }

    void toggleGrant(const QUuid &person)
    {
        if (m_fixture.count("user_roles WHERE user_id = " + quoted(person)) > 0)
            m_fixture.revokeGrants(person);
        else
            m_fixture.grant(person, m_random.bounded(2) == 0 ? u"approver"_s : u"voter"_s);
    }

    /// Does everything that a deciding vote does, but never commits.
    void crashWhileVoting(const domain::CallContext &call)
    {
        storage::Transaction tx(m_fixture.db.database.connection());
        const auto request = storage::requests::findForUpdate(tx, m_request).value();
        (void)storage::approvals::insert(
            tx, {.id = QUuid::createUuid(), .requestId = m_request, .approverId = call.actor.id});
        (void)services::RequestDispatch().dispatchAtQuorum(tx, request);
        (void)storage::wraps::shredByRequest(tx, m_request);
    }

    /// Counts the votes with the published rule and the current state of the database.
    test::Tally tally()
    {
        std::vector<test::Voter> voters;
        for (const QUuid &person : m_people) {
            const auto call = m_fixture.as(person);
            voters.push_back({.id = person,
                              .enabled = m_fixture.value("SELECT enabled FROM users WHERE id = " +
                                                         quoted(person)) == u"t",
                              .grants = call.actor.grants});
        }
        storage::Transaction tx(m_fixture.db.database.connection());
        const auto request = storage::requests::open(tx, m_request).value().request;
        return test::tallyVotes(request, request.approvals.value(), voters);
    }

    QString fault()
    {
        const QByteArray id = quoted(m_request);
        const QString status = m_fixture.statusOf(m_request);
        const int sealed = m_fixture.count(
            "secret_wraps WHERE encrypted_value IS NOT NULL AND request_id = " + id);
        const int queued =
            m_fixture.count("sync_jobs WHERE status = 'queued' AND request_id = " + id);
        const bool open = status == u"pending" || status == u"approved";
        if (status != m_status) {
            const bool known =
                (m_status == u"pending" && status != u"executed" && status != u"failed") ||
                (m_status == u"approved" &&
                 (status == u"expired" || status == u"rejected" || status == u"cancelled"));
            if (!known)
                return u"moved from "_s + m_status + u" to "_s + status;
            if (status == u"approved" && (m_quorum == 0 || tally().approve < m_quorum))
                return u"approved without its quorum"_s;
            if (status == u"rejected" && tally().reject == 0)
                return u"rejected by nobody eligible"_s;
        }
        m_status = status;
        if (sealed != (open ? 2 : 0))
            return status + u" with %1 values"_s.arg(sealed);
        if (queued != (status == u"approved" ? 1 : 0))
            return status + u" with %1 queued jobs"_s.arg(queued);
        const int votes = m_fixture.count("approvals WHERE request_id = " + id);
        // A voter who approved and then rejected has two audit rows but one vote.
        const int voters =
            m_fixture
                .value("SELECT count(DISTINCT actor) FROM audit_events WHERE status = 'success' "
                       "AND actor <> 'system' AND action IN ('request.approve', 'request.reject') "
                       "AND correlation_id = " +
                       id)
                .toInt();
        return votes == voters ? QString() : u"%1 votes, %2 voters"_s.arg(votes).arg(voters);
    }

    RequestFixture &m_fixture;
    const std::vector<QUuid> &m_people;
    QRandomGenerator m_random;
    int m_quorum = 1;
    QUuid m_request = {};
    QString m_status = {};
};

} // namespace

class TestRequestSchedules : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void invariantsHoldAfterEveryStepOfRandomActionSequences();
};

void TestRequestSchedules::invariantsHoldAfterEveryStepOfRandomActionSequences()
{
    const int schedules = fromEnvironment("SB_SCHEDULES", 60);
    const bool repeat = qEnvironmentVariableIsSet("SB_SCHEDULE_SEED");
    RequestFixture fixture;
    fixture.addRole(u"voter"_s, {u"secret.approve"_s});
    std::map<QString, int> endings;
    for (int number = 0; number < (repeat ? 1 : schedules); ++number) {
        const quint32 seed = repeat ? qEnvironmentVariable("SB_SCHEDULE_SEED").toUInt()
                                    : QRandomGenerator::global()->generate();
        std::vector<QUuid> people;
        for (int person = 0; person < 5; ++person)
            people.push_back(fixture.addUser(u"P%1-%2"_s.arg(number).arg(person),
                                             person == 0
                                                 ? QStringList{u"developer"_s, u"approver"_s}
                                                 : QStringList{u"approver"_s}));
        Schedule schedule(fixture, people, seed);
        for (int step = 0; step < 12; ++step) {
            const QString fault = schedule.step();
            QVERIFY2(fault.isEmpty(),
                     qPrintable(u"SB_SCHEDULE_SEED=%1 step %2: "_s.arg(seed).arg(step) + fault));
        }
    }
    for (const char *status : {"pending", "approved", "rejected", "cancelled", "expired"})
        endings[QString::fromLatin1(status)] =
            fixture.count("access_requests WHERE status = '" + QByteArray(status) + "'");
    for (const auto &[status, count] : endings)
        qInfo("%s: %d", qPrintable(status), count);
    QVERIFY(repeat || (endings[u"approved"_s] > 0 && endings[u"rejected"_s] > 0));
}

QTEST_GUILESS_MAIN(TestRequestSchedules)
#include "tst_request_schedules.moc"
