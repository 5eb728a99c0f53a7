// The pages offer nothing for a locked secret that needs a signature or shows a value. They only
// look at whether a request has an order, so these requests get one in the database.
#include "shared/lock/ssh_signature.h"
#include "tests/web/visitor.h"
#include "tests/web/web_fixture.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;

namespace {

const QString enterKey = u"\uE007"_s;
const QJsonObject oneValue{{u"PASSWORD"_s, u"new"_s}};

/// True if the page has no button or link with such a label.
QString offersNone(const QString &labels)
{
    return u"![...document.querySelectorAll('button, a.button')]"
           ".some((each) => /^(%1)/.test(each.textContent) && each.getClientRects().length > 0)"_s
               .arg(labels);
}

} // namespace

class TestWebLocked : public QObject
{
    Q_OBJECT

    BrokerFixture &broker() { return *m_fixture->broker; }

    test::Visitor &visit(const QString &name, const QString &path)
    {
        test::Visitor &person = *m_person;
        person.startAfresh();
        person.setScreen(1366, 768);
        person.open(m_fixture->directUrl + path);
        person.press(u"Sign in with a password"_s);
        person.type(u"Email address"_s, name + u"@example.org"_s);
        person.type(u"Password"_s, QString::fromUtf8(BrokerFixture::password));
        person.pressKey(enterKey);
        person.see(u"Account"_s);
        return person;
    }

    QString locked(const QString &ref, const QJsonValue &keys, bool isExecuted = false)
    {
        QString id = m_fixture->submit(u"developer"_s, ref, keys);
        if (isExecuted) {
            broker().approve(id);
            if (!test::waitUntil([&] { return broker().statusOf(id) == "executed"_L1; }))
                qFatal("the request is not executed");
        }
        broker().sql("UPDATE access_requests SET order_text = 'signed' WHERE id = '" + id.toUtf8() +
                     "'");
        return id;
    }

