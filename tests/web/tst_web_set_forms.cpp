// Creating sets in the browser: with the form, from a rejected set, and by undoing a written one.
#include "tests/web/played_store.h"
#include "tests/web/set_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestWebSetForms : public QObject, test::SetFixture
{
    Q_OBJECT

    /// Opens the form for these secrets, with a reason and a value for each.
    test::Visitor &fillForm(const QStringList &refs, const QString &reason)
    {
        QString link = u"/new?"_s;
        for (const QString &ref : refs)
            link += u"&secret=%1&key=PASSWORD"_s.arg(
                broker().value("SELECT id FROM secrets WHERE secret_ref = '" + ref.toUtf8() + "'"));
        test::Visitor &person = visit(link, u"developer"_s);
        person.type(u"Reason"_s, reason);
        person.expect(
            uR"(all('[name=value]').length === %1 && all('[name=value]').map((input, at) => {
            input.value = `own-${at}`;
            return input.dispatchEvent(new Event('input', {bubbles: true}));
        }))"_s.arg(refs.size()));
        return person;
    }

private Q_SLOTS:

    void initTestCase() { start(); }

    void init() { reset(); }

    void cleanupTestCase() { stop(); }

    void formChecksEverythingBeforeItSubmitsASet()
    {
        const QStringList refs = addSecrets(u"shop/prod/form-"_s, 3);
        test::Visitor &person = fillForm(refs, u"OPS-850"_s);
        const QByteArray made = "access_requests WHERE justification = 'OPS-850'";
        person.press(u"Decide together"_s);
        person.select(u"Value source"_s, u"Ask"_s);
        person.press(u"Create a set of 3"_s);
        person.see(u"Nothing was submitted. Fix or leave out shop/prod/form-3."_s);
        person.select(u"Value source"_s, u"Enter"_s);
        person.type(u"Value"_s, u"changeme"_s);
        person.checkLayout(u"set-form"_s);
        person.press(u"Create a set of 3"_s);
        person.see(u"shop/prod/form-3 PASSWORD: looks like a placeholder"_s);
        QCOMPARE(broker().count(made), 0);
        person.press(u"Send anyway"_s);
        person.see(u"Sven Okafor wants to change 3 secrets in shop/prod."_s);
        QCOMPARE(broker().count(made + " AND set_size = 3"), 3);
    }

    void secretsThatAreNotDueCanBeSelectedForASet()
    {
        const QStringList refs = addSecrets(u"shop/prod/picked-"_s, 3);
        test::Visitor &person = visit(u"/secrets"_s, u"developer"_s);
        person.press(u"Select "_s + refs[0]);
        person.see(u"Change 1 secret…"_s);
        person.type(u"Search by name or key"_s, u"picked"_s);
        person.expect(u"all('.row').length === 3"_s);
        person.press(u"Select "_s + refs[2]);
        person.checkLayout(u"set-selection"_s);
        person.press(u"Change 2 secrets…"_s);
        person.press(u"Decide together"_s);
        person.see(u"Create a set of 2"_s);
        person.expect(u"all('.part h2').map((each) => each.innerText.at(-1)).join() === '1,3'"_s);
    }

    void formWithdrawsTheSetIfASubmissionFails()
    {
        const QStringList refs = addSecrets(u"shop/prod/dropped-"_s, 3);
        test::Visitor &person = fillForm(refs, u"OPS-851"_s);
        const QByteArray made = "access_requests WHERE justification = 'OPS-851' AND status = ";
        person.browser.evaluate(uR"(window.intercept = (verb, body) =>
            verb === 'requests' && body.includes('dropped-3') || verb === 'cancel' && !window.mayCancel ? new Response('', {status: 502}) : undefined)"_s);
        person.press(u"Decide together"_s);
        person.press(u"Create a set of 3"_s);
        person.see(u"it could not be withdrawn"_s);
        QCOMPARE(broker().count(made + "'pending'"), 2);
        person.expect(u"window.mayCancel = true"_s);
        person.press(u"Create a set of 3"_s);
        person.see(u"The set was withdrawn, so nothing will be written."_s);
        QCOMPARE(broker().count(made + "'cancelled'"), 4);
        person.expect(u"delete window.intercept"_s);
        person.press(u"Create a set of 3"_s);
        person.see(u"wants to change 3 secrets"_s);
        QCOMPARE(broker().count(made + "'pending'"), 3);
    }

    void reasonWithAnyValueStopsEveryRequest()
    {
        const QStringList refs = addSecrets(u"shop/prod/reason-"_s, 2);
        test::Visitor &person = fillForm(refs, u"The vendor sent tulip-4711"_s);
        person.type(u"Value"_s, u"tulip-4711"_s);
        // The server refuses this key before it compares the value with the reason.
        person.type(u"Key"_s, QString(300, u'K'));
        person.press(u"Create 2 requests"_s);
        person.see(u"Nothing was submitted. Fix or leave out shop/prod/reason-2."_s);
        person.type(u"Key"_s, u"PASSWORD"_s);
        person.press(u"Create 2 requests"_s);
        person.expect(u"document.activeElement.name === 'justification' && document.activeElement"
                      u".closest('.field').innerText.includes('contains one of the new values')"_s);
        person.checkLayout(u"several-reason"_s);
        QCOMPARE(broker().count("access_requests WHERE justification LIKE '%tulip-4711'"), 0);
    }

    void formOffersNoSetAcrossEnvironments()
    {
        test::Visitor &person = fillForm(
            {u"shop/staging/db"_s, u"shop/staging/mailer"_s, u"shop/prod/db"_s}, u"OPS-852"_s);
        person.expect(u"all('[name=together]').length === 0"_s);
        person.press(u"Leave out shop/prod/db"_s);
        person.press(u"Leave out"_s);
        person.see(u"Decide together"_s);
    }

    void rejectedSetIsRequestedAgainAsASet()
    {
        const QStringList refs = addSecrets(u"shop/prod/again-"_s, 2);
        const QJsonObject random{{u"generate"_s, QJsonObject{{u"length"_s, 40}}}};
        const QStringList ids = m_fixture->submitSet(
            refs,
            QJsonObject{{u"TOKEN"_s, random}, {u"PASSWORD"_s, QJsonObject{{u"remove"_s, true}}}});
        m_fixture->post(ids[0], u"reject"_s, u"carla"_s, {{u"reason"_s, u"Not today"_s}});
        test::Visitor &person = visit(u"/requests/"_s + ids[1], u"developer"_s);
        person.see(u"Nothing was written."_s);
        person.expect(u"all('button').map((each) => each.innerText).filter((text) => "
                      u"text.endsWith('again')).join() === 'Request set again'"_s);
        person.press(u"Request set again"_s);
        person.expect(u"all('[name=kind]').map((kind) => kind.value).join() === "
                      u"'remove,random,remove,random'"_s);
        person.press(u"Create a set of 2"_s);
        person.see(u"Withdraw set…"_s);
        QCOMPARE(broker().count("access_requests WHERE status = 'pending' AND set_size = 2 AND "
                                "justification = 'OPS-840: release 4.2'"),
                 2);
    }

    void writtenSetIsUndoneAsANewSet()
    {
        const test::PlayedStore::Secret secret{{u"PASSWORD"_s}};
        test::PlayedStore store(broker(), u"pay"_s,
                                {{u"pay/a"_s, secret}, {u"pay/b"_s, secret}, {u"pay/c"_s, secret}});
        const QStringList ids = store.submitSet(
            u"developer"_s,
            {{u"pay/a"_s, oneValue}, {u"pay/b"_s, oneValue}, {u"pay/c"_s, oneValue}});
        for (const QString &id : ids)
            broker().approve(id);
        store.work();
        test::Visitor &person = visit(u"/requests/"_s + ids[0], u"developer"_s);
        person.see(u"Undo only pay:pay/a…"_s);
        person.checkLayout(u"set-written"_s);
        // The secret's history offers the whole set first, too.
        person.open(m_fixture->directUrl + u"/secrets/"_s + store.idOf(u"pay/a"_s));
        person.press(u"Undo…"_s);
        person.see(u"Request undo of 3 secrets"_s);
        person.checkLayout(u"set-undo-from-history"_s);
        person.press(u"Undo only pay:pay/a…"_s);
        person.see(u"The others in its set keep their current values."_s);
        person.type(u"Reason"_s, u"OPS-860"_s);
        person.checkLayout(u"set-undo-member"_s);
        person.press(u"Request undo"_s);
        person.see(u"wants to undo a change in"_s);
        QVERIFY(!QTest::currentTestFailed());
        broker().approve(
            broker().value("SELECT id FROM access_requests WHERE justification = 'OPS-860'"));
        store.work();

        person.press(u"Show original change"_s);
        person.press(u"Undo set…"_s);
        person.see(u"Can't undo pay:pay/a: It has already been undone."_s);
        person.type(u"Reason"_s, u"OPS-861"_s);
        person.checkLayout(u"set-undo"_s);
        person.press(u"Request undo of 2 secrets"_s);
        person.see(u"Withdraw set…"_s);
        QCOMPARE(broker().count("access_requests WHERE justification = 'OPS-861' AND set_size = 2 "
                                "AND status = 'pending' AND undoes_id IS NOT NULL"),
                 2);
    }
};

QTEST_GUILESS_MAIN(TestWebSetForms)
#include "tst_web_set_forms.moc"
