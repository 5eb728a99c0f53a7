// The form for one request, the page that a link opens, and the tab around them.
#include "tests/web/set_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestWebForms : public QObject, test::SetFixture
{
    Q_OBJECT

    QString askThroughALink(const QString &ref)
    {
        const QJsonObject ask{{u"ask"_s, QJsonObject{{u"link"_s, true}}}};
        return m_fixture->submit(u"developer"_s, ref, QJsonObject{{u"PIN"_s, ask}});
    }

    QString linkFor(const QString &id)
    {
        const test::Reply reply = broker().post(u"/api/v1/requests/%1/links"_s.arg(id),
                                                u"developer"_s, R"({"key_name":"PIN"})");
        return reply.object()["url"_L1].toString();
    }

private Q_SLOTS:

    void initTestCase() { start(); }

    void init() { reset(); }

    void cleanupTestCase() { stop(); }

    void valueFieldOfAnExistingKeyIsWideAndGrowsWithItsLines()
    {
        test::Visitor &person = visit(u"/new?ref=shop/staging/db&key=PASSWORD"_s, u"developer"_s);
        person.expect(u"all('.key-rows .tag').length === 1"_s);
        person.type(u"Value"_s, u"first\nsecond"_s);
        person.checkLayout(u"value-lines"_s);
        for (const int width : {1366, 1024, 768}) {
            person.setScreen(width, 768);
            person.expect(
                u"all('[name=value]').every((each) => each.offsetWidth >= 260 && each.scrollHeight <= each.clientHeight)"_s);
        }
    }

    void goingBackFromAValueCheckMarksTheFieldsAndFocusesTheFirst()
    {
        test::Visitor &person =
            visit(u"/new?ref=shop/staging/db&justification=j"_s, u"developer"_s);
        person.press(u"Paste .env…"_s);
        person.type(u"Lines"_s, u"A=tulip-4711\nB=changeme\nC='rose '"_s);
        person.press(u"Add keys"_s);
        person.press(u"Create request"_s);
        person.press(u"Go back"_s);
        person.expect(u"document.activeElement.value === 'changeme'"_s);
        person.expect(
            u"all('[aria-invalid=true]').map((each) => each.value).join() === 'changeme,rose '"_s);
        person.see(u"B: looks like a placeholder"_s);
        person.checkLayout(u"value-marked"_s);
    }

    void unclosedQuoteIsReportedAndKeepsTheKeysBelow()
    {
        test::Visitor &person =
            visit(u"/new?ref=shop/staging/db&justification=j"_s, u"developer"_s);
        person.press(u"Paste .env…"_s);
        person.type(u"Lines"_s, u"A=\"abc\nB=\"def\"\nC=1"_s);
        person.press(u"Add keys"_s);
        person.see(u"Line 1: The closing quote is missing"_s);
        person.expect(u"all('[name=key]').map((each) => each.value).join() === 'A,B,C'"_s);
        person.press(u"Create request"_s);
        person.see(u"The key “A” has no value."_s);
    }

    void correctionWarnsThatLinksWillStopWorking()
    {
        const QString warning = u"Any links you have already sent will stop working."_s;
        const QString plain = m_fixture->submit(u"developer"_s, u"shop/staging/mailer"_s, oneValue);
        test::Visitor &person = visit(u"/requests/"_s + plain, u"developer"_s);
        person.press(u"Correct…"_s);
        person.see(u"Submit correction"_s);
        person.miss(warning);

        const QString id = askThroughALink(u"shop/staging/db"_s);
        const QString link = linkFor(id);
        person.open(m_fixture->directUrl + u"/requests/"_s + id);
        person.press(u"Correct…"_s);
        person.see(warning);
        person.checkLayout(u"correction-with-link"_s);
        person.press(u"Submit correction"_s);
        person.see(u"Show original request"_s);
        person.open(link);
        person.see(u"This link is not valid."_s);
    }

    void linkPageSaysThatALostAttemptMayHaveWorked()
    {
        test::Visitor &person = visit(u"/"_s);
        person.open(linkFor(askThroughALink(u"shop/staging/db"_s)));
        person.type(u"Value"_s, u"tulip-4711"_s);
        person.browser.evaluate(uR"(
            const real = fetch;
            window.fetch = async (url, options) => {
                window.fetch = real;
                await real(url, options);
                throw new TypeError();
            };)"_s);
        person.press(u"Send value"_s);
        person.see(u"The server is not responding."_s);
        person.press(u"Send value"_s);
        person.see(u"Your earlier attempt may have worked"_s);
        person.checkLayout(u"link-lost-response"_s);
    }

    void iconLoadsAfterNavigatingToADeeperPath()
    {
        test::Visitor &person = visit(u"/secrets"_s, u"developer"_s);
        person.press(u"shop/prod/db"_s);
        person.see(u"History"_s);
        person.expect(
            u"(await fetch(new URL(document.querySelector('link[rel=icon]').href), {})).ok"_s);
    }
};

QTEST_GUILESS_MAIN(TestWebForms)
#include "tst_web_forms.moc"
