#include "shared/api/alike_requests.h"

#include <functional>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using api::AccessRequest;

namespace {

QUuid idNamed(const QString &name)
{
    return QUuid::createUuidV5(QUuid(), name);
}

AccessRequest waiting(int second)
{
    return {.id = idNamed(QString::number(second)),
            .requesterId = idNamed(u"dora"_s),
            .projectId = idNamed(u"shop"_s),
            .environment = u"test"_s,
            .environmentType = api::EnvironmentType::Staging,
            .mayDecide = true,
            .createdAt = core::Timestamp::fromSeconds(second)};
}

AccessRequest member(int second, const QString &set = u"set"_s)
{
    AccessRequest request = waiting(second);
    request.environmentType = api::EnvironmentType::Prod;
    request.setId = idNamed(set);
    return request;
}

api::ValueChecks checksWith(const QString &level)
{
    return {.findings = {{.level = level}}};
}

QList<qint64> secondsOf(const std::vector<AccessRequest> &requests)
{
    QList<qint64> seconds;
    for (const AccessRequest &request : requests)
        seconds.append(request.createdAt.seconds());
    return seconds;
}

} // namespace

class TestAlikeRequests : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void explainsWhyRequestsCannotBeBatched()
    {
        using R = AccessRequest;
        const std::vector<std::pair<QString, std::function<void(R &)>>> rows{
            {u"your vote"_s, [](R &r) { r.mayDecide = false; }},
            {u"your vote"_s, [](R &r) { r.status = api::RequestStatus::Approved; }},
            {u"Delete requests"_s, [](R &r) { r.deletesSecret = true; }},
            {u"Production requests"_s,
             [](R &r) { r.environmentType = api::EnvironmentType::Prod; }},
            {u"may be for production"_s, [](R &r) { r.environmentType.reset(); }},
            {u"without an environment"_s, [](R &r) { r.environment = QString(); }},
            {u"without an environment"_s, [](R &r) { r.projectId = QUuid(); }},
            {u"the same requester"_s, [](R &r) { r.requesterId = idNamed(u"li"_s); }},
            {u"the same environment"_s, [](R &r) { r.environment = u"dev"_s; }},
            {u"the same environment"_s, [](R &r) { r.projectId = idNamed(u"mail"_s); }}};
        for (const auto &[reason, change] : rows) {
            R other = waiting(2);
            change(other);
            QVERIFY2(api::whyNotTogether(waiting(1), other).contains(reason), qPrintable(reason));
            QCOMPARE(api::alikeRequests(waiting(1), {other}).size(), 1U);
            QVERIFY(api::alikeRequests(other, {waiting(1)}).size() <= 1);
        }
        R read = waiting(2);
        read.type = api::RequestType::Read;
        QCOMPARE(api::whyNotTogether(waiting(1), read), QString());
    }

    void totalCountsEachRequestKind()
    {
        constexpr auto read = api::RequestType::Read;
        constexpr auto patch = api::RequestType::Patch;
        std::vector<AccessRequest> all(7, {.type = patch, .targetKeys = {u"A"_s}});
        all[1].removedKeys = {u"A"_s};
        all[2].undoesId = idNamed(u"change"_s);
        all[3].targetProviderConfig = {{u"wholeValue"_s, true}};
        all[4].type = all[5].type = read;
        all[5].targetKeys.clear();
        all[5].accessSeconds = 3600;
        QCOMPARE(api::totalText(all),
                 u"Total: 2 changes, 1 removal, 1 undo, 1 replacement of a whole secret, 1 read, 1 "
                 u"read of all keys with timed access."_s);
    }

    void commentedRequestIsBatchedOnlyExplicitly()
    {
        AccessRequest commented = waiting(2);
        commented.colleagueComment = api::Comment{.text = u"Wait"_s};
        QCOMPARE(api::alikeRequests(waiting(1), {commented, waiting(3)}).size(), 2U);
        QVERIFY(api::alikeRequests(commented, {waiting(1)}).empty());
        QCOMPARE(api::whyNotTogether(waiting(1), commented), QString());
    }

    void requestWithValueProblemIsBatchedOnlyExplicitly()
    {
        AccessRequest problem = waiting(2);
        problem.valueChecks = checksWith(u"warning"_s);
        AccessRequest informed = waiting(3);
        informed.valueChecks = checksWith(u"info"_s);
        QCOMPARE(secondsOf(api::alikeRequests(waiting(1), {problem, informed})),
                 (QList<qint64>{1, 3}));
        QVERIFY(api::alikeRequests(problem, {waiting(1)}).empty());
        QCOMPARE(api::whyNotTogether(waiting(1), problem), QString());
    }

    void setMembersAreBatchedTogetherButNotWithOthers()
    {
        AccessRequest commented = member(2);
        commented.colleagueComment = api::Comment{.text = u"Wait"_s};
        commented.valueChecks = checksWith(u"warning"_s);
        AccessRequest decided = member(3);
        decided.mayDecide = false;
        AccessRequest staged = member(4, u"other"_s);
        staged.environmentType = api::EnvironmentType::Staging;
        const std::vector<AccessRequest> all{member(1), commented,  decided,
                                             staged,    waiting(5), waiting(6)};
        QCOMPARE(secondsOf(api::alikeRequests(commented, all)), (QList<qint64>{1, 2}));
        QCOMPARE(secondsOf(api::alikeRequests(staged, all)), QList<qint64>{4});
        QCOMPARE(secondsOf(api::alikeRequests(waiting(6), all)), (QList<qint64>{5, 6}));
        QVERIFY(api::whyNotTogether(staged, waiting(5)).contains(u"rest of that set"));
    }

    void flaggedMembersStartUnselectedExceptForWarningsInStaging()
    {
        using R = AccessRequest;

        struct Row
        {
            const char *name;
            std::function<void(R &)> change;
            bool needsAttention;
            bool isUnselectedInStaging;
        };

        const std::vector<Row> rows{
            {"nothing", [](R &) {}, false, false},
            {"queue", [](R &r) { r.warnings = {u"no_live_agent"_s}; }, false, false},
            {"information", [](R &r) { r.valueChecks = checksWith(u"info"_s); }, false, false},
            {"warning", [](R &r) { r.warnings = {u"removes_keys"_s}; }, true, false},
            {"danger", [](R &r) { r.warnings = {u"unseen_secret"_s}; }, true, false},
            {"unknown code", [](R &r) { r.warnings = {u"from_the_future"_s}; }, true, false},
            {"comment", [](R &r) { r.colleagueComment.emplace(); }, true, true},
            {"problem", [](R &r) { r.valueChecks = checksWith(u"warning"_s); }, true, true}};
        for (const Row &row : rows) {
            R request = member(1);
            row.change(request);
            QVERIFY2(api::needsAttention(request) == row.needsAttention, row.name);
            QVERIFY2(api::startsUnselected(request) == row.needsAttention, row.name);
            request.environmentType.reset();
            QVERIFY2(api::startsUnselected(request) == row.needsAttention, row.name);
            request.environmentType = api::EnvironmentType::Staging;
            QVERIFY2(api::startsUnselected(request) == row.isUnselectedInStaging, row.name);
        }
    }

    void membersThatNeedAttentionComeFirst()
    {
        std::vector<AccessRequest> members{member(4), member(3), member(2), member(1)};
        members[0].warnings = {u"removes_keys"_s};
        members[2].valueChecks = checksWith(u"warning"_s);
        QCOMPARE(secondsOf(api::inConfirmationOrder(members)), (QList<qint64>{2, 4, 1, 3}));
    }

    void textShowsHowManyMembersNeedOtherApprovers()
    {
        const api::RequestSet set{.size = 12, .needsApproval = 5};
        QCOMPARE(api::otherApproversText(set, 2),
                 u"3 other requests in this set need someone else's approval."_s);
        QCOMPARE(api::otherApproversText(set, 4),
                 u"1 other request in this set needs someone else's approval."_s);
        QCOMPARE(api::otherApproversText(set, 5), QString());
    }

    void readOfAParameterIsNotCountedAsAllKeys()
    {
        QCOMPARE(api::totalText(
                     {{.type = api::RequestType::Read, .targetProviderType = u"aws-params"_s}}),
                 u"Total: 1 read."_s);
    }

    void batchListsOldestFirstAndIncludesChosenRequest()
    {
        std::vector<AccessRequest> all;
        for (int second = 60; second > 0; --second)
            all.insert(all.end(), 2, waiting(second));
        for (const int chosen : {1, 20, 60}) {
            const auto alike = api::alikeRequests(waiting(chosen), all);
            QCOMPARE(int(alike.size()), api::maxAtOnce);
            for (int at = 0; at < api::maxAtOnce - 1; ++at)
                QCOMPARE(alike[std::size_t(at)].id, waiting(at + 1).id);
            QCOMPARE(alike.back().id, waiting(std::max(chosen, api::maxAtOnce)).id);
        }
    }
};

QTEST_GUILESS_MAIN(TestAlikeRequests)
#include "tst_alike_requests.moc"
