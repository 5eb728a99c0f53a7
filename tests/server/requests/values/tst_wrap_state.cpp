#include "server/requests/values/wrap_state.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::domain;

namespace {

const QUuid agent(u"00000000-0000-4000-8000-000000000001"_s);
const QUuid requester(u"00000000-0000-4000-8000-000000000002"_s);
const QUuid other(u"00000000-0000-4000-8000-000000000003"_s);
const QUuid claim(u"00000000-0000-4000-8000-00000000000a"_s);
const QUuid formerClaim(u"00000000-0000-4000-8000-00000000000b"_s);
const QUuid requestId(u"00000000-0000-4000-8000-00000000000c"_s);

enum class Consumer { Nobody, ThisClaim, FormerClaim, User };

const QByteArray sameCall = "same";

SecretWrap wrap(Consumer consumer, bool expired = false, bool shredded = false)
{
    SecretWrap made{.requestId = requestId, .expired = expired};
    if (consumer != Consumer::Nobody)
        made.consumedAt = core::Timestamp{1};
    if (consumer == Consumer::User) {
        made.consumedByUser = requester;
    } else if (consumer != Consumer::Nobody) {
        made.consumedByAgent = agent;
        made.consumedByClaim = consumer == Consumer::ThisClaim ? claim : formerClaim;
    }
    if (shredded)
        made.shreddedAt = core::Timestamp{2};
    return made;
}

} // namespace

Q_DECLARE_METATYPE(sb::domain::SecretWrap)

