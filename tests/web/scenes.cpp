#include "tests/web/scenes.h"

#include "tests/support/executed_change.h"

#include <QDateTime>
#include <QTest>

namespace sb::test {

using namespace Qt::StringLiterals;

void answerAndPostpone(Visitor &person, BrokerBench &broker, const QString &id)
{
    person.see(u"Comments"_s);
    QCOMPARE(broker
                 .post(u"/api/v1/requests/%1/comments"_s.arg(id), u"approver"_s,
                       R"({"text":"<b>During</b> the sale?"})")
                 .status,
             201);
    person.see(u"<b>During</b> the sale?"_s);
    person.press(u"Comment…"_s);
    person.type(u"Comment"_s, u"I will move it."_s);
    person.look(u"comment"_s);
    person.press(u"Add comment"_s);
    person.expect(u"document.querySelectorAll('.comments li').length === 2"_s);
    person.look(u"comments"_s);
    person.press(u"Correct…"_s);
    person.see(u"Not before"_s);
    const auto enter = [&](int days) {
        person.browser.evaluate(
            u"document.querySelector('[name=not-before]').value = '%1T22:00'"_s.arg(
                QDate::currentDate().addDays(days).toString(Qt::ISODate)));
        person.press(u"Correct request"_s);
    };
    enter(-1);
    person.see(u"This time has passed."_s);
    enter(1);
    person.see(u"Show the request that this corrects"_s);
    QCOMPARE(broker
                 .value("SELECT extract(epoch FROM not_before)::bigint FROM access_requests WHERE "
                        "status = 'pending'")
                 .toLongLong(),
             QDateTime(QDate::currentDate().addDays(1), {22, 0}).toSecsSinceEpoch());
    broker.approve(broker.value("SELECT id FROM access_requests WHERE status = 'pending'"));
    person.see(u"An agent writes 1 value to “prod” on "_s);
    person.look(u"later"_s);
    person.press(u"Withdraw…"_s);
    person.press(u"Withdraw"_s);
    person.see(u"The request was withdrawn."_s);
}

void askForHoursAndRevealAgain(Visitor &person, BrokerBench &broker)
{
    broker.sql("UPDATE workflow_definitions SET max_access_seconds = 14400");
    person.see(u"The workflow sets the limit."_s);
    const auto askFor = [&](int seconds) {
        person.browser.evaluate(
            u"document.querySelector('[name=access]').value = '%1'"_s.arg(seconds));
        person.press(u"Create request"_s);
    };
    askFor(28'800);
    person.see(u"at most 4 hours"_s);
    person.look(u"access-form"_s);
    askFor(7'200);
    person.see(u"Access for 2 hours, from the first reveal."_s);
    broker.approve(broker.value("SELECT id FROM access_requests WHERE status = 'pending'"));
    person.press(u"Reveal PASSWORD"_s);
    person.press(u"Copy PASSWORD"_s);
    person.see(u"Access ends in "_s);
    person.look(u"access-running"_s);
    person.press(u"Reveal again"_s);
    person.see(u"Show the first request of this access"_s);
    person.see(u"You can reveal the values for "_s);
    person.press(u"End access…"_s);
    person.look(u"access-end"_s);
    person.press(u"End access"_s);
    person.see(u"It has ended."_s);
    QCOMPARE(broker.count("secret_wraps w JOIN access_requests r ON r.id = w.request_id WHERE "
                          "r.access_request_id IS NOT NULL AND w.shredded_at IS NOT NULL"),
             1);
    broker.sql("UPDATE workflow_definitions SET max_access_seconds = 0");
}

void removeAndUndo(Visitor &person, BrokerBench &broker)
{
    const auto newest = [&] {
        return broker.value("SELECT id FROM access_requests ORDER BY created_at DESC LIMIT 1");
    };
    person.press(u"Correct…"_s);
    person.see(u"Remove from secret"_s);
    person.browser.evaluate(u"document.querySelector('[name=remove]').click()"_s);
    person.see(u"An agent removes this key"_s);
    person.look(u"removal-form"_s);
    person.press(u"Correct request"_s);
    person.see(u"Remove 1 key"_s);
    person.look(u"removal"_s);
    const QString change = newest();
    executeInVault(broker, change);
    changeBehindTheServer(broker, change);
    person.browser.evaluate(u"location.reload()"_s);
    person.see(u"An agent has removed 1 key."_s);
    person.press(u"Undo…"_s);
    person.see(u"Somebody has changed the secret since."_s);
    person.type(u"Justification"_s, u"still in use"_s);
    person.look(u"undo-dialog"_s);
    person.press(u"Request undo"_s);
    person.see(u"Undo a change of 1 key"_s);
    person.look(u"undo"_s);
    const QString first = newest();
    person.press(u"Correct…"_s);
    person.press(u"Correct request"_s);
    person.see(u"Show the request that this corrects"_s);
    person.see(u"Show the change that this undoes"_s);
    QCOMPARE(broker.statusOf(first), u"cancelled"_s);
    person.press(u"Withdraw…"_s);
    person.press(u"Withdraw"_s);
    person.see(u"The request was withdrawn."_s);
    broker.sql("DELETE FROM secrets WHERE provider_type = 'vault' AND version = '5'");
}

void useAndReviewEmergency(Visitor &person, BrokerBench &broker, const QString &other,
                           const QString &listUrl)
{
    broker.sql("UPDATE sessions SET proven_at = now(); UPDATE access_requests SET "
               "emergency_role_name = 'on call', emergency_role_id = "
               "(SELECT id FROM roles WHERE name = CASE WHEN access_requests.id = '" +
               other.toUtf8() + "' THEN 'admin' ELSE 'approver' END) WHERE status = 'pending'");
    QCOMPARE(broker
                 .post(u"/api/v1/requests/%1/emergency"_s.arg(other), u"admin"_s,
                       R"({"reason":"<b>No</b> mail leaves."})")
                 .status,
             200);
    person.browser.evaluate(u"location.reload()"_s);
    person.press(u"Emergency…"_s);
    person.type(u"Reason"_s, u"The shop is down."_s);
    person.look(u"emergency"_s);
    person.press(u"Approve without votes"_s);
    person.see(u"The review is open"_s);
    person.miss(u"Review…"_s);
    person.open(listUrl);
    person.see(u"Emergency, to review"_s);
    person.look(u"emergency-inbox"_s);
    person.open(listUrl + u"requests/"_s + other);
    person.see(u"<b>No</b> mail leaves."_s);
    person.look(u"emergency-request"_s);
    person.press(u"Review…"_s);
    person.type(u"Comment"_s, u"It was needed."_s);
    person.look(u"emergency-review"_s);
    person.press(u"Close review"_s);
    person.see(u"Closed the review"_s);
}

} // namespace sb::test
