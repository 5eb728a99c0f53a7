#include "server/requests/decide/similar_requests.h"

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
            .createdAt = core::Timestamp::fromSeconds(second)};
}

} // namespace

class TestSimilarRequests : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void explainsWhyRequestsAreNotSimilar()
    {
        using R = AccessRequest;
        const std::vector<std::pair<QString, std::function<void(R &)>>> rows{
            {u"locked secrets"_s, [](R &r) { r.order = u"order"_s; }},
            {u"rest of that set"_s, [](R &r) { r.setId = r.id; }},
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
            QVERIFY2(domain::whyNotSimilar(waiting(1), other).contains(reason), qPrintable(reason));
        }
        R read = waiting(2);
        read.type = api::RequestType::Read;
        QCOMPARE(domain::whyNotSimilar(waiting(1), read), QString());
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
        QCOMPARE(domain::countKinds(all).join(u", "_s),
                 u"2 changes, 1 removal, 1 undo, 1 replacement of a whole secret, 1 read, 1 "
                 u"read of all keys with timed access"_s);
        QCOMPARE(domain::countKinds({{.type = read, .targetProviderType = u"aws-params"_s}}),
                 QStringList{u"1 read"_s});
    }
};

QTEST_GUILESS_MAIN(TestSimilarRequests)
#include "tst_similar_requests.moc"