class TestWrapState : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void agentFetchDependsOnWrapStateAndClaim_data()
    {
        QTest::addColumn<SecretWrap>("wrap");
        QTest::addColumn<bool>("claimSent");
        QTest::addColumn<QString>("expected");
        using enum Consumer;
        const QString consumed = u"wrap_consumed"_s;
        const QString gone = u"wrap_expired"_s;
        SecretWrap superseded = wrap(Nobody);
        superseded.supersededAt = core::Timestamp{3};
        QTest::newRow("first") << wrap(Nobody) << false << u"wrap.retrieve"_s;
        QTest::newRow("first, claim sent") << wrap(Nobody) << true << u"wrap.retrieve"_s;
        QTest::newRow("expired") << wrap(Nobody, true) << true << gone;
        QTest::newRow("shredded") << wrap(Nobody, false, true) << true << gone;
        QTest::newRow("superseded") << superseded << true << gone;
        QTest::newRow("again without claim id") << wrap(ThisClaim) << false << consumed;
        QTest::newRow("again with claim id") << wrap(ThisClaim) << true << u"wrap.refetch"_s;
        QTest::newRow("again, expired") << wrap(ThisClaim, true) << true << consumed;
        QTest::newRow("again, shredded") << wrap(ThisClaim, false, true) << true << consumed;
        QTest::newRow("later claim") << wrap(FormerClaim) << false << u"wrap.rearm"_s;
        QTest::newRow("later claim, claim sent") << wrap(FormerClaim) << true << u"wrap.rearm"_s;
        QTest::newRow("later claim, expired") << wrap(FormerClaim, true) << true << consumed;
        QTest::newRow("later claim, shredded")
            << wrap(FormerClaim, false, true) << true << consumed;
        QTest::newRow("taken by a user") << wrap(User) << true << consumed;
    }

    void agentFetchDependsOnWrapStateAndClaim()
    {
        QFETCH(SecretWrap, wrap);
        QFETCH(bool, claimSent);
        const api::Job job{.status = api::JobStatus::Claimed, .claimedBy = agent, .claimId = claim};
        const auto result =
            checkAgentFetch(wrap, job, claimSent ? std::optional(claim) : std::nullopt);
        const QString actual =
            result ? auditAction(*result) : core::errorCodeName(result.error().code).toString();
        QTEST(actual, "expected");
    }

    void revealDependsOnWrapStateStatusAndUser_data()
    {
        QTest::addColumn<SecretWrap>("wrap");
        QTest::addColumn<int>("status");
        QTest::addColumn<QUuid>("user");
        QTest::addColumn<QString>("expected");
        using enum Consumer;
        using enum RequestStatus;
        const auto row = [](const char *what, const SecretWrap &made, RequestStatus status,
                            const QUuid &user, const QString &expected) {
            QTest::newRow(what) << made << int(status) << user << expected;
        };
        const QString ok = u"ok"_s;
        const QString notReady = u"not_ready"_s;
        const QString consumed = u"wrap_consumed"_s;
        const QString gone = u"wrap_expired"_s;
        const QString notFound = u"not_found"_s;
        SecretWrap foreign = wrap(Nobody);
        foreign.requestId = other;
        SecretWrap superseded = wrap(Nobody);
        superseded.supersededAt = core::Timestamp{3};
        row("executed", wrap(Nobody), Executed, requester, ok);
        row("pending", wrap(Nobody), Pending, requester, notReady);
        row("approved", wrap(Nobody), Approved, requester, notReady);
        row("approved, expired wrap", wrap(Nobody, true), Approved, requester, notReady);
        SecretWrap kept = wrap(User);
        kept.revealMark = sameCall;
        SecretWrap keptTooLong = kept;
        keptTooLong.expired = true;
        SecretWrap ofAnotherCall = kept;
        ofAnotherCall.revealMark = "another";
        row("revealed by the same call", kept, Executed, requester, u"again"_s);
        row("revealed by the same call, a minute ago", keptTooLong, Executed, requester, consumed);
        row("revealed by another call", ofAnotherCall, Executed, requester, consumed);
        row("revealed", wrap(User), Executed, requester, consumed);
        row("revealed and shredded", wrap(User, false, true), Executed, requester, consumed);
        row("revealed and expired", wrap(User, true), Executed, requester, consumed);
        row("expired", wrap(Nobody, true), Executed, requester, gone);
        row("shredded", wrap(Nobody, false, true), Executed, requester, gone);
        row("failed", wrap(Nobody), Failed, requester, gone);
        row("request expired", wrap(Nobody), Expired, requester, gone);
        row("rejected", wrap(Nobody), Rejected, requester, gone);
        row("cancelled", wrap(Nobody), Cancelled, requester, gone);
        row("another user", wrap(Nobody), Executed, other, u"forbidden"_s);
        row("another user, not ready", wrap(Nobody), Approved, other, u"forbidden"_s);
        row("of another request", foreign, Executed, requester, notFound);
        row("replaced by a later post", superseded, Executed, requester, notFound);
    }

    void revealDependsOnWrapStateStatusAndUser()
    {
        QFETCH(SecretWrap, wrap);
        QFETCH(int, status);
        QFETCH(QUuid, user);
        const AccessRequest request{{.id = requestId,
                                     .requesterId = requester,
                                     .type = RequestType::Read,
                                     .status = RequestStatus(status)}};
        const auto result = checkMayReveal(wrap, request, user, sameCall);
        const QString actual = !result ? core::errorCodeName(result.error().code).toString()
                               : !wrap.consumedAt ? u"ok"_s
                                                  : u"again"_s;
        QTEST(actual, "expected");
        // Without a mark, each call is the first one.
        const auto unmarked = checkMayReveal(wrap, request, user, {});
        QCOMPARE(unmarked.has_value(), actual == u"ok"_s);
    }

    void valueOfPatchRequestCannotBeRevealed()
    {
        const AccessRequest request{{.id = requestId,
                                     .requesterId = requester,
                                     .type = RequestType::Patch,
                                     .status = RequestStatus::Executed}};
        const auto result = checkMayReveal(wrap(Consumer::Nobody), request, requester, {});
        QCOMPARE(result.error().code, core::ErrorCode::NotFound);
    }

    void wrapsAreErasedOnceNoLongerNeeded_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<bool>("patch");
        QTest::addColumn<bool>("read");
        using enum RequestStatus;
        const auto row = [](RequestStatus status, bool patch, bool read) {
            QTest::newRow(qPrintable(toName(status))) << int(status) << patch << read;
        };
        row(Pending, false, false);
        row(Approved, false, false);
        row(Executed, true, false);
        row(Failed, true, true);
        row(Rejected, true, true);
        row(Cancelled, true, true);
        row(Expired, true, true);
    }

    void wrapsAreErasedOnceNoLongerNeeded()
    {
        QFETCH(int, status);
        QTEST(shredsWraps(RequestType::Patch, RequestStatus(status)), "patch");
        QTEST(shredsWraps(RequestType::Read, RequestStatus(status)), "read");
    }
};

QTEST_APPLESS_MAIN(TestWrapState)
#include "tst_wrap_state.moc"
