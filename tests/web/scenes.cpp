#include "tests/web/scenes.h"

#include "tests/architecture/source_tree.h"
#include "tests/support/broker/executed_change.h"

#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

namespace sb::test {

using namespace Qt::StringLiterals;

void replyAndPostpone(Visitor &person, BrokerFixture &broker, const QString &id)
{
    person.see(u"Withdraw…"_s);
    QCOMPARE(broker
                 .post(u"/api/v1/requests/%1/comments"_s.arg(id), u"approver"_s,
                       R"({"text":"<b>During</b> the sale?"})")
                 .status,
             201);
    person.see(u"<b>During</b> the sale?"_s);
    person.press(u"Comment…"_s);
    person.type(u"Comment"_s, u"I will move it."_s);
    person.checkLayout(u"comment"_s);
    person.press(u"Add comment"_s);
    person.expect(u"document.querySelectorAll('.thread .prose').length === 2"_s);
    person.checkLayout(u"comments"_s);
    person.press(u"Correct…"_s);
    person.press(u"Schedule and due date"_s);
    person.see(u"Not before"_s);
    const auto enter = [&](int days) {
        person.browser.evaluate(
            u"document.querySelector('[name=not-before]').value = '%1T22:00'"_s.arg(
                QDate::currentDate().addDays(days).toString(Qt::ISODate)));
        person.press(u"Submit correction"_s);
    };
    enter(-1);
    person.see(u"This time is in the past."_s);
    enter(1);
    person.see(u"Show original request"_s);
    QCOMPARE(broker
                 .value("SELECT extract(epoch FROM not_before)::bigint FROM access_requests WHERE "
                        "status = 'pending'")
                 .toLongLong(),
             QDateTime(QDate::currentDate().addDays(1), {22, 0}).toSecsSinceEpoch());
    broker.approve(broker.value("SELECT id FROM access_requests WHERE status = 'pending'"));
    person.see(u"1 value will be written on "_s);
    person.expect(u"/1 value will be written on "
                  u"[^{]*(10|22):00/.test(document.querySelector('p.note').innerText)"_s);
    person.checkLayout(u"later"_s);
    person.press(u"Withdraw…"_s);
    person.press(u"Withdraw"_s);
    person.see(u"Withdrawn by "_s);
}

void askForHoursAndRevealAgain(Visitor &person, BrokerFixture &broker)
{
    person.see(u"The workflow allows only one reveal."_s);
    broker.sql("UPDATE workflow_definitions SET max_access_seconds = 28800");
    person.browser.evaluate(u"location.reload()"_s);
    person.see(u"The workflow allows up to 8 hours."_s);
    person.expect(u"front.querySelector('[name=access]').lastChild.value === '28800'"_s);
    // The limit sinks while the form is open. A preview that still runs would bring the new limit.
    person.expect(u"!front.querySelector('[aria-busy=true]')"_s);
    broker.sql("UPDATE workflow_definitions SET max_access_seconds = 14400");
    const auto askFor = [&](int hours) {
        person.select(u"Access"_s, u"%1 hours from the first reveal"_s.arg(hours));
        person.press(u"Create request"_s);
    };
    askFor(8);
    person.see(u"allows access for up to 4 hours"_s);
    person.checkLayout(u"access-form"_s);
    askFor(2);
    person.see(u"Access for 2 hours, starting at the first reveal."_s);
    broker.approve(broker.value("SELECT id FROM access_requests WHERE status = 'pending'"));
    const QString count = u"document.querySelector('[data-key=Mine] .count')"_s;
    person.expect(count + u"?.textContent === '1'"_s);
    person.press(u"Reveal PASSWORD"_s);
    person.expect(u'!' + count);
    // This line moves the buttons when it appears.
    person.see(u"Access ends in "_s);
    // The value can be revealed again, so nothing is lost.
    person.expect(u"dispatchEvent(new Event('beforeunload', {cancelable: true}))"_s);
    person.press(u"Copy PASSWORD"_s);
    person.see(u"Copied."_s);
    person.checkLayout(u"access-running"_s);
    person.press(u"Mine"_s);
    person.expect(
        u"/Active access\\s+Read 1 key shop.prod.db[^]*Access ends in /.test(front.innerText)"_s);
    person.checkLayout(u"access-list"_s);
    person.browser.evaluate(u"history.back()"_s);
    person.press(u"Reveal again"_s);
    person.see(u"Show original access request"_s);
    person.see(u", and read them again as long as access lasts."_s);
    person.press(u"End access…"_s);
    person.checkLayout(u"access-end"_s);
    person.press(u"End access"_s);
    person.see(u". Ended."_s);
    person.expect(u"all('.values li').length > 0 && all('.values button').length === 0"_s);
    QCOMPARE(broker.count("secret_wraps w JOIN access_requests r ON r.id = w.request_id WHERE "
                          "r.access_request_id IS NOT NULL AND w.shredded_at IS NOT NULL"),
             1);
    broker.sql("UPDATE workflow_definitions SET max_access_seconds = 0");
}

void removeAndUndo(Visitor &person, BrokerFixture &broker)
{
    const auto newest = [&] {
        return broker.value("SELECT id FROM access_requests ORDER BY created_at DESC LIMIT 1");
    };
    person.press(u"Correct…"_s);
    person.select(u"Value source"_s, u"Remove"_s);
    person.see(u"This key and its value will be removed"_s);
    person.checkLayout(u"removal-form"_s);
    person.press(u"Submit correction"_s);
    person.see(u"wants to remove 1 key"_s);
    person.checkLayout(u"removal"_s);
    const QString change = newest();
    executeInVault(broker, change);
    changeBehindTheServer(broker, change);
    person.browser.evaluate(u"location.reload()"_s);
    person.see(u"An agent removed 1 key."_s);
    person.press(u"Undo…"_s);
    person.see(u"Someone has changed the secret since then."_s);
    person.type(u"Reason"_s, u"still in use"_s);
    person.checkLayout(u"undo-dialog"_s);
    person.browser.evaluate(uR"(
        const real = fetch;
        window.fetch = (url, options) => {
            if (url.href.endsWith('/undo') && options.body) window.sentUndo = JSON.parse(options.body);
            return real(url, options);
        };)"_s);
    person.press(u"Request undo"_s);
    person.see(u"wants to undo a change in"_s);
    person.expect(u"window.sentUndo?.overwrite_newer === true"_s);
    person.checkLayout(u"undo"_s);
    const QString first = newest();
    person.press(u"Correct…"_s);
    person.press(u"Submit correction"_s);
    person.see(u"Show original request"_s);
    person.see(u"Show original change"_s);
    QCOMPARE(broker.statusOf(first), u"cancelled"_s);
    person.press(u"Withdraw…"_s);
    person.press(u"Withdraw"_s);
    person.see(u"Withdrawn by "_s);
    broker.sql("DELETE FROM secrets WHERE provider_type = 'vault' AND version = '5'");
}

void useAndReviewEmergency(Visitor &person, BrokerFixture &broker, const QString &other,
                           const QString &listUrl)
{
    broker.sql("UPDATE sessions SET proven_at = now(); UPDATE access_requests SET "
               "emergency_role_name = 'on call', emergency_role_id = "
               "(SELECT id FROM roles WHERE name = CASE WHEN access_requests.id = '" +
               other.toUtf8() + "' THEN 'admin' ELSE 'approver' END) WHERE status = 'pending'");
    // A request can't be approved if its rule allows more than the current one.
    const auto allowEmergenciesFor = [&broker](const QByteArray &role) {
        broker.sql("UPDATE workflow_definitions SET emergency_role_id = "
                   "(SELECT id FROM roles WHERE name = '" +
                   role + "')");
    };
    allowEmergenciesFor("admin");
    QCOMPARE(broker
                 .post(u"/api/v1/requests/%1/emergency"_s.arg(other), u"admin"_s,
                       R"({"reason":"<b>No</b> mail leaves."})")
                 .status,
             200);
    allowEmergenciesFor("approver");
    person.browser.evaluate(u"location.reload()"_s);
    person.press(u"Emergency…"_s);
    person.type(u"Reason"_s, u"The shop is down."_s);
    person.checkLayout(u"emergency"_s);
    person.press(u"Approve without votes"_s);
    person.see(u"Review pending"_s);
    person.miss(u"Review…"_s);
    person.open(listUrl);
    person.see(u"emergency to review"_s);
    person.checkLayout(u"emergency-inbox"_s);
    person.open(listUrl + u"requests/"_s + other);
    person.see(u"<b>No</b> mail leaves."_s);
    person.expect(u"front.querySelector('.note.bad[role=status]')?.innerText.includes('has not "
                  u"been reviewed yet')"_s);
    person.expect(u"all('#page .good').length === 0"_s);
    person.checkLayout(u"emergency-request"_s);
    person.press(u"Review…"_s);
    person.expect(
        u"/Emergency.*admin.*<b>No<.b> mail leaves/s.test(all('.decision-details')[0].innerText)"_s);
    person.expect(u"all('.key-table th')[0].innerText === 'PASSWORD'"_s);
    person.type(u"Comment"_s, u"It was needed."_s);
    person.checkLayout(u"emergency-review"_s);
    person.press(u"Close review"_s);
    person.see(u"reviewed the emergency approval"_s);
    person.expect(u"!front.querySelector('.note.bad[role=status]')"_s);
}

static void askThroughALink(Visitor &person)
{
    person.select(u"Value source"_s, u"Ask"_s);
    person.type(u"Note"_s, u"The <b>live</b> certificate"_s);
    person.checkLayout(u"ask"_s);
    person.press(u"Create request"_s);
    person.see(u"Waiting for a value from someone with a link"_s);
    person.checkLayout(u"waits-for-value"_s);
    person.press(u"Create link…"_s);
    person.press(u"Create link"_s);
    person.see(u"It will not be shown again."_s);
    person.checkLayout(u"link"_s);
    const QString link =
        person.browser.evaluate(u"return document.querySelector('dialog textarea')?.value"_s)
            .toString();
    person.startAfresh();
    person.open(link);
    person.see(u"The <b>live</b> certificate"_s);
    person.miss(u"shop/"_s);
    person.type(u"Value"_s, u"-----BEGIN-----\nabc\n-----END-----\n"_s);
    person.checkLayout(u"enter-by-link"_s);
    person.press(u"Send value"_s);
    person.see(u"Value sent"_s);
    person.expect(u"location.hash === ''"_s);
    person.open(link);
    person.see(u"This link is not valid."_s);
}

/// Begins at the start page of carla, who asks back and declines.
static void askBackAndDecline(Visitor &person, WebFixture &fixture)
{
    BrokerFixture &broker = *fixture.broker;
    const QString read = fixture.submit(u"developer"_s, u"shop/prod/pay"_s, QJsonArray());
    broker.sql("UPDATE workflow_definitions SET max_access_seconds = 3600; "
               "UPDATE access_requests SET access_seconds = 3600 WHERE type = 'read'");
    broker.approve(read);
    const QJsonObject ask{{u"ask"_s, QJsonObject{{u"email"_s, u"carla@example.org"_s}}}};
    const QString id =
        fixture.submit(u"developer"_s, u"shop/prod/pay"_s, QJsonObject{{u"TAN"_s, ask}});
    const auto comment = [&](const QString &who) {
        return broker.post(u"/api/v1/requests/%1/comments"_s.arg(id), who, R"({"text":"?"})")
            .status;
    };
    for (const QString &who : {u"developer"_s, u"carla"_s, u"approver"_s})
        QCOMPARE(comment(who), 201);
    const QByteArray replyNotifications = "notification_outbox WHERE event = 'answered'";
    QCOMPARE(broker.count(replyNotifications), 0);
    QCOMPARE(comment(u"developer"_s), 201);
    QCOMPARE(broker.value("SELECT string_agg(channel, ' ') FROM " + replyNotifications),
             u"email:carla@example.org"_s);
    // Until the list reloads, its button still belongs to the previous key.
    person.see(u"asked you for the value of “TAN”"_s);
    person.press(u"Enter value…"_s);
    person.see(u"The requester has been granted timed access"_s);
    person.press(u"Cancel"_s);
    QCOMPARE(broker.post(u"/api/v1/requests/%1/cancel"_s.arg(read), u"developer"_s).status, 200);

    person.press(u"Decline…"_s);
    person.type(u"Reason"_s, u"Ask Bo"_s);
    person.checkLayout(u"decline"_s);
    person.press(u"Decline request"_s);
    person.see(u"You declined to enter “TAN”."_s);
    QCOMPARE(broker.statusOf(id), u"rejected"_s);
}

static void readWarningsOfARequest(Visitor &person, WebFixture &fixture, const Visit &visit)
{
    BrokerFixture &broker = *fixture.broker;
    person.startAfresh();
    visit(u"developer"_s,
          u"/new?ref=shop/staging/db&provider=file&key=K&justification=tulip-4711"_s);
    person.type(u"Value"_s, u"tulip-4711"_s);
    person.press(u"Create request"_s);
    person.expect(u"document.activeElement.name === 'justification' && document.activeElement"
                  u".closest('.field').innerText.includes('contains one of the new values')"_s);
    person.checkLayout(u"value-in-justification"_s);
    QCOMPARE(broker.count("access_requests WHERE justification = 'tulip-4711'"), 0);
    person.type(u"Reason"_s, u"OPS-812"_s);
    person.press(u"Create request"_s);
    person.see(u"1 approval is needed."_s);
    QVERIFY(!QTest::currentTestFailed());
    broker.approve(person.browser.evaluate(u"return location.pathname.slice(-36)"_s).toString());
    person.see(u"An agent wrote 1 value."_s);

    const QString held =
        fixture.submit(u"developer"_s, u"shop/staging/held"_s, QJsonObject{{u"K"_s, u"v"_s}});
    broker.sql("UPDATE users SET enabled = false WHERE email = 'developer@example.org'");
    broker.approve(held);
    person.startAfresh();
    visit(u"approver"_s, u"/requests/"_s + held);
    person.see(u"All required approvals have been received."_s);
    broker.sql("UPDATE users SET enabled = true WHERE email = 'developer@example.org'");
}

void askOthers(Visitor &person, WebFixture &fixture, const Visit &visit)
{
    visit(u"developer"_s, u"/new?ref=shop/prod/pay&provider=file&key=CERT&justification=new"_s);
    askThroughALink(person);
    BrokerFixture &broker = *fixture.broker;
    const QString id =
        broker.value("SELECT id FROM access_requests WHERE effective_ref = 'shop/prod/pay'");
    person.startAfresh();
    visit(u"approver"_s, u"/requests/"_s + id);
    person.see(u"Anyone with the link could have entered it"_s);
    person.checkLayout(u"value-from-link"_s);
    broker.approve(id);
    QTRY_COMPARE(fixture.secret(u"shop/prod/pay"_s)[u"CERT"].toString(),
                 u"-----BEGIN-----\nabc\n-----END-----\n"_s);

    // The mail leads to the start page, although developers begin at their secrets.
    broker.addUser(u"carla"_s, {u"developer"_s});
    const QJsonObject ask{{u"ask"_s, QJsonObject{{u"email"_s, u"carla@example.org"_s}}}};
    const QString second =
        fixture.submit(u"developer"_s, u"shop/prod/pay"_s, QJsonObject{{u"PIN"_s, ask}});
    QTRY_COMPARE(fixture.linkInMailTo("carla"), fixture.publicUrl + u'/');
    person.startAfresh();
    visit(u"carla"_s, u"/"_s);
    person.see(u"asked you for the value of “PIN” in shop/prod/pay, project “shop”"_s);
    person.checkLayout(u"wanted-values"_s);
    person.press(u"Enter value…"_s);
    person.type(u"Value"_s, u"4711"_s);
    person.checkLayout(u"enter-value"_s);
    person.press(u"Send value"_s);
    person.see(u"You entered a value for “PIN”."_s);
    broker.approve(second);
    QTRY_COMPARE(fixture.secret(u"shop/prod/pay"_s)[u"PIN"].toString(), u"4711"_s);
    askBackAndDecline(person, fixture);
    readWarningsOfARequest(person, fixture, visit);
}

void decideSimilar(Visitor &person, WebFixture &fixture, const Visit &visit)
{
    BrokerFixture &broker = *fixture.broker;
    const QJsonObject oneValue{{u"PASSWORD"_s, u"new"_s}};
    fixture.addSecrets({u"shop/staging/a"_s, u"shop/staging/b"_s, u"shop/staging/c"_s,
                        u"shop/staging/d"_s, u"shop/staging/e"_s, u"shop/staging/late"_s});
    QStringList ids;
    for (const char *ref : {"staging/a", "staging/b", "staging/c", "staging/d", "staging/e",
                            "staging/e", "prod/a", "prod/b"})
        ids.append(fixture.submit(u"developer"_s, u"shop/"_s + QLatin1StringView(ref), oneValue));
    visit(u"approver"_s, u"/"_s);
    person.see(u"Waiting 8"_s);
    person.see(u"2 to review individually"_s);
    person.expect(u"all('.row').length === 5 && all('.set').length === 1"_s);
    person.checkLayout(u"similar-list"_s);
    person.press(u"Approve 4…"_s);
    person.see(u"Approve 4 requests"_s);
    person.checkLayout(u"similar"_s);
    person.press(u"shop/staging/d"_s);
    ids.append(fixture.submit(u"developer"_s, u"shop/staging/late"_s, oneValue));
    QCOMPARE(broker.post(u"/api/v1/requests/%1/cancel"_s.arg(ids[1]), u"developer"_s).status, 200);
    person.press(u"Approve 3 requests"_s);
    person.see(u"Nothing was submitted."_s);
    person.expect(
        u"all('.listed').length === 1 && all('.listed')[0].innerText.includes('staging/b')"_s);
    person.checkLayout(u"similar-changed"_s);
    QCOMPARE(broker.statusOf(ids[0]), u"pending"_s);
    person.press(u"Approve 2 requests"_s);
    person.see(u"wants to change 2 secrets in shop/staging."_s);
    person.see(u"Decided\nSven Okafor"_s);
    person.press(u"Reject all…"_s);
    person.type(u"Reason"_s, u"not now"_s);
    person.press(u"Reject 2 requests"_s);
    person.see(u"You approved 2 requests and rejected 2 requests."_s);
    QCOMPARE(broker.statusOf(ids[3]) + broker.statusOf(ids[8]) + broker.statusOf(ids[4]),
             u"rejectedrejectedpending"_s);
}

void approveAndSeeFailure(Visitor &person, WebFixture &fixture, const Visit &visit)
{
    BrokerFixture &broker = *fixture.broker;
    broker.sql("UPDATE workflow_definitions SET min_approvers = 2");
    fixture.writeSecret(u"shop/staging/legacy"_s, "[]");
    QJsonObject manyKeys;
    for (char16_t letter = u'A'; letter <= u'Z'; ++letter)
        manyKeys.insert(QString(3, letter), u"v"_s);
    const QString id = fixture.submit(u"developer"_s, u"shop/staging/legacy"_s, manyKeys);
    visit(u"approver"_s, u"/requests/"_s + id);
    person.see(u"One more approval is needed after yours"_s);
    const QString readToTheEnd = u"(scroller.scrollTop = 9999, scroller.scrollTop > 300)"_s;
    person.expect(readToTheEnd);
    person.press(u"Approve…"_s);
    person.press(u"Approve"_s);
    person.see(u"1 more approval is needed."_s);
    person.expect(u"scroller.scrollTop === 0"_s);
    person.expect(readToTheEnd);
    QCOMPARE(broker.post(u"/api/v1/requests/%1/approve"_s.arg(id), u"admin"_s).status, 200);
    person.see(u"shop/staging/legacy Failed:"_s);
    person.checkLayout(u"failure-in-sight"_s);
    person.press(u"Back to inbox"_s);
    person.see(u"No requests are waiting for your decision."_s);
    person.press(u"Dismiss the notice about shop/staging/legacy"_s);
    person.miss(u"Failed:"_s);
}

void waitForAGroup(Visitor &person, WebFixture &fixture, const Visit &visit)
{
    BrokerFixture &broker = *fixture.broker;
    broker.sql("INSERT INTO roles (name, permissions) VALUES ('security', '[]');"
               "UPDATE workflow_definitions SET further_groups = (SELECT "
               "jsonb_build_array(jsonb_build_object("
               "'role_id', id, 'role_name', name, 'min_approvers', 1)) FROM roles WHERE name = "
               "'security')");
    const QString id =
        fixture.submit(u"developer"_s, u"shop/prod/db"_s, QJsonObject{{u"PASSWORD"_s, u"new"_s}});
    QCOMPARE(broker.post(u"/api/v1/requests/%1/approve"_s.arg(id), u"admin"_s).status, 200);
    visit(u"approver"_s, u"/"_s);
    person.see(u"1 of 2"_s);
    person.expect(
        u"all('.row [role=img]')[0].title === '1 of 2 approvals, waiting for “security”'"_s);
    person.checkLayout(u"groups-list"_s);
    person.press(u"shop/prod/db"_s);
    person.see(
        u"The request needs 1 approval from “security”, but nobody can approve for this role."_s);
    person.checkLayout(u"groups-nobody"_s);
    broker.addUser(u"sam"_s, {u"approver"_s, u"security"_s});
    person.open(fixture.directUrl + u"/requests/"_s + id);
    person.see(u"Can approve: sam"_s);
    person.see(u"admin (admin@example.org) approved"_s);
    person.checkLayout(u"groups"_s);
    person.press(u"Approve…"_s);
    person.see(u"Cancel"_s);
    person.see(u"Your role has enough approvals. 1 more approval is needed from “security”."_s);
}

void followLinks(Visitor &person, WebFixture &fixture, const Visit &visit)
{
    const QString links = u"https://a.example/OPS-1 HTTP://a.example:81/A_(b)?c=ü#d"_s;
    const QString text =
        u"(See https://a.example/OPS-1). “HTTP://a.example:81/A_(b)?c=ü#d”, <b>not</b>\n"
        "javascript:a() xhttp://a.example https://a.example@b.example/ https://\u0430.example/ "
        "https://a.example\\@b.example/ https://... https://a.example:99999 https://a.example/"_s +
        QChar(0x200b) + u'b';
    const QString id = fixture.submit(u"developer"_s, u"shop/staging/db"_s, QJsonArray(), text);
    QCOMPARE(fixture.broker
                 ->post(u"/api/v1/requests/%1/comments"_s.arg(id), u"developer"_s,
                        R"({"text":"Also https://b.example/2"})")
                 .status,
             201);
    visit(u"approver"_s, u"/requests/"_s + id);
    person.see(text);
    person.expect(uR"(all('.prose a').filter((link) => link.href === new URL(link.innerText).href &&
        link.target === '_blank' && link.relList.contains('noreferrer')).length === 3)"_s);
    person.expect(
        u"all('.prose *').map((link) => link.innerText).join(' ') === '%1 https://b.example/2'"_s
            .arg(links));
    person.checkLayout(u"links"_s);
}

void readEveryConfirmation(Visitor &person, WebFixture &fixture, const Visit &visit)
{
    BrokerFixture &broker = *fixture.broker;
    fixture.submit(u"developer"_s, u"shop/staging/read"_s, QJsonArray{u"PASSWORD"_s});
    const QString change = fixture.submit(
        u"developer"_s, u"shop/staging/change"_s,
        QJsonDocument::fromJson(R"({"OLD":{"remove":true},"API_KEY":{"ask":{"link":true}}})")
            .object());
    const Reply link = broker.post(u"/api/v1/requests/%1/links"_s.arg(change), u"developer"_s,
                                   R"({"key_name":"API_KEY"})");
    const QString token = link.object()["url"_L1].toString().section(u'#', 1);
    QVERIFY(broker
                .post(u"/api/v1/links/enter"_s, {},
                      R"({"value":"v","token":")" + token.toUtf8() + "\"}")
                .status < 300);
    broker.sql("UPDATE workflow_definitions SET max_access_seconds = 14400, emergency_role_id = "
               "(SELECT id FROM roles WHERE name = 'approver')");
    broker.sql("UPDATE access_requests SET emergency_role_name = 'approver', emergency_role_id = "
               "(SELECT id FROM roles WHERE name = 'approver'), max_access_seconds = 14400, "
               "access_seconds = CASE type WHEN 'read' THEN 14400 END WHERE status = 'pending'");
    const auto read = [&](const QString &button, const QStringList &texts, const QString &name) {
        person.press(button);
        person.see(u"Cancel"_s);
        for (const QString &text : texts)
            person.see(text);
        person.checkLayout(name);
        person.press(u"Cancel"_s);
    };
    const QStringList ofRead{u"Access for 4 hours"_s, u"any number of times"_s};
    const QStringList ofChange{u"OLD\nremove"_s, u"A value was entered through a link."_s};
    visit(u"approver"_s, u"/"_s);
    // Neither a read nor a removal shares a row.
    person.expect(u"all('.row').length === 2 && all('.set').length === 0"_s);
    for (const auto &[name, texts] :
         {std::pair(u"read"_s, ofRead), std::pair(u"change"_s, ofChange)}) {
        person.press(u"shop/staging/"_s + name);
        person.expect(u"all('.remark.warning').some((each) => each.innerText.includes('%1'))"_s.arg(
            texts.last()));
        read(u"Approve…"_s, texts, u"approve-"_s + name);
        read(u"Emergency…"_s, texts, u"emergency-"_s + name);
        // The tag and the warning.
        if (texts == ofRead)
            person.expect(
                u"document.querySelector('#page').innerText.match(/(for|lasts) 4 hours/g).length === 2"_s);
        person.press(u"Waiting"_s);
    }
}

