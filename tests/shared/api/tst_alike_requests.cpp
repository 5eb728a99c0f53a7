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

} // namespace

class TestAlikeRequests : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void eachObstacleIsNamed()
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

    void theTotalNamesEveryKind()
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

    void commentedRequestIsNotProposedButCanBeNamed()
    {
        AccessRequest commented = waiting(2);
        commented.colleagueComment = api::Comment{.text = u"Wait"_s};
        QCOMPARE(api::alikeRequests(waiting(1), {commented, waiting(3)}).size(), 2U);
        QVERIFY(api::alikeRequests(commented, {waiting(1)}).empty());
        QCOMPARE(api::whyNotTogether(waiting(1), commented), QString());
    }

    void theOldestComeFirstAndTheChosenOneStays()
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