    std::unique_ptr<test::WebFixture> m_fixture;
    std::unique_ptr<test::Visitor> m_person;

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<test::WebFixture>();
        m_person = std::make_unique<test::Visitor>();
        broker().sql("UPDATE workflow_definitions SET emergency_role_id = "
                     "(SELECT id FROM roles WHERE name = 'approver')");
    }

    void cleanupTestCase()
    {
        m_person.reset();
        m_fixture.reset();
    }

    void approverCanCommentAndRejectButNotApprove()
    {
        const QString id = locked(u"shop/staging/db"_s, oneValue);
        locked(u"shop/staging/mailer"_s, oneValue);
        test::Visitor &person = visit(u"approver"_s, u"/requests/"_s + id);
        person.see(u"use sbctl or the console to approve it."_s);
        person.expect(u"document.querySelectorAll('#inbox a.row').length === 2"_s);
        person.see(u"Locked"_s);
        person.expect(offersNone(u"Approve|Emergency|Reject all"_s));
        person.checkLayout(u"locked-request"_s);
        person.pressKey(u"a"_s);
        person.pressKey(u"c"_s);
        person.see(u"Comment on this request"_s);
        person.type(u"Comment"_s, u"Why now?"_s);
        person.press(u"Add comment"_s);
        person.see(u"Marta Lindqvist (approver@example.org) commented"_s);
        person.press(u"Reject…"_s);
        person.type(u"Reason"_s, u"Not today"_s);
        person.press(u"Reject"_s);
        QTRY_COMPARE(broker().statusOf(id), u"rejected"_s);
    }

    void requesterCanWithdrawButNotCorrectRevealOrUndo()
    {
        const QString id = locked(u"shop/staging/db"_s, oneValue);
        test::Visitor &person = visit(u"developer"_s, u"/requests/"_s + id);
        person.see(u"use sbctl or the console to correct it"_s);
        person.expect(offersNone(u"Correct"_s));
        person.press(u"Withdraw…"_s);
        person.press(u"Withdraw"_s);
        QTRY_COMPARE(broker().statusOf(id), u"cancelled"_s);

        const QString read = locked(u"shop/prod/db"_s, QJsonArray{u"PASSWORD"_s}, true);
        person.open(m_fixture->directUrl + u"/requests/"_s + read);
        person.see(u"can reveal the values with sbctl or the console"_s);
        person.expect(offersNone(u"Reveal"_s));
        person.checkLayout(u"locked-read"_s);

        const QString change = locked(u"shop/prod/db"_s, oneValue, true);
        person.open(m_fixture->directUrl + u"/requests/"_s + change);
        person.see(u"Only the requester's machine can verify that."_s);
        person.expect(u"!document.querySelector('main .note.good, main .title .tag.good')"_s);
        person.expect(offersNone(u"Undo|Request again"_s));
        person.checkLayout(u"locked-executed"_s);
    }

    void secretAndFormShowTheLock()
    {
        const lock::SshKey key{.point = QByteArray(32, 'k')};
        const QString file = uR"({"agent":"B6N8vBQgk8i3VdwbEOhstCY3StFqqFPtC9/AsrhtHHw=",
            "people":{"a@example.org":["%1"]},
            "places":[{"provider_type":"file","cluster_name":"eu-1","secret_ref_prefix":"shop/prod/",
                       "request":["a@example.org"],"approvals":0}]})"_s.arg(lock::toText(key));
        const auto agent = broker().mintAgent(R"({"cluster":"eu-1"})");
        const test::Reply reported =
            broker().asAgent(agent, "PUT", u"/lock"_s, R"({"lock":)" + file.toUtf8() + '}');
        QVERIFY2(reported.status == 204, reported.body.constData());
        broker().sql(R"(UPDATE agents SET abilities = '["orders"]' WHERE id = ')" +
                     agent.id.toUtf8() + "'");
        const QString id =
            broker().value("SELECT id FROM secrets WHERE secret_ref = 'shop/prod/db'");
        test::Visitor &person = visit(u"developer"_s, u"/secrets/"_s + id);
        person.see(u"This secret is locked."_s);
        person.expect(offersNone(u"Change$|Rotate|Read$|Undo"_s));
        person.checkLayout(u"locked-secret"_s);

        person.open(m_fixture->directUrl + u"/new?action=rotate&key=PASSWORD&secret="_s + id);
        person.see(u"Don't enter values here."_s);
        person.expect(offersNone(u"Add key"_s));
        person.checkLayout(u"locked-form"_s);
        person.type(u"Reason"_s, u"Rotation"_s);
        person.press(u"Create request"_s);
        person.expect(u"document.querySelector('[aria-invalid=true]') !== null"_s);
        QCOMPARE(
            broker().count("audit_events WHERE action = 'request.submit' AND status <> 'success'"),
            0);

        const QString several = m_fixture->directUrl +
                                u"/new?secret=%1&key=PASSWORD&secret=%2&key=PASSWORD"_s.arg(
                                    id, broker().value("SELECT id FROM secrets WHERE secret_ref = "
                                                       "'shop/staging/db'"));
        person.open(several);
        person.see(u"shop/prod/db was skipped. This secret is locked."_s);
        person.see(u"Create 1 request"_s);
        person.expect(u"!front.querySelector('[aria-busy=true]')"_s);

        // The lock grows while the form is open.
        const QByteArray wider = file.toUtf8().replace("shop/prod/", "shop/");
        QCOMPARE(broker().asAgent(agent, "PUT", u"/lock"_s, R"({"lock":)" + wider + '}').status,
                 204);
        person.type(u"Key"_s, u"PIN"_s);
        person.see(u"Skipped. This secret is locked."_s);
        person.expect(offersNone(u"Add key|Create \\d"_s));
    }
};

QTEST_GUILESS_MAIN(TestWebLocked)
#include "tst_web_locked.moc"