static void correctWithTags(Visitor &person, BrokerFixture &broker, const QString &url)
{
    const Reply first = broker.post(
        u"/api/v1/requests/read"_s, u"developer"_s,
        R"({"target_provider_type":"aws-sm","target_secret_ref":"shop/db","justification":"j",
            "target_provider_config":{"tagFilter":{"team":"pay"}}})");
    person.open(url + u"/requests/"_s + first.object()["id"_L1].toString());
    person.press(u"Correct…"_s);
    person.see(u"must have the tag team=pay"_s);
    person.checkLayout(u"correction-tags"_s);
    person.press(u"Submit correction"_s);
    person.see(u"Show original request"_s);
    QCOMPARE(broker.count("access_requests WHERE corrects_id IS NOT NULL AND "
                          "target_provider_config #>> '{tagFilter,team}' = 'pay'"),
             1);
}

static void replaceWholeSecret(Visitor &person, BrokerFixture &broker, const QString &url)
{
    const QString choice = u"Replace the whole secret with the contents of the “value” key"_s;
    person.open(url + u"/new?ref=shop/key&provider=vault"_s);
    person.see(u"Reason"_s);
    person.expect(u"!front.querySelector('[name=whole]').checkVisibility()"_s);
    person.open(url + u"/new?ref=shop/key&provider=aws-sm&key=value&justification=j"_s);
    person.select(u"Value source"_s, u"Random"_s);
    person.press(choice);
    person.checkLayout(u"whole-secret"_s);
    person.press(u"Create request"_s);
    person.see(u"wants to replace all content"_s);
    person.press(u"Correct…"_s);
    person.press(u"Submit correction"_s);
    person.see(u"Show original request"_s);
    QCOMPARE(broker.count("access_requests WHERE target_provider_config ->> 'wholeValue' = 'true'"),
             2);
}

