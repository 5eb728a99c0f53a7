// The browser's part in keeping an old change, file or rule from overriding a newer one.
#include "tests/web/set_fixture.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestWebNewerValues : public QObject, test::SetFixture
{
    Q_OBJECT

    /// Has a colleague change the secret's password.
    void rotate(const QString &ref)
    {
        const QString id =
            m_fixture->submit(u"admin"_s, ref, QJsonObject{{u"PASSWORD"_s, u"rotated-9931"_s}});
        m_fixture->post(id, u"approve"_s, u"carla"_s);
        QTRY_COMPARE(
            broker().value("SELECT status FROM access_requests WHERE id = '" + id.toUtf8() + "'"),
            u"executed"_s);
    }

    void reveal(const QString &ref)
    {
        const QString id = m_fixture->submit(u"developer"_s, ref, QJsonArray{u"PASSWORD"_s});
        m_fixture->post(id, u"approve"_s, u"carla"_s);
        QTRY_COMPARE(broker().statusOf(id), u"executed"_s);
        const QString wrap =
            broker().value("SELECT id FROM secret_wraps WHERE request_id = '" + id.toUtf8() + "'");
        m_fixture->post(id, u"wraps/%1/consume"_s.arg(wrap), u"developer"_s);
    }

    static void paste(test::Visitor &person)
    {
        person.press(u"Paste .env…"_s);
        person.type(u"Lines"_s, u"PASSWORD=tulip-4711\nLOG_LEVEL=debug"_s);
        person.press(u"Add keys"_s);
    }

    /// Makes the server fail a change that has a newer value, because the decision doesn't say that
    /// the approver saw its warning.
    static void dropToken(test::Visitor &person)
    {
        person.browser.evaluate(uR"(
            const real = fetch;
            window.fetch = (url, options) => real(url, url.pathname.endsWith('/decisions')
                ? {...options, body: JSON.stringify({...JSON.parse(options.body), seen: undefined})} : options);)"_s);
    }

    QString linkTo(const QString &ref)
    {
        return u"&secret="_s +
               broker().value("SELECT id FROM secrets WHERE secret_ref = '" + ref.toUtf8() + "'");
    }

    int pendingCount() { return broker().count("access_requests WHERE status = 'pending'"); }

private Q_SLOTS:

    void initTestCase() { start(); }

    void init() { reset(); }

    void cleanupTestCase() { stop(); }

    void outdatedImportMustBeConfirmed()
    {
        const QString ref = addSecrets(u"shop/staging/import-"_s, 1).front();
        reveal(ref);
        rotate(ref);
        test::Visitor &person = visit(u"/new?justification=j"_s + linkTo(ref), u"developer"_s);
        paste(person);
        person.press(u"Create request"_s);
        person.see(u"Overwrite newer values?"_s);
        person.expect(
            u"front.innerText.includes('PASSWORD') && !/LOG_LEVEL|{time/.test(front.innerText)"_s);
        person.checkLayout(u"outdated-import"_s);
        person.press(u"Go back"_s);
        QCOMPARE(pendingCount(), 0);
        person.press(u"Create request"_s);
        person.press(u"Overwrite"_s);
        person.see(u"Withdraw…"_s);
        QCOMPARE(pendingCount(), 1);
    }

    void typedValueIsNotTreatedAsAnImport()
    {
        const QString ref = addSecrets(u"shop/staging/typed-"_s, 1).front();
        reveal(ref);
        rotate(ref);
        test::Visitor &person = visit(u"/new?justification=j"_s + linkTo(ref), u"developer"_s);
        person.press(u"Paste .env…"_s);
        person.type(u"Lines"_s, u"LOG_LEVEL=debug\nPASSWORD=tulip-4711"_s);
        person.press(u"Add keys"_s);
        person.type(u"Value"_s, u"typed-5512"_s);
        person.press(u"Create request"_s);
        person.see(u"Withdraw…"_s);
    }

    void outdatedImportStopsEveryRequestOfTheForm()
    {
        const QStringList refs = addSecrets(u"shop/staging/several-"_s, 2);
        reveal(refs[1]);
        rotate(refs[1]);
        test::Visitor &person = visit(
            u"/new?%1&key=PASSWORD%2"_s.arg(linkTo(refs[0]), linkTo(refs[1])), u"developer"_s);
        person.type(u"Reason"_s, u"OPS-870"_s);
        person.expect(uR"((all('[name=value]')[0].value = 'own-4417',
            all('[name=value]')[0].dispatchEvent(new Event('input', {bubbles: true}))))"_s);
        paste(person);
        person.press(u"Decide together"_s);
        person.press(u"Create 2 requests"_s);
        person.see(refs[1] + u": Someone else"_s);
        QCOMPARE(pendingCount(), 0);
        person.press(u"Overwrite"_s);
        person.see(u"You created 2 requests."_s);
    }

    void lastApproverSeesNewWarningOfApprovedMember()
    {
        const QStringList refs = addSecrets(u"shop/prod/member-"_s, 2);
        const QStringList ids = m_fixture->submitSet(refs, oneValue);
        m_fixture->post(ids[0], u"approve"_s, u"carla"_s);
        test::Visitor &person = visit(u"/requests/"_s + ids[1]);
        person.press(u"Approve set…"_s);
        person.expect(u"front.matches('.settled') && !front.querySelector('[aria-busy=true]')"_s);
        rotate(refs[0]);
        person.press(u"Approve 1 request"_s);
        person.see(u"This set has a new warning."_s);
        person.expect(
            u"all('.remark.bad').some((each) => each.innerText.includes('%1'))"_s.arg(refs[0]));
        person.checkLayout(u"set-newer-value"_s);
        QCOMPARE(broker().statusOf(ids[1]), u"pending"_s);
        person.press(u"Approve 1 request"_s);
        person.see(u"2 of 2 secrets were written."_s);
    }

    void failedVoteIsShownAsAFailure()
    {
        const QString ref = addSecrets(u"shop/prod/single-"_s, 1).front();
        const QString id = m_fixture->submit(u"developer"_s, ref, oneValue);
        rotate(ref);
        test::Visitor &person = visit(u"/requests/"_s + id);
        dropToken(person);
        person.press(u"Approve…"_s);
        person.press(u"Approve"_s);
        person.expect(u"all('.note.bad').some((each) => each.innerText.startsWith('Failed: '))"_s);
        person.checkLayout(u"failed-vote"_s);
    }

    void failureAmongSimilarRequestsIsCounted()
    {
        const QStringList refs = addSecrets(u"shop/staging/similar-"_s, 2);
        QStringList ids;
        for (const QString &ref : refs)
            ids.append(m_fixture->submit(u"developer"_s, ref, oneValue));
        test::Visitor &person = visit(u"/requests/"_s + ids[0]);
        dropToken(person);
        person.press(u"Approve all…"_s);
        person.expect(u"front.matches('.settled') && !front.querySelector('[aria-busy=true]')"_s);
        rotate(refs[0]);
        person.press(u"Approve 2 requests"_s);
        person.expect(
            u"all('.note.bad').some((each) => each.innerText === 'You approved 2 requests, but 1 failed.')"_s);
        person.checkLayout(u"failed-similar"_s);
    }

    void requesterCanCorrectARequestWhoseRuleIsStricter()
    {
        const QString ref = addSecrets(u"shop/prod/stricter-"_s, 1).front();
        const QString id = m_fixture->submit(u"developer"_s, ref, oneValue);
        broker().sql("UPDATE workflow_definitions SET min_approvers = 2");
        test::Visitor &person = visit(u"/requests/"_s + id, u"developer"_s);
        person.expect(u"all('.remark.bad').some((each) => each.innerText.includes('stricter'))"_s);
        person.checkLayout(u"stricter-rule"_s);
        person.press(u"Correct…"_s);
        person.see(u"Provider and store"_s);
        person.expect(u"!document.querySelector('[name=project], [name=environment]')"_s);
        person.checkLayout(u"correction"_s);
        person.press(u"Submit correction"_s);
        person.see(u"Show original request"_s);
        person.expect(u"all('.remark.bad').length === 0"_s);
    }
};

QTEST_GUILESS_MAIN(TestWebNewerValues)
#include "tst_web_newer_values.moc"
