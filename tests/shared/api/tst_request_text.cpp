#include "shared/api/request_text.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestRequestText : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void historyHasOnlyWhatIsKnown();
    void linkNeedsPages();
};

void TestRequestText::historyHasOnlyWhatIsKnown()
{
    api::AccessRequest request{.requesterName = u"Sven %1"_s};
    const auto text = [&] {
        return api::historyText(request, [](core::Timestamp) { return u"3 days ago"_s; });
    };
    QCOMPARE(text(), QString());
    request.history.emplace();
    QCOMPARE(text(), QString());
    request.history->isFirstForProject = true;
    QCOMPARE(text(), u"First request of Sven %1 for this project."_s);
    request.history->lastChangeAt.emplace();
    request.history->lastChangeBy = u"Marta"_s;
    QCOMPARE(text(), u"First request of Sven %1 for this project. Last changed through Secret "
                     "Broker 3 days ago by Marta."_s);
}

void TestRequestText::linkNeedsPages()
{
    const QString id = u"3f2504e0-4f89-41d3-9a0c-0305e82c3301"_s;
    QCOMPARE(api::requestUrl({}, QUuid(id)), QString());
    QCOMPARE(api::requestUrl(u"https://a.example"_s, QUuid(id)),
             u"https://a.example/requests/"_s + id);
}

QTEST_APPLESS_MAIN(TestRequestText)
#include "tst_request_text.moc"