void correctWithAlphabetAndTags(Visitor &person, WebFixture &fixture, const Visit &visit)
{
    const QJsonObject digits{{u"length"_s, 8}, {u"alphabet"_s, u"0123456789"_s}};
    const QString id =
        fixture.submit(u"developer"_s, u"shop/staging/db"_s,
                       QJsonObject{{u"PIN"_s, QJsonObject{{u"generate"_s, digits}}}});
    visit(u"developer"_s, u"/requests/"_s + id);
    person.see(u"8 characters from “0123456789”"_s);
    person.press(u"Correct…"_s);
    person.see(u"characters from “0123456789”. No one sees the value."_s);
    person.press(u"Submit correction"_s);
    person.see(u"8 characters from “0123456789”"_s);
    person.open(fixture.directUrl + u"/new?ref=shop/prod/db&provider=vault&cluster=dev-1"_s);
    person.expect(u"front.querySelector('[name=cluster]').checkVisibility()"_s);
    correctWithTags(person, *fixture.broker, fixture.directUrl);
    replaceWholeSecret(person, *fixture.broker, fixture.directUrl);
}

void readEnvFiles(Visitor &person, const QString &url)
{
    person.open(url);
    const QJsonArray cases =
        QJsonDocument::fromJson(sourceText(u"tests/contract/env_cases.json"_s).toUtf8())[u"cases"]
            .toArray();
    QVERIFY(!cases.isEmpty());
    for (const QJsonValue expected : cases) {
        const QJsonValue read = person.browser.evaluate(uR"(
            return import('/web/env_text.js').then(({readEnv}) => readEnv(arguments[0])).then(({keys, unread}) => ({unread,
                values: Object.fromEntries(keys.filter(({fault}) => !fault).map(({key, value}) => [key, value])),
                refused: Object.fromEntries(keys.filter(({fault}) => fault).map(({key, fault}) => [key, fault]))})))"_s,
                                                        {expected[u"text"]});
        QCOMPARE(read[u"values"].toObject(), expected[u"values"].toObject());
        QCOMPARE(read[u"unread"].toArray(), expected[u"unread"].toArray());
        const QJsonObject refused = expected[u"refused"].toObject();
        QCOMPARE(read[u"refused"].toObject().keys(), refused.keys());
        for (const QString &key : refused.keys())
            QVERIFY2(read[u"refused"][key].toString().contains(refused[key].toString()),
                     qUtf8Printable(expected[u"name"].toString()));
    }
}

} // namespace sb::test
