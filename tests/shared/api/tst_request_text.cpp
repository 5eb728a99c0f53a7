#include "shared/api/later_text.h"
#include "shared/api/request_text.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestRequestText : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void timePlaceholdersBecomeLocalTimes_data();
    void timePlaceholdersBecomeLocalTimes();
    void eachWarningIsShownAsServerTextOrFallback();
    void historyTextOmitsUnknownFacts();
    void requestUrlIsEmptyWithoutPublicUrl();
};

void TestRequestText::timePlaceholdersBecomeLocalTimes_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("shown");
    const QString time = u"{time:2027-01-09T21:00:00Z}"_s;
    const QString local = api::laterText(core::Timestamp::fromSeconds(1'799'528'400));
    const auto row = [](const char *name, const QString &text, const QString &shown) {
        QTest::newRow(name) << text << shown;
    };
    row("none", u"An agent writes."_s, u"An agent writes."_s);
    row("two", u"From %1 to %1."_s.arg(time), u"From %1 to %1."_s.arg(local));
    row("a user's text", u'{' + time, time);
    row("after a user's brace", u"{{"_s + time, u'{' + local);
    row("no time", u"{time:soon} {other:1}"_s, u"{time:soon} {other:1}"_s);
}

void TestRequestText::timePlaceholdersBecomeLocalTimes()
{
    QFETCH(const QString, text);
    QFETCH(const QString, shown);
    QCOMPARE(api::withLocalTimes(text), shown);
}

void TestRequestText::eachWarningIsShownAsServerTextOrFallback()
{
    api::AccessRequest request{.warnings = {u"no_live_agent"_s, u"unknown_code"_s}};
    QCOMPARE(api::warningLines(request),
             (QStringList{u"No online agent can handle this request."_s, u"unknown_code"_s}));
    request.warningTexts = QStringList{u"First."_s, u"Second {{."_s};
    QCOMPARE(api::warningLines(request), (QStringList{u"First."_s, u"Second {."_s}));
}

void TestRequestText::historyTextOmitsUnknownFacts()
{
    api::AccessRequest request{.requesterName = u"Sven %1"_s};
    const auto text = [&] {
        return api::historyText(request, [](core::Timestamp) { return u"3 days ago"_s; });
    };
    QCOMPARE(text(), QString());
    request.history.emplace();
    QCOMPARE(text(), QString());
    request.history->isFirstForProject = true;
    QCOMPARE(text(), u"This is Sven %1's first request in this project."_s);
    request.history->lastChangeAt.emplace();
    request.history->lastChangeBy = u"Marta"_s;
    QCOMPARE(text(), u"This is Sven %1's first request in this project. Secret last updated "
                     u"through Secret Broker 3 days ago by Marta."_s);
}

void TestRequestText::requestUrlIsEmptyWithoutPublicUrl()
{
    const QString id = u"3f2504e0-4f89-41d3-9a0c-0305e82c3301"_s;
    QCOMPARE(api::requestUrl({}, QUuid(id)), QString());
    QCOMPARE(api::requestUrl(u"https://a.example"_s, QUuid(id)),
             u"https://a.example/requests/"_s + id);
}

QTEST_APPLESS_MAIN(TestRequestText)
#include "tst_request_text.moc"
